/**
 * `@attestry/server/keys`: key files alone, for commands that sign and run no notary: loading the whole server takes
 * long.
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
} from "../../keys/file-signer.ts";
export { openSigner } from "./open-signer.ts";
export { openTokenSigner } from "./token-signer.ts";
