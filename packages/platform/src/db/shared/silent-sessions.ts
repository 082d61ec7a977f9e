/**
 * Ends the sessions of silent notaries that the database server does not end by itself.
 *
 * - PostgreSQL ends a transaction that is idle. But it has no time-out for one whose client froze while a large
 *   statement or result was on its way. A role may end its own sessions ("Server Signaling Functions").
 * - SQL Server has no time-out for an idle transaction. Ending one needs permissions (Transact-SQL, "KILL" and
 *   "sys.dm_exec_sessions").
 */
import { runEvery, type Schedule } from "@attestry/core/internal/every";
import type { Logger } from "pino";
import type { Database } from "./shared-database.ts";

const intervalMs = 2000;

/**
 * The limit is $1, in milliseconds. A session gets one and a half times the limit, since a statement on a slow line may
 * take that long.
 */
const postgresSql = `
  WITH own AS (SELECT * FROM pg_stat_activity WHERE datname = current_database() AND application_name = 'attestry')
  SELECT pg_terminate_backend(pid) FROM own AS silent
  WHERE usename = current_user AND wait_event_type = 'Client' AND xact_start IS NOT NULL
    AND state_change < clock_timestamp() - 1.5 * $1::integer * interval '1 millisecond'
    AND EXISTS (SELECT 1 FROM own AS waiter WHERE wait_event_type = 'Lock' AND silent.pid = ANY (pg_blocking_pids(waiter.pid)))`;

/**
 * The limit is @1, in milliseconds. It returns 1 if the user has the permissions. A request that has run for longer than
 * its client waits has a silent client. A backup's snapshot (isolation level 5) blocks no writer, and is left alone.
 */
export const endSilentSessionsSql = `
  DECLARE @mayEnd int = CASE WHEN CAST(SERVERPROPERTY('EngineEdition') AS int) = 5
    THEN HAS_PERMS_BY_NAME(QUOTENAME(DB_NAME()), 'DATABASE', 'KILL DATABASE CONNECTION')
      * HAS_PERMS_BY_NAME(QUOTENAME(DB_NAME()), 'DATABASE', 'VIEW DATABASE STATE')
    ELSE HAS_PERMS_BY_NAME(NULL, NULL, 'ALTER ANY CONNECTION') * HAS_PERMS_BY_NAME(NULL, NULL, 'VIEW SERVER STATE') END;
  DECLARE @silenceMs int = @1;
  DECLARE @kill nvarchar(max);
  SET @kill = (
    SELECT CONCAT(N'KILL ', session_id, N';') FROM sys.dm_exec_sessions
    WHERE database_id = DB_ID() AND program_name = N'attestry' AND open_transaction_count > 0
      AND transaction_isolation_level <> 5 AND session_id <> @@SPID
      AND ((status = N'sleeping' AND last_request_end_time < DATEADD(millisecond, -@silenceMs, GETDATE()))
        OR last_request_start_time < DATEADD(millisecond, -@silenceMs * 5 / 2, GETDATE()))
    FOR XML PATH(''));
  IF @mayEnd = 1 AND @kill IS NOT NULL EXEC (@kill);
  SELECT @mayEnd`;

const missingPermissionsWarning =
  "this database user may not end a frozen notary's sessions, so such a notary would stop the others: grant it the permissions in docs/reference/deployment.md#when-a-server-stops-responding";

/** @param hasPeers whether other notaries are running; a notary that is alone needs no permissions */
export function watchSilentSessions(
  database: Database,
  hasPeers: () => boolean,
  logger: Pick<Logger, "warn">,
): Schedule {
  let hasWarned = false;

  async function endSilentSessions(): Promise<void> {
    const isPostgres = database.kind === "postgres";
    const rows = await database.read(isPostgres ? postgresSql : endSilentSessionsSql, [database.silenceLimitMs]);
    if (isPostgres || rows[0]?.[0] === 1 || hasWarned || !hasPeers()) return;
    hasWarned = true;
    logger.warn(missingPermissionsWarning);
  }

  return runEvery("ending the sessions of silent notaries", intervalMs, endSilentSessions, { logger });
}
