/** `@attestry/guard`: guards a database that an agency already has (docs/set-up/guard.md). */
export { type AddOptions, addGuard, listGuards, releaseGuard } from "./add-guard.ts";
export { readNamedChanges } from "./catalogue/table-names.ts";
export {
  type CommandOption,
  type CommandOption as Option,
  toCommandOptions,
  toCommandOptions as presentOptions,
} from "./command-options.ts";
export { moveRule } from "./move-rule.ts";
export type { PlannedTable } from "./plan-guard.ts";
export { eraseRow, proveRow } from "./prove-row.ts";
export {
  type GuardIssuer,
  type GuardIssuer as Issuer,
  readLoggedScan,
  readLoggedScan as loggedScan,
} from "./register-scans.ts";
export { runGuard } from "./run-guard.ts";
export { type Acceptance, listWaitingRows } from "./scan/unchecked-rows.ts";
export { type Guard, openGuard, scanGuard } from "./scan-guard.ts";
export { type Alarm, type ScanResult, summarizeScans, summarizeScans as summarise } from "./scan-summary.ts";
export type { MysqlSession } from "./sources/mysql/mysql-session.ts";
export type { Drivers } from "./sources/open-snapshot.ts";
export type { PostgresConnection } from "./sources/postgres-session.ts";
export type { SqlServerSession } from "./sources/sql-server-source.ts";
export { type Change, readChanges } from "./state/change-list.ts";
export { readLastScan, readScan } from "./state/stored-scans.ts";
export type { Proposal } from "./suggest/propose-rules.ts";
export { acceptProposals, minObservedDays, suggest } from "./suggest/suggest.ts";
export { type ListenOptions, listenForVouchers } from "./vouch/voucher-listener.ts";
