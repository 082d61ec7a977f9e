/**
 * `@attestry/server/replace-keys`: an operator's functions for replacing the keys of a stopped notary (docs/operate/keys.md).
 */

export { changePassphrase } from "./change-passphrase.ts";
export { type ReplacedLogKeys, readLogHistory, readVerifierKeys, replaceLogKeys } from "./replace-log-keys.ts";
export { replaceRegistersKey } from "./replace-registers-key.ts";
export { replaceAdminToken, retireCustodyKey, retireTimeStampKeys } from "./retire-keys.ts";
