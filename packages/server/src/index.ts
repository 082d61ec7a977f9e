/** `@attestry/server`: the notary and the witness, to run or to embed. */

export { passkeyAddress } from "./access/people/passkey-address.ts";
export { saveAuditResult, saveAuditResult as noteAuditResult } from "./app/alarms/saved-alarms.ts";
export { type AppOptions, createApp } from "./app/app.ts";
export { type AuditDataOptions, auditData, type DataAuditSummary } from "./app/audit/audit-data.ts";
export type { NetworkAdvice, NetworkNode, NetworkRequest, Networks } from "./app/networks.ts";
export { parseRegisters, parseTimeZone } from "./app/office.ts";
export { defaultRateLimits, type RunningServer, type ServerOptions, startServer } from "./app/server.ts";
export { openNotary as createNotary } from "./app/upgrade/open-notary.ts";
export { startWitness } from "./app/upgrade/start-witness.ts";
export type { VaultAuditSummary } from "./features/vault/audit/audit-vault.ts";
export type { AuditSummary } from "./log/audit/audit-log.ts";
export type { AuditFinding, AuditFinding as Finding, AuditFinding as VaultFinding } from "./log/audit/finding.ts";
export { cordaLedger } from "./notary/anchoring/corda.ts";
export {
  type EvmLedgerSettings,
  type EvmLedgerSettings as LedgerPlaceOptions,
  evmLedger,
  evmLedger as ledgerPlace,
} from "./notary/anchoring/evm/evm-ledger.ts";
export {
  type LocalLedgerSettings,
  type LocalLedgerSettings as LocalPlaceOptions,
  localLedger,
  localLedger as localPlace,
} from "./notary/anchoring/evm/local-ledger.ts";
export { type FabricLedgerSettings, fabricLedger } from "./notary/anchoring/fabric-ledger.ts";
export type {
  LedgerConfig,
  LedgerConfig as AnchoringPlace,
  OpenLedger,
  OpenLedger as OpenPlace,
  Schedule,
} from "./notary/anchoring/ledger-config.ts";
export { defaultSchedule } from "./notary/anchoring/ledger-settings.ts";
export { listPublicAuthorities, type PublicAuthority } from "./notary/anchoring/public-authorities.ts";
export {
  type TimeStampAuthoritySettings,
  type TimeStampAuthoritySettings as AuthorityPlaceOptions,
  timeStampAuthority,
  timeStampAuthority as authorityPlace,
} from "./notary/anchoring/time-stamps.ts";
export type { Notary, NotaryOptions, NotaryStatus, WitnessOption } from "./notary/notary.ts";
export type {
  RegistrationOutcome,
  RegistrationOutcome as Outcome,
  RegistrationResult,
  RegistrationResult as Registered,
} from "./notary/register-statements.ts";
export type { RunningWitness, WitnessServerOptions } from "./notary/witness/start-witness.ts";
export { readVerifierKeys } from "./notary/witness/witness-requests.ts";
export { createDataFolder, type DataFolder, dataFolder } from "./platform/folder/data-folder.ts";
export { passphraseRequiredError, passphraseRequiredError as passphraseWanted } from "./platform/http/listen.ts";
export type { RateLimit } from "./platform/http/rate-limit.ts";
export {
  createFileSigner,
  createKeyFile,
  importKeyFile,
  type KeyFile,
  listKeyFiles,
  openOrCreateSigner,
  type Passphrase,
} from "./platform/keys/file-signer.ts";
export { publicKeyOf } from "./platform/keys/pkcs8.ts";
export { version } from "./platform/system/version.ts";
