/** Finds a pooler that hands one session of the server to several clients, as PgBouncer does in transaction mode. */
import { AttestryError } from "@attestry/core";
import type { ClientBase, Pool } from "pg";

/**
 * A notary keeps its settings and its prepared statements in the session. In another client's session, a commit might
 * not be durable, and a lock might never time out.
 * @throws USAGE if two connections share a session, or one connection changes its session
 */
export async function checkOwnSessions(pool: Pool): Promise<void> {
  const first = await pool.connect();
  try {
    const firstSession = await readSessionId(first);
    // The server announces the session's process when a client connects. A pooler announces a number of its own.
    if (firstSession === (first as { processID?: number }).processID) return;
    const second = await pool.connect();
    try {
      if ((await readSessionId(second)) !== firstSession && (await readSessionId(first)) === firstSession) return;
    } finally {
      second.release();
    }
  } finally {
    first.release();
  }
  throw new AttestryError(
    "USAGE",
    "A connection pooler shares the database's sessions between its clients. Set pool_mode = session for this user, or connect to PostgreSQL directly.",
  );
}

async function readSessionId(client: ClientBase): Promise<number | undefined> {
  return (await client.query<{ id: number }>("SELECT pg_backend_pid() AS id")).rows[0]?.id;
}
