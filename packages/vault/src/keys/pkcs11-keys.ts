/** The AES keys with one label on a PKCS#11 token (OASIS, PKCS#11 v2.40): finds, creates and uses them. */
import { randomBytes, randomFillSync } from "node:crypto";
import { AttestryError, concatBytes, encodeHex } from "@attestry/core";
import { dataKeyLength } from "../format/segment-stream.ts";
import { encodeContext, missingKey } from "./key-wrapper.ts";
import {
  type Mechanism,
  type Pkcs11Attribute,
  type Pkcs11Handle,
  type Pkcs11Library,
  returnValueOf,
} from "./pkcs11-binding.ts";
import type { Pkcs11Session } from "./pkcs11-token.ts";

const idPrefix = "pkcs11:";

const nonceLength = 12;
const tagLength = 16;
/** Length of a wrapped data key. */
export const bodyLength: number = nonceLength + dataKeyLength + tagLength;

/** Operations on keys in a session. Errors of the module are thrown unchanged, missing keys as UNAVAILABLE_KEYS. */
export interface KeyOperations {
  /** Ids of the keys, the current one last. */
  list(session: Pkcs11Session): Promise<string[]>;
  find(session: Pkcs11Session, id: string): Pkcs11Handle;
  /** Creates a key that cannot be exported; its id starts with the time, so it is greater than all earlier ones. */
  create(session: Pkcs11Session): Promise<string>;
  /** Destroys a key. */
  destroy(session: Pkcs11Session, id: string): void;
  /**
   * `nonce ‖ ciphertext ‖ tag`. The nonce is the one that the module used, which may differ from the one that it was
   * given.
   */
  encrypt(session: Pkcs11Session, key: Pkcs11Handle, dataKey: Uint8Array, context: string): Promise<Uint8Array>;
  decrypt(session: Pkcs11Session, key: Pkcs11Handle, body: Uint8Array, context: string): Promise<Uint8Array>;
}

/** @param label the label of the keys on the token */
export function createKeyOperations({ cryptoki, constants: ck }: Pkcs11Library, label: string): KeyOperations {
  const attributes = (values: readonly (readonly [number, Pkcs11Attribute["value"] & {}])[]): Pkcs11Attribute[] =>
    values.map(([type, value]) => ({ type, value }));
  const baseTemplate = [
    [ck.CKA_CLASS, ck.CKO_SECRET_KEY],
    [ck.CKA_KEY_TYPE, ck.CKK_AES],
    [ck.CKA_TOKEN, true],
    [ck.CKA_LABEL, label],
  ] as const;
  /** Whether the module is known to accept only its own nonces. */
  let moduleGeneratesNonces = false;

  function search(session: Pkcs11Session, template: readonly Pkcs11Attribute[]): Pkcs11Handle[] {
    cryptoki.C_FindObjectsInit(session.handle, template);
    const found = cryptoki.C_FindObjects(session.handle, 1000);
    cryptoki.C_FindObjectsFinal(session.handle);
    return found;
  }

  async function list(session: Pkcs11Session): Promise<string[]> {
    const ids = search(session, attributes(baseTemplate)).map((key) => {
      const [attribute] = cryptoki.C_GetAttributeValue(session.handle, key, [{ type: ck.CKA_ID }]);
      return encodeHex(attribute?.value ?? new Uint8Array());
    });
    const sortedIds = ids.filter((id) => id !== "").sort((a, b) => (BigInt(`0x${a}`) < BigInt(`0x${b}`) ? -1 : 1));
    return sortedIds.map((id) => idPrefix + id);
  }

  function find(session: Pkcs11Session, id: string): Pkcs11Handle {
    const cached = session.keys.get(id);
    if (cached !== undefined) return cached;
    const idBytes = Buffer.from(id.slice(idPrefix.length), "hex");
    const [key, ...duplicates] = search(session, attributes([...baseTemplate, [ck.CKA_ID, idBytes]]));
    if (key === undefined) throw missingKey(id);
    if (duplicates.length > 0)
      throw new AttestryError("UNAVAILABLE_KEYS", `The module has several keys with the id ${id}.`);
    session.keys.set(id, key);
    return key;
  }

  async function create(session: Pkcs11Session): Promise<string> {
    const idBytes = Buffer.concat([Buffer.alloc(6), randomBytes(2)]);
    idBytes.writeUIntBE(Date.now(), 0, 6);
    const template = attributes([
      ...baseTemplate,
      [ck.CKA_ID, idBytes],
      [ck.CKA_VALUE_LEN, 32],
      [ck.CKA_PRIVATE, true],
      [ck.CKA_SENSITIVE, true],
      [ck.CKA_EXTRACTABLE, false],
      [ck.CKA_ENCRYPT, true],
      [ck.CKA_DECRYPT, true],
      [ck.CKA_WRAP, false],
      [ck.CKA_UNWRAP, false],
    ]);
    await cryptoki.C_GenerateKeyAsync(session.handle, { mechanism: ck.CKM_AES_KEY_GEN, parameter: null }, template);
    return idPrefix + encodeHex(idBytes);
  }

  function destroy(session: Pkcs11Session, id: string): void {
    cryptoki.C_DestroyObject(session.handle, find(session, id));
    session.keys.delete(id);
  }

  function gcmMechanismOf(iv: Buffer, context: string): Mechanism {
    const aad = Buffer.from(encodeContext(context));
    const parameter = { type: ck.CK_PARAMS_AES_GCM, iv, aad, ivBits: nonceLength * 8, tagBits: tagLength * 8 };
    return { mechanism: ck.CKM_AES_GCM, parameter };
  }

  /**
   * Starts an encryption and returns the buffer that contains its nonce afterwards. Modules that generate their own
   * nonce write it there. AWS CloudHSM, for example, ignores our nonce; from version 1.1.1 of its PKCS#11 library on,
   * it refuses a buffer that is not all zeros.
   */
  function beginEncrypt(session: Pkcs11Session, key: Pkcs11Handle, context: string): Buffer {
    const nonce = Buffer.alloc(nonceLength); // a buffer of its own, since the module uses it until the encryption ends
    if (!moduleGeneratesNonces) {
      try {
        cryptoki.C_EncryptInit(session.handle, gcmMechanismOf(randomFillSync(nonce), context), key);
        return nonce;
      } catch (error) {
        if (!refusesParameter(error)) throw error;
      }
    }
    cryptoki.C_EncryptInit(session.handle, gcmMechanismOf(nonce.fill(0), context), key);
    moduleGeneratesNonces = true;
    return nonce;
  }

  async function encrypt(
    session: Pkcs11Session,
    key: Pkcs11Handle,
    dataKey: Uint8Array,
    context: string,
  ): Promise<Uint8Array> {
    const nonce = beginEncrypt(session, key, context);
    const output = Buffer.alloc(dataKeyLength + tagLength);
    const ciphertext = await cryptoki.C_EncryptAsync(session.handle, Buffer.from(dataKey), output);
    // A nonce that is still all zeros would repeat, which would reveal the key, so the result is discarded.
    if (nonce.every((byte) => byte === 0)) {
      throw new AttestryError("UNAVAILABLE_KEYS", "The hardware module accepts no nonce for AES-GCM and returns none.");
    }
    return concatBytes(nonce, ciphertext);
  }

  async function decrypt(
    session: Pkcs11Session,
    key: Pkcs11Handle,
    body: Uint8Array,
    context: string,
  ): Promise<Uint8Array> {
    cryptoki.C_DecryptInit(session.handle, gcmMechanismOf(Buffer.from(body.subarray(0, nonceLength)), context), key);
    const output = Buffer.alloc(bodyLength);
    return new Uint8Array(
      await cryptoki.C_DecryptAsync(session.handle, Buffer.from(body.subarray(nonceLength)), output),
    );
  }

  return { list, find, create, destroy, encrypt, decrypt };
}

function refusesParameter(error: unknown): boolean {
  return ["CKR_MECHANISM_PARAM_INVALID", "CKR_ARGUMENTS_BAD"].includes(returnValueOf(error) ?? "");
}
