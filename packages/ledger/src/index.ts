/**
 * `@attestry/ledger`: anchors checkpoints on ledgers. The drivers have separate entry points (`@attestry/ledger/evm`),
 * because their dependencies load slowly.
 */

export type { AnchorRecord, AnchorState, AnchorStore, LedgerKind } from "./anchor-store.ts";
export { type Anchorer, type AnchorerStatus, createAnchorer } from "./anchorer.ts";
export { type Anvil, anvilAccountKey, anvilChainId, anvilEvmVersion, fundOnAnvil, startAnvil } from "./evm/anvil.ts";
export type {
  AnchorPosition,
  AnchorTarget,
  BlockPosition,
  Ledger,
  LedgerHealth,
  ProvenAnchor,
  Submission,
} from "./ledger.ts";
export {
  type AcceptedStep,
  type ApprovedStep,
  admissionTtlSeconds,
  type LedgerVersion,
  type MissingApprovals,
  type ProvenRecord,
  type RegisterLedger,
} from "./register-ledger.ts";
export { anchorFile, openSqliteAnchorStore } from "./sqlite-anchor-store.ts";
export { awaitFinality } from "./testing/await-finality.ts";
