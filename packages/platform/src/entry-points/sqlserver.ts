/** What is specific to SQL Server. */

export {
  listMissingSnapshotOptions,
  snapshotsOffProblem,
  snapshotsOffRemedy,
} from "../db/sqlserver/snapshot-options.ts";
export { mayHaveExecuted } from "../db/sqlserver/sqlserver-errors.ts";
export { sqlServerRights } from "../db/sqlserver/sqlserver-rights.ts";
