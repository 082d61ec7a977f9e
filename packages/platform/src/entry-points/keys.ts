/** Key files, derived keys and encryption. */

export { withSigningThread } from "../keys/batch-signer.ts";
export {
  createEd25519SignerFromSeed,
  createMlDsaSignerFromSeed,
  createP256SignerFromSeed,
  deriveSecret,
} from "../keys/derived-keys.ts";
export {
  createFileSigner,
  createKeyFile,
  createThreadSigner,
  importKeyFile,
  type KeyFile,
  listKeyFiles,
  openOrCreatePublicKey,
  openOrCreateSigner,
  type Passphrase,
  readPublicKey,
  threadKey,
} from "../keys/file-signer.ts";
export { checkFipsProvider } from "../keys/fips.ts";
export { decrypt, encrypt, encryptionOverheadBytes } from "../keys/gcm.ts";
export {
  chooseKdfCost,
  deriveKey,
  type KdfCost,
  minScryptCost,
  type PassphraseOrigin,
  pbkdf2Iterations,
} from "../keys/key-derivation.ts";
export { createMarkerWriter, type MarkerLocation, readMarker } from "../keys/marker-file.ts";
export {
  hasStoredKeys,
  readNotaryKeys,
  readSelfEnrolledKeyIds,
  saveOwnKeys,
  thumbprintUrisOf,
} from "../keys/own-keys.ts";
export { normalizePassphrase, passphraseFormsOf } from "../keys/passphrase-forms.ts";
export { encodeKeyPem, generatePrivateKey, parseKeyPem, publicKeyOf } from "../keys/pkcs8.ts";
export { createSeal, createSealCheck, createSealer, type SealCheck, type SealedContent } from "../keys/row-seal.ts";
