// The index of case numbers: after a restart, under edits of the database, and with two notaries.
// Needs a process of its own: it counts every query of the process.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { createVaultClient, type VaultClient } from "@attestry/core/client";
import { postgresForTests } from "../../platform/test-kit/postgres/server.ts";
import { auditData } from "../../server/src/app/audit/audit-data.ts";
import { countReads } from "../../server/test-kit/growth/count-reads.ts";
import { randomContent, startVaultServer } from "../../server/test-kit/http/vault.ts";
import { folderWithKeysOf } from "../../server/test-kit/notary.contract.ts";
import { temporaryFolder } from "../../server/test-kit/notary.ts";
import { minSavedCases } from "./case-numbers.ts";

const postgres = postgresForTests();
const mismatch = { code: "UNAVAILABLE_MISMATCH" };
const numbersUpTo = (count: number): string[] => Array.from({ length: count }, (_, index) => `CR 26/${index + 1}`);

async function stateOf(vault: VaultClient, number: string): Promise<string> {
  const { cases } = await vault.cases({ number });
  return cases.map(({ isOpen }) => (isOpen ? "open" : "closed")).join() || "none";
}

test("the index of cases", async (t) => {
  const data = temporaryFolder(t);
  const numbers = numbersUpTo(3 * minSavedCases + 6);
  let server = await startVaultServer(t, { data });
  let vault = createVaultClient({ url: server.url, token: server.token });
  async function restart(...statements: string[]): Promise<void> {
    await server.close();
    const db = new DatabaseSync(join(data, "vault.db"));
    for (const statement of statements) db.exec(statement);
    db.close();
    server = await startVaultServer(t, { data });
    vault = createVaultClient({ url: server.url, token: server.token });
  }
  const idOfCase = (ordinal: number): string =>
    `(SELECT id FROM vault_object WHERE subject = 'vault cases' ORDER BY stored_index LIMIT 1 OFFSET ${ordinal - 1})`;

  for (const number of numbers) await vault.setCase(number, {});
  const exhibit = await server.store(randomContent(10));
  await vault.addCase(exhibit.id, "CR 26/5");
  await vault.setCase("CR 26/5", { isOpen: false });
  await vault.setCase("CR 26/5", { isOpen: true });
  await vault.setCase("CR 26/6", { isOpen: false });

  await t.test("spares the first request after a start from reading the other cases", async () => {
    await restart();
    const { entries } = await countReads(async () => assert.equal(await stateOf(vault, "cr-26-0006"), "closed"));
    assert.ok(entries > 0 && entries < numbers.length / 2, `${entries} entries were read`);
    assert.equal(await stateOf(vault, numbers.at(-1) ?? ""), "open");
    assert.equal(await stateOf(vault, "CR 27/1"), "none");
  });

  await t.test("lists each case once, newest first, also if one is made between two pages", async () => {
    const firstPage = await vault.cases({});
    await vault.setCase("CR 27/1", {});
    const secondPage = await vault.cases({ cursor: firstPage.next ?? assert.fail() });
    assert.deepEqual(
      [...firstPage.cases, ...secondPage.cases].map(({ number }) => number),
      numbers.toReversed(),
    );
    assert.equal(secondPage.next, undefined);
  });

  await t.test("leaves the audit nothing to find", async () => {
    await server.close();
    assert.deepEqual(await Array.fromAsync(auditData({ data })), []);
  });

  await t.test("refuses a case whose reopening was deleted, and its exhibit, and serves the others", async () => {
    await restart(
      `DELETE FROM vault_custody WHERE sequence = 2 AND object_id = ${idOfCase(5)}`,
      `UPDATE vault_object SET events = 2 WHERE id = ${idOfCase(5)}`,
    );
    await assert.rejects(stateOf(vault, "CR 26/5"), mismatch);
    await assert.rejects(vault.erase(exhibit.id, "order 1", "its case looks closed"), mismatch);
    assert.equal(await stateOf(vault, "CR 26/6"), "closed");
  });

  await t.test("does not call a case absent, or make it again, when all its rows are deleted", async () => {
    await restart(
      `DELETE FROM vault_label WHERE object_id = ${idOfCase(6)}`,
      `DELETE FROM vault_custody WHERE object_id = ${idOfCase(6)}`,
      `DELETE FROM vault_object WHERE id = ${idOfCase(6)}`,
    );
    await assert.rejects(stateOf(vault, "CR 26/6"), mismatch);
    await assert.rejects(vault.setCase("CR 26/6", {}), mismatch);
    assert.equal(await stateOf(vault, "CR 28/1"), "none");
  });

  await t.test("is done without if the first case, whose key hides it, is damaged", async () => {
    await restart(`DELETE FROM vault_label WHERE object_id = ${idOfCase(1)}`);
    assert.equal(await stateOf(vault, "CR 26/7"), "open");
    await assert.rejects(stateOf(vault, "CR 26/1"), mismatch);
  });
});

test("two notaries that make cases at once agree on each", { skip: postgres.skip ?? false }, async (t) => {
  const database = await (await postgres.server()).createDatabase();
  const first = await startVaultServer(t, { database });
  const second = await startVaultServer(t, { database, data: folderWithKeysOf(t, first.data) });
  const vaults = [first, second].map(({ url, token }) => createVaultClient({ url, token }));
  const numbers = numbersUpTo(minSavedCases + 2);
  for (const number of numbers) await Promise.all(vaults.map((vault) => vault.setCase(number, {})));
  for (const [index, number] of numbers.entries()) await vaults[index % 2]?.setCase(number, { isOpen: false });
  const third = await startVaultServer(t, { database, data: folderWithKeysOf(t, first.data) });
  for (const vault of [...vaults, createVaultClient({ url: third.url, token: third.token })]) {
    const { cases } = await vault.cases({});
    assert.deepEqual(
      cases.map(({ number, isOpen }) => ({ number, isOpen })),
      numbers.toReversed().map((number) => ({ number, isOpen: false })),
    );
  }
});
