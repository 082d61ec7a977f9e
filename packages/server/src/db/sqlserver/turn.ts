/** Turns of several notaries on one SQL Server: application locks of a session. */
import type { Querier } from "../shared/database.ts";

export interface TurnSql {
  readonly texts: { readonly take: string; readonly end: string };
  /** Waits some seconds. Returns whether the session has the turn. */
  take(session: Querier): Promise<boolean>;
  end(session: Querier): Promise<unknown>;
}

/**
 * Granted in the order of requests; released with the session. A time-out (negative result) comes as for any statement
 * that waits for a lock.
 */
export function turnSql(resource: string): TurnSql {
  const take = `
  DECLARE @result int;
  EXEC @result = sp_getapplock @Resource = N'${resource}', @LockMode = N'Exclusive', @LockOwner = N'Session', @LockTimeout = 3000;
  SELECT @result`;
  const end = `EXEC sp_releaseapplock @Resource = N'${resource}', @LockOwner = N'Session'`;
  return {
    texts: { take, end },
    async take(session) {
      const [row] = await session.query(take);
      return Number(row?.[0] ?? -1) >= 0;
    },
    end: (session) => session.query(end),
  };
}
