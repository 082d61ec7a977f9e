/** What `attestry grant` sends to a SQL Server whose owner asks, and whose users exist. */

import type { RightRow } from "../../../platform/src/db/shared/rights-sql.ts";
import { sqlServerRights } from "../../../platform/src/db/sqlserver/sqlserver-rights.ts";
import type { NamedStatement } from "../../../platform/test-kit/sqlserver/named-statement.ts";
import { recordingDatabase } from "../../../platform/test-kit/sqlserver/recorder.ts";
import { type GrantOptions, grantRights } from "../../src/app/databases/grant.ts";

/**
 * @param tables those that the database has
 * @param held each user's rights, until a REVOKE is sent
 */
export async function recordGrant(
  tables: readonly string[],
  options: GrantOptions,
  held: readonly RightRow[] = [],
): Promise<{ sent: string[]; script: string[] }> {
  const made = new Map<string, NamedStatement>();
  const answers: Record<string, readonly Record<string, unknown>[]> = {
    [sqlServerRights.listTables]: tables.map((name) => ({ name })),
    [sqlServerRights.mayGrant]: [{ mayGrant: 1 }],
    [sqlServerRights.findRole]: [{ canChangeEntries: 0 }],
    [sqlServerRights.listRights]: held.map(([right, table, source, other]) => ({ right, table, source, other })),
  };
  const database = await recordingDatabase("grant", made, (text) => {
    if (text.startsWith("REVOKE")) answers[sqlServerRights.listRights] = [];
    return answers[text] ?? [];
  });
  made.clear(); // the statements of connecting
  const { script } = await grantRights(database, options).finally(database.close);
  return { sent: [...made.keys()], script };
}
