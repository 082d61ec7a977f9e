/** The `Signer` whose key never leaves a card or hardware module (PKCS#11 v2.40): RSA, P-256 or P-384. */
import { hash } from "node:crypto";
import { AttestryError, type PublicKey, publicKey, rsaPublicKey, type Signer } from "@attestry/core/signing";
import {
  loadPkcs11Library,
  openToken,
  type Pkcs11Attribute,
  type Pkcs11Handle,
  type Pkcs11Library,
  returnValueOf,
} from "@attestry/vault/internal/keys";
import { type Pkcs11Address, parsePkcs11Address } from "./pkcs11-address.ts";

/**
 * The prefix that makes a SHA-256 hash a DigestInfo (RFC 8017 §9.2). Many cards cannot hash, so they are sent the
 * digest.
 */
const digestInfoPrefix = Buffer.from("3031300d060960864801650304020105000420", "hex");

/** The supported curves, by the object identifier in CKA_EC_PARAMS. */
const curves = new Map([
  ["06082a8648ce3d030107", { algorithm: "ES256", pointLength: 65 }],
  ["06052b81040022", { algorithm: "ES384", pointLength: 97 }],
] as const);

/**
 * @param uri A PKCS#11 URI (RFC 7512).
 * @param promptPin called once, after the address and the library were found valid; a wrong PIN is not tried again
 * @throws USAGE, USAGE_PASSPHRASE (the PIN), UNAVAILABLE_KEYS, MALFORMED_KEY
 */
export async function openTokenSigner(uri: string, promptPin: () => Promise<string>): Promise<Signer> {
  const address = parsePkcs11Address(uri);
  const library = loadPkcs11Library(address.libraryPath);
  const { cryptoki, constants: ck } = library;
  const pin = await promptPin();
  const token = openToken(library, address.tokenLabel, pin, false);
  const key = await token.withSession(async ({ handle }) =>
    readPublicKey(library, handle, findKey(library, handle, address)),
  );
  const isRsa = key.algorithm === "RS256";
  let pinError: AttestryError | undefined;

  /** The signing key of a PIV card requires the PIN for each signature (§4.9). */
  function loginForSignature(session: Pkcs11Handle, keyHandle: Pkcs11Handle): void {
    if (!needsPinEachTime(library, session, keyHandle)) return;
    try {
      cryptoki.C_Login(session, ck.CKU_CONTEXT_SPECIFIC, pin);
    } catch (error) {
      if (!returnValueOf(error)?.startsWith("CKR_PIN_")) throw error;
      pinError = new AttestryError("USAGE_PASSPHRASE", `The key refuses the PIN (${returnValueOf(error)}).`);
      throw pinError;
    }
  }

  return {
    publicKey: key,
    sign: (data) =>
      token.withSession(async ({ handle, keys }) => {
        if (pinError !== undefined) throw pinError; // cards lock themselves after a few wrong PINs
        const keyHandle = keys.get("signing") ?? findKey(library, handle, address);
        keys.set("signing", keyHandle);
        const digest = hash(key.algorithm === "ES384" ? "sha384" : "sha256", data, "buffer");
        cryptoki.C_SignInit(handle, { mechanism: isRsa ? ck.CKM_RSA_PKCS : ck.CKM_ECDSA, parameter: null }, keyHandle);
        loginForSignature(handle, keyHandle);
        const toBeSigned = isRsa ? Buffer.concat([digestInfoPrefix, digest]) : digest;
        return Uint8Array.from(await cryptoki.C_SignAsync(handle, toBeSigned, Buffer.alloc(1024)));
      }),
  };
}

function findObjects(
  { cryptoki }: Pkcs11Library,
  session: Pkcs11Handle,
  template: readonly Pkcs11Attribute[],
): Pkcs11Handle[] {
  cryptoki.C_FindObjectsInit(session, template);
  try {
    return cryptoki.C_FindObjects(session, 2);
  } finally {
    cryptoki.C_FindObjectsFinal(session);
  }
}

function findKey(
  library: Pkcs11Library,
  session: Pkcs11Handle,
  { tokenLabel, keyLabel, keyId }: Pkcs11Address,
): Pkcs11Handle {
  const ck = library.constants;
  const [key, secondMatch] = findObjects(library, session, [
    { type: ck.CKA_CLASS, value: ck.CKO_PRIVATE_KEY },
    { type: ck.CKA_SIGN, value: true },
    ...(keyLabel === undefined ? [] : [{ type: ck.CKA_LABEL, value: keyLabel }]),
    ...(keyId === undefined ? [] : [{ type: ck.CKA_ID, value: keyId }]),
  ]);
  if (key !== undefined && secondMatch === undefined) return key;
  const problem = key === undefined ? "no such signing key" : "several such keys";
  throw new AttestryError("USAGE", `The token "${tokenLabel}" has ${problem}. Name one with object=LABEL or id=%01.`);
}

function readAttribute({ cryptoki }: Pkcs11Library, session: Pkcs11Handle, object: Pkcs11Handle, type: number): Buffer {
  return cryptoki.C_GetAttributeValue(session, object, [{ type }])[0]?.value ?? Buffer.alloc(0);
}

function needsPinEachTime(library: Pkcs11Library, session: Pkcs11Handle, key: Pkcs11Handle): boolean {
  try {
    return readAttribute(library, session, key, library.constants.CKA_ALWAYS_AUTHENTICATE)[0] === 1;
  } catch (error) {
    // Modules older than v2.20 lack the attribute.
    if (returnValueOf(error) === "CKR_ATTRIBUTE_TYPE_INVALID") return false;
    throw error;
  }
}

/** Reads the public key object with the same CKA_ID. For RSA, the private key object can supply the values instead. */
function readPublicKey(library: Pkcs11Library, session: Pkcs11Handle, key: Pkcs11Handle): PublicKey {
  const ck = library.constants;
  const id = { type: ck.CKA_ID, value: readAttribute(library, session, key, ck.CKA_ID) };
  const [firstMatch, secondMatch] = findObjects(library, session, [
    { type: ck.CKA_CLASS, value: ck.CKO_PUBLIC_KEY },
    id,
  ]);
  const publicObject = secondMatch === undefined ? firstMatch : undefined;
  if (readAttribute(library, session, key, ck.CKA_KEY_TYPE).readUInt32LE() === ck.CKK_RSA) {
    const readInteger = (type: number): Uint8Array => {
      const bytes = readAttribute(library, session, publicObject ?? key, type);
      return bytes.subarray(bytes.findIndex((byte) => byte !== 0));
    };
    return rsaPublicKey(readInteger(ck.CKA_MODULUS), readInteger(ck.CKA_PUBLIC_EXPONENT));
  }
  if (publicObject === undefined)
    throw new AttestryError("MALFORMED_KEY", "The token must have one public key with the id of the private one.");
  const curve = [...curves].find(
    ([oid]) => oid === readAttribute(library, session, publicObject, ck.CKA_EC_PARAMS).toString("hex"),
  )?.[1];
  if (curve === undefined) throw new AttestryError("MALFORMED_KEY", "The token's key is not RSA, P-256 or P-384.");
  // Most modules wrap the point in an OCTET STRING, and some do not.
  return publicKey(
    curve.algorithm,
    readAttribute(library, session, publicObject, ck.CKA_EC_POINT).subarray(-curve.pointLength),
  );
}
