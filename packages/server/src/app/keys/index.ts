/**
 * `@attestry/server/keys`: only the functions for key files. Commands that sign but run no notary import this, since
 * loading the whole server is slow.
 */
export {
  createFileSigner,
  createKeyFile,
  createThreadSigner,
  importKeyFile,
  type KeyFile,
  listKeyFiles,
  openOrCreateSigner,
  type Passphrase,
  threadKey,
} from "@attestry/platform/internal/keys";
export { openSigner } from "./open-signer.ts";
export { openTokenSigner } from "./token-signer.ts";
