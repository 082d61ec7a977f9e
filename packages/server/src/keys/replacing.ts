/** `@attestry/server/replace-keys`: what an operator does to the keys of a stopped notary (docs/keys.md). */
export { type ReplacedLogKeys, readLogHistory, replaceLogKeys } from "../log/replace-keys.ts";
export { changePassphrase } from "./change-passphrase.ts";
export { replaceAdminToken, retireCustodyKey, retireTimeStampKeys } from "./replace.ts";
export { replaceRegistersKey } from "./replace-registers-key.ts";
