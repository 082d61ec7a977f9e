import assert from "node:assert/strict";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { createSqliteTables } from "../../../platform/src/db/sqlite/sqlite-tables.ts";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import { access, localLocation, openTestVault, sampleContent, temporaryFolder } from "../../test-kit/sample-vault.ts";
import { testTampering } from "../../test-kit/tampering.contract.ts";
import { catalogueSchema } from "../catalogue/catalogue-schema.ts";
import { createKeyring } from "../keys/local-keyring.ts";

testTampering("SQLite and the local disk", async (t) => {
  const folder = temporaryFolder(t);
  return {
    ...localLocation(folder),
    openTables: async () => createSqliteTables(new DatabaseSync(join(folder, "vault.db")), catalogueSchema).db,
  };
});

test("the audit covers log and vault while the notary runs, and decrypts content with the passphrase", async (t) => {
  const folder = temporaryFolder(t);
  const keys = await createKeyring(join(folder, "keys", "vault.keyring"), "correct horse");
  const vault = await openTestVault(t, { folder, keys });
  const { id } = await vault.store(sampleContent(2_000_000));
  await vault.read(id, access);
  const audit = async (passphrase?: string) => {
    const steps = auditData({ data: folder, passphrase });
    const found: string[] = [];
    for (;;) {
      const step = await steps.next();
      if (step.done === true) return { found, summary: step.value };
      found.push(`${step.value.record} ${step.value.problem} ${step.value.at["object"]} ${step.value.at["segment"]}`);
    }
  };
  const { found, summary } = await audit("correct horse");
  assert.deepEqual(found, []);
  assert.deepEqual(
    summary.vault && [summary.vault.objects, summary.vault.events, summary.vault.bytes],
    [1, 2, 2_000_000],
  );
  const path = join(folder, "objects", id.slice(0, 2), id);
  const file = readFileSync(path);
  writeFileSync(path, file.with(1_500_000, (file[1_500_000] ?? 0) ^ 1));
  assert.deepEqual((await audit("correct horse")).found, [`segment changed ${id} 1`]);
  const locked = await audit();
  assert.deepEqual([locked.found, locked.summary.vault?.bytes], [[], 0]);
  assert.match(locked.summary.gaps.join(), /could not be decrypted/);
  await assert.rejects(audit("wrong"), { code: "USAGE_PASSPHRASE" });
});

test("a missing vault catalogue is reported, since the log has its events", async (t) => {
  const folder = temporaryFolder(t);
  const audit = async () => {
    const found = await Array.fromAsync(auditData({ data: folder }));
    return found.map(({ record, problem, expected }) => `${record} ${problem} ${expected}`);
  };
  const vault = await openTestVault(t, { folder });
  const removeCatalogue = () => {
    for (const ending of ["", "-wal", "-shm"]) rmSync(join(folder, `vault.db${ending}`), { force: true });
  };
  const { id } = await vault.store(sampleContent(1000));
  await vault.read(id, access);
  removeCatalogue();
  assert.deepEqual(await audit(), ["storage missing 2 events"]);
});
