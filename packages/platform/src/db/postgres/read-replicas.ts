/**
 * Finds out whether a commit waits for one of PostgreSQL's replicas (PostgreSQL manual: "pg_stat_replication",
 * "synchronous_standby_names"). A login without `pg_monitor` sees each receiver's name and database, but not its state.
 */
import type { Database } from "../shared/shared-database.ts";

export interface Replicas {
  /** Each replica's `application_name`. */
  readonly names: readonly string[];
  /** `unknown`: a receiver that is no replica may confirm the commits, and this login cannot see whether it does. */
  readonly mode: "synchronous" | "asynchronous" | "unknown";
}

/** Only a logical consumer is connected to a database. Of the others, only a replica replays what it receives. */
const receiversQuery = `
  SELECT r.application_name, r.sync_state, current_setting('synchronous_standby_names'),
    CASE WHEN a.datid IS NOT NULL THEN 'other'
      WHEN r.state IS NOT NULL THEN CASE WHEN r.replay_lsn IS NULL THEN 'other' ELSE 'replica' END
      WHEN r.application_name = 'pg_basebackup' THEN 'backup'
      WHEN r.application_name = 'pg_receivewal' THEN 'other'
      ELSE 'replica' END
  FROM pg_catalog.pg_stat_replication r JOIN pg_catalog.pg_stat_activity a USING (pid) ORDER BY 1`;

/** Undefined if no replica is connected. @throws UNAVAILABLE_STORAGE */
export async function readReplicas(database: Pick<Database, "read">): Promise<Replicas | undefined> {
  const rows = await database.read(receiversQuery);
  const receivers = rows.map(([name, syncState, , kind]) => ({ name: String(name), syncState, kind }));
  const names = receivers.filter(({ kind }) => kind === "replica").map(({ name }) => name);
  if (names.length === 0) return undefined;
  const { requiredCount, includes } = parseStandbyNames(String(rows[0]?.[2]));
  const confirming = receivers.filter(({ name, syncState }) =>
    syncState === null ? includes(name) : syncState === "sync" || syncState === "quorum",
  );
  if (!confirming.some(({ kind }) => kind === "replica")) return { names, mode: "asynchronous" };
  const others = confirming.filter(({ kind }) => kind === "other");
  if (others.length < requiredCount) return { names, mode: "synchronous" };
  return { names, mode: others.some(({ syncState }) => syncState === null) ? "unknown" : "asynchronous" };
}

/** The forms are `a, b` and `[FIRST | ANY] 2 (a, b)`. Even quoted names are compared without regard to case. */
function parseStandbyNames(setting: string): { readonly requiredCount: number; includes(name: string): boolean } {
  const [, count = "1", list = setting] = /^\s*(?:first|any)?\s*(\d+)\s*\((.*)\)\s*$/is.exec(setting) ?? [];
  const names = [...list.toLowerCase().matchAll(/"((?:[^"]|"")*)"|[^\s,]+/g)].map(
    ([plain, quoted]) => quoted?.replaceAll('""', '"') ?? plain,
  );
  return {
    requiredCount: Number(count),
    includes: (name) => names.includes("*") || names.includes(name.toLowerCase()),
  };
}
