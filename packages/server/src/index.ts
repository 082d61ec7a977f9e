/** `@attestry/server`: the notary and the witness, to run or to embed. */

export { cordaLedger } from "./anchoring/corda.ts";
export {
  type EvmLedgerSettings,
  type EvmLedgerSettings as LedgerPlaceOptions,
  evmLedger,
  evmLedger as ledgerPlace,
} from "./anchoring/evm/contract.ts";
export {
  type LocalLedgerSettings,
  type LocalLedgerSettings as LocalPlaceOptions,
  localLedger,
  localLedger as localPlace,
} from "./anchoring/evm/local.ts";
export { type FabricLedgerSettings, fabricLedger } from "./anchoring/fabric.ts";
export type {
  LedgerConfig,
  LedgerConfig as AnchoringPlace,
  OpenLedger,
  OpenLedger as OpenPlace,
  Schedule,
} from "./anchoring/ledger-config.ts";
export { defaultSchedule } from "./anchoring/settings.ts";
export {
  type TimeStampAuthoritySettings,
  type TimeStampAuthoritySettings as AuthorityPlaceOptions,
  timeStampAuthority,
  timeStampAuthority as authorityPlace,
} from "./anchoring/time-stamps.ts";
export { type AuditDataOptions, auditData, type DataAuditSummary } from "./audit/data-folder.ts";
export type { Finding, Finding as VaultFinding } from "./audit/finding.ts";
export type { AuditSummary } from "./audit/log/audit.ts";
export type { VaultAuditSummary } from "./audit/vault/audit.ts";
export { createNotary } from "./create-notary.ts";
export { createDataFolder, type DataFolder, dataFolder } from "./data-folder.ts";
export { type AppOptions, createApp } from "./http/app.ts";
export { passphraseWanted } from "./http/listen.ts";
export type { RateLimit } from "./http/rate-limit.ts";
export {
  createFileSigner,
  createKeyFile,
  importKeyFile,
  type KeyFile,
  listKeyFiles,
  openOrCreateSigner,
  type Passphrase,
} from "./keys/file-signer.ts";
export { publicKeyOf } from "./keys/pkcs8.ts";
export type { Outcome, Registered } from "./log/registration.ts";
export type { NetworkAdvice, NetworkNode, NetworkRequest, Networks } from "./networks.ts";
export type { Notary, NotaryOptions, NotaryStatus, WitnessOption } from "./notary.ts";
export { defaultRateLimits, type RunningServer, type ServerOptions, startServer } from "./server.ts";
export { version } from "./version.ts";
export { type RunningWitness, startWitness, type WitnessServerOptions } from "./witness/server.ts";
