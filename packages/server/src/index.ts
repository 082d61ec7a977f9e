/** `@attestry/server`: the notary and the witness, to run or to embed. */

export { passkeyAddress } from "@attestry/notary/internal/access";
export type {
  LedgerConfig,
  OpenLedger,
  Schedule,
} from "@attestry/notary/internal/anchoring";
export {
  cordaLedger,
  defaultSchedule,
  type EvmLedgerSettings,
  evmLedger,
  type FabricLedgerSettings,
  fabricLedger,
  type LocalLedgerSettings,
  listPublicAuthorities,
  localLedger,
  type PublicAuthority,
  type TimeStampAuthoritySettings,
  timeStampAuthority,
} from "@attestry/notary/internal/anchoring";
export type {
  AuditFinding,
  AuditSummary,
} from "@attestry/notary/internal/audit";
export type {
  Notary,
  NotaryOptions,
  NotaryStatus,
  RegistrationOutcome,
  RegistrationResult,
  WitnessOption,
} from "@attestry/notary/internal/notary";
export { type RunningWitness, startWitness, type WitnessServerOptions } from "@attestry/notary/internal/start";
export { readVerifierKeys } from "@attestry/notary/internal/witness";
export { createDataFolder, type DataFolder, dataFolder } from "@attestry/platform/internal/data-folder";
export type { RateLimit } from "@attestry/platform/internal/http";
export { passphraseRequiredError } from "@attestry/platform/internal/http-server";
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
export { saveAuditResult } from "./app/alarms/saved-alarms.ts";
export { type AppOptions, createApp } from "./app/app.ts";
export { type AuditDataOptions, auditData, type DataAuditSummary, runDataAudit } from "./app/audit/audit-data.ts";
export type { NetworkAdvice, NetworkNode, NetworkRequest, Networks } from "./app/networks.ts";
export { parseRegisters, parseTimeZone } from "./app/office.ts";
export { openNotary } from "./app/open-notary.ts";
export { defaultRateLimits, type RunningServer, type ServerOptions, startServer } from "./app/server.ts";
