/** Searches, listings and the audit at large sizes, in processor time. The rows are made up, since only their number matters. */

import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { findEntries } from "../packages/notary/src/log/find-entries.ts";
import { issuerKey, subjectKey } from "../packages/notary/src/log/look-up-keys.ts";
import { entriesPerRun } from "../packages/notary/src/log/store/log-store.ts";
import { openSqliteStore } from "../packages/notary/src/log/store/sqlite/sqlite-log-store.ts";
import { collectAudit, openSequencer, origin, sampleEntry } from "../packages/notary/test-kit/log/sample-log.ts";
import { filesIn } from "../packages/notary/test-kit/storage.ts";
import { createIssuer } from "../packages/server/test-kit/notary.ts";
import { openCatalogue } from "../packages/vault/src/catalogue/sql-catalogue.ts";
import { type Bench, type Figure, measureTime } from "./figure.ts";

export const benchQueries: Bench = async ({ folder, quick }) => [
  await measureSearch(createSubfolder(folder, "search"), quick ? 300_000 : 3_000_000),
  ...(await measureListing(createSubfolder(folder, "listing"), quick ? 50_000 : 500_000)),
];

export const benchAudit: Bench = async ({ folder, quick }) => {
  const [small, large] = quick ? [40_000, 400_000] : [100_000, 3_000_000];
  const limit = {
    name: `at ${formatCount(small)} entries`,
    value: await measureAuditRate(createSubfolder(folder, "audit-small"), small),
  };
  const value = await measureAuditRate(createSubfolder(folder, "audit-large"), large);
  const name = `audit of ${formatCount(large)} short entries`;
  return [{ name, value, unit: "/s", limit, target: { of: "ratio", atLeast: 0.8 } }];
};

const formatCount = (count: number): string => count.toLocaleString("en");
const sequenceSql = (count: number): string =>
  `WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n LIMIT ${count})`;
const target = { of: "value", atMost: 100 } as const;

function createSubfolder(parent: string, name: string): string {
  mkdirSync(join(parent, name));
  return join(parent, name);
}

/**
 * Times a search by subject and issuer, where every entry matches the subject and only the first matches the issuer.
 */
async function measureSearch(folder: string, size: number): Promise<Figure> {
  const store = openSqliteStore({ folder, origin });
  const issuer = createIssuer();
  const subject = "deed";
  using database = new DatabaseSync(join(folder, "log.db"));
  database
    .prepare(`${sequenceSql(size)} INSERT INTO look_up SELECT i / ${entriesPerRun}, ?, i FROM n`)
    .run(subjectKey(subject));
  database.prepare("INSERT INTO look_up VALUES (0, ?, 0)").run(issuerKey(issuer.name));
  database.prepare("INSERT INTO entry VALUES (0, ?)").run(await issuer.statement({ subject }));
  database.exec(`INSERT INTO head VALUES (${size}, x'', 1, x'', x'', 0)`);
  const { cpuSeconds } = await measureTime(async () => {
    const { entries } = await findEntries(store, size, { subject, issuer: issuer.name, limit: 50 });
    assert.equal(entries.length, 1);
  });
  await store.close();
  const name = `search by a frequent subject and a rare issuer, ${formatCount(size)} entries`;
  return { name, value: cpuSeconds * 1000, unit: "ms", target };
}

/**
 * Times a listing by a record class that only the oldest objects have. The catalogue starts without its listing
 * indexes, as after an upgrade.
 */
async function measureListing(folder: string, size: number): Promise<Figure[]> {
  await (await openCatalogue(filesIn(folder))).close();
  using database = new DatabaseSync(join(folder, "vault.db"));
  for (const name of ["record_class", "state", "record_class_state"])
    database.exec(`DROP INDEX vault_object_by_${name}`);
  database.exec(`${sequenceSql(size)} INSERT INTO vault_object SELECT printf('%032x', i), 'whole', printf('%064x', i), 1, 1,
    iif(i < 10, 'rare', 'usual'), NULL, 'deed', i, i, 1, 1, '[]', NULL, 1, zeroblob(40), zeroblob(60), 'local', NULL FROM n`);
  const timeListing = async (): Promise<number> => {
    const catalogue = await openCatalogue(filesIn(folder), { readOnly: true });
    const { cpuSeconds } = await measureTime(async () => {
      assert.equal((await catalogue.findObjects({ recordClass: "rare", limit: 50 })).length, 10);
    });
    await catalogue.close();
    return cpuSeconds * 1000;
  };
  const limit = { name: "without the index", value: await timeListing() };
  const indexingTime = await measureTime(async () => (await openCatalogue(filesIn(folder))).close());
  return [
    {
      name: `listing by a rare class, ${formatCount(size)} objects`,
      value: await timeListing(),
      unit: "ms",
      limit,
      target,
    },
    { name: "adding its indexes, once", value: indexingTime.cpuSeconds, unit: "s" },
  ];
}

/**
 * Entries that the audit checks per second of processor time. All entries have the same time of issue, which scatters
 * their rows the most.
 */
async function measureAuditRate(folder: string, size: number): Promise<number> {
  const writableStore = openSqliteStore({ folder, origin });
  const sequencer = await openSequencer(writableStore);
  for (let done = 0; done < size; done += 4000)
    await sequencer.submit(Array.from({ length: 4000 }, (_, index) => sampleEntry(`entry-${done + index}`)));
  await sequencer.close();
  await writableStore.close();
  const store = openSqliteStore({ folder, readOnly: true });
  const { cpuSeconds } = await measureTime(async () => assert.deepEqual((await collectAudit(store)).findings, []));
  await store.close();
  return size / cpuSeconds;
}
