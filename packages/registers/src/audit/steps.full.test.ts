import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import type { Change } from "@attestry/core/register";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import { createPerson, startRegister } from "../../test-kit/register.ts";

test("the audit reports a title that was reverted to its seller by removing the sale from its history", async (t) => {
  const { server, apply, ownTitle, officer } = await startRegister(t);
  const [seller, buyer] = [createPerson(), createPerson()];
  await ownTitle("4711", seller);
  using database = new DatabaseSync(join(server.data, "registers.db"), { timeout: 60_000 });
  const tables = ["records", "found_by", "touched"];
  for (const table of tables) database.exec(`CREATE TEMP TABLE old_${table} AS SELECT * FROM ${table}`);
  const change: Change[] = [{ verb: "move", from: { party: seller.party }, to: { party: buyer.party }, share: [1, 1] }];
  await apply({ record: "4711", name: "transfer", change }, seller, buyer, officer);
  await server.close();
  for (const table of tables) database.exec(`DELETE FROM ${table}; INSERT INTO ${table} SELECT * FROM old_${table}`);
  const findings = await Array.fromAsync(auditData({ data: server.data }), ({ message }) => message);
  assert.equal(findings.length, 1, findings.join("\n"));
  assert.match(findings[0] ?? "", /^Step \d+ in the history of record 4711 .* is missing/);
});
