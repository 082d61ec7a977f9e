/** Whether a PostgreSQL server can give the guard a replication slot, and without harm to itself. */
import { usageError } from "../guard-settings.ts";
import { type PostgresSession, sqlStateOf } from "../sources/postgres-session.ts";

interface ServerSettings {
  readonly isLogical: boolean;
  /** Whether the server limits how much write-ahead log a slot may retain. */
  readonly isWalRetentionBounded: boolean;
  readonly isStandby: boolean;
}

export async function readServerSettings(session: PostgresSession): Promise<ServerSettings> {
  const [[level, maxKeepSize, isStandby] = []] = await session.query(
    "SELECT current_setting('wal_level'), current_setting('max_slot_wal_keep_size'), pg_is_in_recovery()",
  );
  return { isLogical: level === "logical", isWalRetentionBounded: maxKeepSize !== "-1", isStandby: isStandby === "t" };
}

/** Creates nothing. @throws USAGE, which says how to fix it, on one's own server and on a hosted one */
export async function checkServerForSlot(session: PostgresSession): Promise<void> {
  const { isLogical, isWalRetentionBounded, isStandby } = await readServerSettings(session);
  if (isStandby)
    throw usageError("This server is a standby. Follow the primary, or scan the standby without --stream.");
  if (!isLogical)
    throw usageError(
      "The stream needs ALTER SYSTEM SET wal_level = logical, and a restart of PostgreSQL. On a hosted server, set that parameter at the provider; Amazon RDS calls it rds.logical_replication = 1.",
    );
  if (!isWalRetentionBounded)
    throw usageError(
      "While the guard is away, its slot could fill the server's disk. Bound it first: ALTER SYSTEM SET max_slot_wal_keep_size = '10GB'; SELECT pg_reload_conf(). On a hosted server, set that parameter at the provider.",
    );
  await checkMayReplicate(session);
}

/**
 * Hosted servers grant this right in ways of their own, so only the server can tell who has it. This reads a slot
 * that no guard makes. PostgreSQL checks the right before it looks for the slot (`pg_logical_slot_get_changes_guts`).
 */
async function checkMayReplicate(session: PostgresSession): Promise<void> {
  try {
    await session.query("SELECT FROM pg_logical_slot_peek_binary_changes('attestry_no_such_slot', NULL, 1)");
  } catch (error) {
    if (sqlStateOf(error) === "42704") return; // there is no such slot
    if (sqlStateOf(error) !== "42501") throw error;
    throw usageError(
      `${(error as Error).message} The stream needs a login that may replicate: ALTER ROLE … REPLICATION, or on Amazon RDS: GRANT rds_replication TO …`,
    );
  }
}
