/**
 * The part of the package `pkcs11js` that is used here, a binding of PKCS#11 v2.40 (OASIS, 2015). It is compiled during
 * installation, so it is an optional add-on, loaded on demand.
 *
 * The alternative, `node:ffi`, is experimental, and a wrongly declared C structure there would crash the notary.
 */
import { AttestryError } from "@attestry/core";
import { loadAddOn } from "@attestry/platform/internal/add-ons";

/** Handle of a session, a slot or an object. */
export type Pkcs11Handle = Buffer;

export interface Pkcs11Attribute {
  readonly type: number;
  readonly value?: Buffer | string | number | boolean;
}

export interface Mechanism {
  readonly mechanism: number;
  readonly parameter: unknown;
}

/** PKCS#11 v2.40 §5. Methods throw errors whose message is the name of the return value ("CKR_PIN_INCORRECT"). */
export interface Cryptoki {
  load(library: string): void;
  C_Initialize(options: { readonly flags: number }): void;
  C_GetSlotList(withToken: boolean): Pkcs11Handle[];
  C_GetTokenInfo(slot: Pkcs11Handle): { readonly label: string };
  C_OpenSession(slot: Pkcs11Handle, flags: number): Pkcs11Handle;
  C_CloseSession(session: Pkcs11Handle): void;
  C_Login(session: Pkcs11Handle, user: number, pin: string): void;
  C_FindObjectsInit(session: Pkcs11Handle, template: readonly Pkcs11Attribute[]): void;
  C_FindObjects(session: Pkcs11Handle, maxCount: number): Pkcs11Handle[];
  C_FindObjectsFinal(session: Pkcs11Handle): void;
  C_GetAttributeValue(
    session: Pkcs11Handle,
    object: Pkcs11Handle,
    template: readonly Pkcs11Attribute[],
  ): { readonly value: Buffer }[];
  C_GenerateKeyAsync(
    session: Pkcs11Handle,
    mechanism: Mechanism,
    template: readonly Pkcs11Attribute[],
  ): Promise<Pkcs11Handle>;
  C_DestroyObject(session: Pkcs11Handle, object: Pkcs11Handle): void;
  C_EncryptInit(session: Pkcs11Handle, mechanism: Mechanism, key: Pkcs11Handle): void;
  C_EncryptAsync(session: Pkcs11Handle, data: Buffer, into: Buffer): Promise<Buffer>;
  C_SignInit(session: Pkcs11Handle, mechanism: Mechanism, key: Pkcs11Handle): void;
  C_SignAsync(session: Pkcs11Handle, data: Buffer, into: Buffer): Promise<Buffer>;
  C_DecryptInit(session: Pkcs11Handle, mechanism: Mechanism, key: Pkcs11Handle): void;
  C_DecryptAsync(session: Pkcs11Handle, data: Buffer, into: Buffer): Promise<Buffer>;
}

type Constant =
  | `CKA_${"CLASS" | "KEY_TYPE" | "LABEL" | "ID" | "VALUE_LEN" | "TOKEN" | "PRIVATE" | "SENSITIVE" | "EXTRACTABLE"}`
  | `CKA_${"ENCRYPT" | "DECRYPT" | "WRAP" | "UNWRAP"}`
  | `CKF_${"OS_LOCKING_OK" | "SERIAL_SESSION" | "RW_SESSION"}`
  | `CKM_${"AES_KEY_GEN" | "AES_GCM"}`
  | `CKA_${"SIGN" | "ALWAYS_AUTHENTICATE" | "MODULUS" | "PUBLIC_EXPONENT" | "EC_POINT" | "EC_PARAMS"}`
  | `CKM_${"RSA_PKCS" | "ECDSA"}`
  | `CKK_${"AES" | "RSA"}`
  | `CKO_${"SECRET" | "PRIVATE" | "PUBLIC"}_KEY`
  | `CKU_${"USER" | "CONTEXT_SPECIFIC"}`
  | "CK_PARAMS_AES_GCM";

export interface Pkcs11Library {
  readonly cryptoki: Cryptoki;
  readonly constants: Readonly<Record<Constant, number>>;
}

type Binding = Readonly<Record<Constant, number>> & { readonly PKCS11: new () => Cryptoki };

// A library is initialized once per process (PKCS#11 §5.4) and stays loaded: other code may use it.
const libraries = new Map<string, Pkcs11Library>();

/**
 * Loads a module's library.
 * @param path of the shared library, from the module's vendor
 * @param binding name or folder of the package pkcs11js
 * @throws USAGE when the package is not installed or the library cannot be loaded
 */
export function loadPkcs11Library(path: string, binding = "pkcs11js"): Pkcs11Library {
  const cacheKey = `${binding}\n${path}`;
  const cached = libraries.get(cacheKey);
  if (cached !== undefined) return cached;
  const constants = loadBinding(binding);
  const cryptoki = new constants.PKCS11();
  try {
    cryptoki.load(path);
  } catch (cause) {
    throw new AttestryError("USAGE", `${path} cannot be loaded as a PKCS#11 library.`, { cause });
  }
  const library = { cryptoki, constants };
  libraries.set(cacheKey, library);
  return library;
}

/** The PKCS#11 name of a return value other than CKR_OK; undefined for other errors. */
export function returnValueOf(error: unknown): string | undefined {
  return error instanceof Error ? /^CKR_\w+$/.exec(error.message)?.[0] : undefined;
}

function loadBinding(binding: string): Binding {
  return loadAddOn<Binding>("hsm", binding);
}
