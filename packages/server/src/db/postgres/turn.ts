/** Turns of several notaries on one PostgreSQL: session locks, granted in the order of requests, released with the session. */
import type { Querier } from "../shared/database.ts";
import { sqlStateOf } from "./errors.ts";

/** Waits some seconds. Returns whether the session has the turn. */
export async function takeTurn(session: Querier, key: number): Promise<boolean> {
  try {
    await session.query("SELECT pg_advisory_lock($1)", [key]);
    return true;
  } catch (error) {
    if (sqlStateOf(error) === "55P03") return false; // lock_timeout: the process that has the turn may hang
    throw error;
  }
}

export function endTurn(session: Querier, key: number): Promise<unknown> {
  return session.query("SELECT pg_advisory_unlock($1)", [key]);
}
