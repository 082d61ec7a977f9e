/** What an extension's commands use: help, options, settings and output. */

export { type CommandContext, type ExitCode, setAction } from "../command.ts";
export { asAttestryError, withFileErrors } from "../file-errors.ts";
export { writeFileAtomic } from "../files/write-file.ts";
export { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
export { explainRefusal } from "../notarize/register-statements.ts";
export { addOptions, type OptionsOf, repeated, required, serverFlag } from "../option-table.ts";
export { requiredTokenOptions, type TokenOptions } from "../settings/administrator-token.ts";
export {
  checkText,
  dataFolder,
  isLoopback,
  parseWholeNumber,
  readBytes,
  readPem,
  readText,
  serverUrl,
} from "../settings/cli-settings.ts";
export { contactNotary } from "../settings/contact-notary.ts";
export { addIdentityOptions, type IdentityOptions, loadIdentity } from "../settings/identity.ts";
export { notaryClientOptions } from "../settings/stale-warning.ts";
export { type Output, printError, quotePath, sanitize } from "../terminal/output.ts";
export { formatCount, formatNumber } from "../terminal/progress.ts";
export { checkServedProof, reachPinnedLog } from "../trust/served-proof.ts";
export { connectVault } from "../vault/vault-options.ts";
