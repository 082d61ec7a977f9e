/** `@attestry/server`: the notary and the witness, to run or to embed. */

export { passkeyAddress } from "@attestry/notary/internal/access";
export type {
  LedgerConfig,
  LedgerConfig as AnchoringPlace,
  OpenLedger,
  OpenLedger as OpenPlace,
  Schedule,
} from "@attestry/notary/internal/anchoring";
export {
  cordaLedger,
  defaultSchedule,
  type EvmLedgerSettings,
  type EvmLedgerSettings as LedgerPlaceOptions,
  evmLedger,
  evmLedger as ledgerPlace,
  type FabricLedgerSettings,
  fabricLedger,
  type LocalLedgerSettings,
  type LocalLedgerSettings as LocalPlaceOptions,
  listPublicAuthorities,
  localLedger,
  localLedger as localPlace,
  type PublicAuthority,
  type TimeStampAuthoritySettings,
  type TimeStampAuthoritySettings as AuthorityPlaceOptions,
  timeStampAuthority,
  timeStampAuthority as authorityPlace,
} from "@attestry/notary/internal/anchoring";
export type {
  AuditFinding,
  AuditFinding as Finding,
  AuditFinding as VaultFinding,
  AuditSummary,
} from "@attestry/notary/internal/audit";
export type {
  Notary,
  NotaryOptions,
  NotaryStatus,
  RegistrationOutcome,
  RegistrationOutcome as Outcome,
  RegistrationResult,
  RegistrationResult as Registered,
  WitnessOption,
} from "@attestry/notary/internal/notary";
export { type RunningWitness, startWitness, type WitnessServerOptions } from "@attestry/notary/internal/start";
export { readVerifierKeys } from "@attestry/notary/internal/witness";
export { createDataFolder, type DataFolder, dataFolder } from "@attestry/platform/internal/data-folder";
export type { RateLimit } from "@attestry/platform/internal/http";
export {
  passphraseRequiredError,
  passphraseRequiredError as passphraseWanted,
} from "@attestry/platform/internal/http-server";
export {
  createFileSigner,
  createKeyFile,
  importKeyFile,
  type KeyFile,
  listKeyFiles,
  openOrCreateSigner,
  type Passphrase,
  publicKeyOf,
} from "@attestry/platform/internal/keys";
export { version } from "@attestry/platform/internal/system";
export type { VaultAuditSummary } from "@attestry/vault/internal/vault";
export { saveAuditResult, saveAuditResult as noteAuditResult } from "./app/alarms/saved-alarms.ts";
export { type AppOptions, createApp } from "./app/app.ts";
export { type AuditDataOptions, auditData, type DataAuditSummary, runDataAudit } from "./app/audit/audit-data.ts";
export type { NetworkAdvice, NetworkNode, NetworkRequest, Networks } from "./app/networks.ts";
export { parseRegisters, parseTimeZone } from "./app/office.ts";
export { openNotary as createNotary } from "./app/open-notary.ts";
export { defaultRateLimits, type RunningServer, type ServerOptions, startServer } from "./app/server.ts";
