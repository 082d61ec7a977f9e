/** Anchors on ledgers and at time stamp authorities. */

export { anchorCollection } from "../notary/anchoring/anchor-collection.ts";
export { createAnchorSealCheck } from "../notary/anchoring/anchor-seals.ts";
export { anchorsSchema } from "../notary/anchoring/anchors-schema.ts";
export { cordaLedger } from "../notary/anchoring/corda.ts";
export { type EvmLedgerSettings, evmLedger } from "../notary/anchoring/evm/evm-ledger.ts";
export { guardLocalHost } from "../notary/anchoring/evm/guard-local-host.ts";
export { type LocalLedgerSettings, localLedger } from "../notary/anchoring/evm/local-ledger.ts";
export { type FabricLedgerSettings, fabricLedger } from "../notary/anchoring/fabric-ledger.ts";
export type { LedgerConfig, OpenLedger, RegisterHost, Schedule } from "../notary/anchoring/ledger-config.ts";
export { defaultSchedule } from "../notary/anchoring/ledger-settings.ts";
export { describeSource, type LedgerStatus } from "../notary/anchoring/ledger-worker.ts";
export {
  configurePublicAuthority,
  listPublicAuthorities,
  type PublicAuthority,
} from "../notary/anchoring/public-authorities.ts";
export { type TimeStampAuthoritySettings, timeStampAuthority } from "../notary/anchoring/time-stamps.ts";
export type { RegisterContracts } from "../notary/anchoring/trust-sources.ts";
export { hasUnsealedAnchors } from "../notary/anchoring/upgrade-anchors.ts";
