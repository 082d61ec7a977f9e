/** What `attestry grant` sends to a SQL Server whose owner asks, and whose users exist. */
import { type GrantOptions, grantRights } from "../../src/app/databases/grant.ts";
import { sqlServerRights } from "../../src/db/sqlserver/rights.ts";
import type { NamedStatement } from "./named-statement.ts";
import { recordingDatabase } from "./recorder.ts";

/** @param tables those that the database has */
export async function recordGrant(
  tables: readonly string[],
  options: GrantOptions,
): Promise<{ sent: string[]; script: string[] }> {
  const made = new Map<string, NamedStatement>();
  const answers = {
    [sqlServerRights.listTables]: tables.map((name) => ({ name })),
    [sqlServerRights.mayGrant]: [{ mayGrant: 1 }],
    [sqlServerRights.findRole]: [{ canChangeEntries: 0 }],
  };
  const database = await recordingDatabase("grant", made, (text) => answers[text] ?? []);
  made.clear(); // the statements of connecting
  const script = await grantRights(database, options).finally(database.close);
  return { sent: [...made.keys()], script };
}
