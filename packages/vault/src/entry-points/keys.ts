/** Keyrings and hardware key stores. */

export { type KeyWrapper, missingKey, parseWrapped, wrapperIdOf } from "../keys/key-wrapper.ts";
export {
  decryptKeyring,
  deriveKeyringKey,
  encryptKeyring,
  keyLength,
  newKdfParams,
  parseKeyring,
} from "../keys/keyring-file.ts";
export { createExportedKey, type ExportedKey, type Keyring, openKeyring } from "../keys/local-keyring.ts";
export { readOrCreatePassphrase } from "../keys/passphrase-file.ts";
export {
  loadPkcs11Library,
  type Pkcs11Attribute,
  type Pkcs11Handle,
  type Pkcs11Library,
  returnValueOf,
} from "../keys/pkcs11-binding.ts";
export { openToken } from "../keys/pkcs11-token.ts";
export type { FeatureKeyring, KeyringName, SharedKeyrings } from "../keys/shared-keyrings.ts";
