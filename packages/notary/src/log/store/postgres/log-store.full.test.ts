import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex } from "@attestry/core";
import { openDatabase } from "../../../../../platform/src/db/postgres/postgres-database.ts";
import { createDelayingProxy } from "../../../../../platform/test-kit/postgres/delaying-proxy.ts";
import { postgresForTests, type TestPostgres } from "../../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../../platform/test-kit/postgres/until.ts";
import { createProxy } from "../../../../../vault/test-kit/proxy.ts";
import { checkWholeLog } from "../../../../test-kit/log/check-whole-log.ts";
import { appendEntries, nextBatch, testLogStore } from "../../../../test-kit/log/log-store.contract.ts";
import {
  collectAudit,
  openSequencer,
  origin,
  sampleEntries,
  temporaryFolder,
} from "../../../../test-kit/log/sample-log.ts";
import { openLogAt } from "../../../../test-kit/storage.ts";
import type { SequencedEntry, Sequencer } from "../../sequencer.ts";
import type { AdmittedEntry, LogStore } from "../log-store.ts";
import type { SharedLogOptions } from "../shared/shared-log-store.ts";

const postgres = postgresForTests();
const skip = { skip: postgres.skip ?? false };

function openStore(url: string, options: SharedLogOptions = { origin }): Promise<LogStore> {
  return openLogAt(url, options);
}

testLogStore(
  "PostgreSQL",
  async () => {
    const url = await (await postgres.server()).createDatabase();
    return { open: () => openStore(url) };
  },
  postgres.skip,
);

test(
  "PostgreSQL: a log keeps its origin; an older program refuses a newer schema; nothing is made when only reading",
  skip,
  async (t) => {
    const server = await postgres.server();
    const url = await server.createDatabase();
    await assert.rejects(openStore(url, { readOnly: true }), { code: "NOT_FOUND" });
    await assert.rejects(openStore(url, {}), { code: "USAGE" });
    await assert.rejects(openStore(url, { readOnly: true }), { code: "NOT_FOUND" });
    // Two processes create the log at the same time.
    const stores = await Promise.all([openStore(url), openStore(url)]);
    for (const store of stores) t.after(() => store.close());
    await assert.rejects(openStore(url, { origin: "log.example/other" }), { code: "CONFLICT_EXISTS" });
    const again = await openStore(url, {});
    t.after(() => again.close());
    assert.equal(again.origin, origin);
    await server.sql(url, "UPDATE attestry.part SET version = 2 WHERE name = 'log'");
    for (const readOnly of [false, true]) await assert.rejects(openStore(url, { readOnly }), { code: "FATAL_VERSION" });
  },
);

test(
  "PostgreSQL: when the connection is cut during an append, the head reliably says whether it was written",
  skip,
  async (t) => {
    const server = await postgres.server();
    const url = new URL(await server.createDatabase());
    const proxy = await createProxy(server.port);
    t.after(() => proxy.close());
    url.port = String(proxy.port);
    const store = await openStore(url.href);
    t.after(() => store.close());
    const outcomes = { written: 0, lost: 0 };
    // The statement is some 20 kB long: cut before it, within it, at its end, and after it.
    for (const afterBytes of [1, 200, 5000, 15_000, 19_000, 20_000, 21_000, 22_000, 23_000, 24_000, 25_000, 40_000]) {
      const batch = await nextBatch(store, sampleEntries(60, `cut-${afterBytes}`));
      proxy.cut(afterBytes);
      const failed = await store.append(batch).then(
        () => undefined,
        (error) => error.code,
      );
      proxy.cut(0);
      proxy.mend();
      const size = (await store.readHead())?.size ?? 0;
      assert.ok(size === batch.head.size || size === batch.expectedSize);
      if (failed === undefined) assert.equal(size, batch.head.size);
      else assert.equal(failed, "UNAVAILABLE_STORAGE");
      outcomes[size === batch.head.size ? "written" : "lost"] += 1;
      const busy = "SELECT count(*) FROM pg_stat_activity WHERE state = 'active' AND application_name = 'attestry'";
      await waitUntil(async () => (await server.sql(url.href, busy))[0]?.[0] === "0");
      assert.equal((await store.readHead())?.size ?? 0, size, "what was not written came all the same");
    }
    assert.ok(outcomes.written > 0 && outcomes.lost > 0, JSON.stringify(outcomes));
    await checkWholeLog(store);
  },
);

test(
  "PostgreSQL: an append that waits for a lock when its connection is lost is fenced off, or visible to the next read",
  skip,
  async (t) => {
    const server = await postgres.server();
    const direct = await server.createDatabase();
    const url = new URL(direct);
    const proxy = await createProxy(server.port);
    t.after(() => proxy.close());
    url.port = String(proxy.port);
    const store = await openStore(url.href);
    t.after(() => store.close());
    const other = await openDatabase(direct);
    t.after(() => other.close());
    await appendEntries(store, sampleEntries(5));
    const batch = await nextBatch(store, sampleEntries(7, "late"));
    const waiting = "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'";
    let reading: Promise<number | undefined> | undefined;
    await other.transaction(async (querier) => {
      await querier.query("SELECT 1 FROM log FOR UPDATE");
      const appending = store.append(batch).catch((error) => error.code);
      await waitUntil(async () => (await server.sql(direct, waiting))[0]?.[0] === "1");
      proxy.cut(0);
      assert.equal(await appending, "UNAVAILABLE_STORAGE");
      proxy.mend();
      reading = store.readHead().then((head) => head?.size);
      // The interrupted append is still waiting, and so is the reader.
      await waitUntil(async () => (await server.sql(direct, waiting))[0]?.[0] === "2");
    });
    const size = await reading;
    const busy = "SELECT count(*) FROM pg_stat_activity WHERE state = 'active' AND application_name = 'attestry'";
    await waitUntil(async () => (await server.sql(direct, busy))[0]?.[0] === "0");
    assert.equal((await store.readHead())?.size, size);
    await checkWholeLog(store);
  },
);

test("PostgreSQL: a late append is fenced off", skip, async (t) => {
  const server = await postgres.server();
  const url = new URL(await server.createDatabase());
  const proxy = await createDelayingProxy(server.port);
  t.after(() => proxy.close());
  url.port = String(proxy.port);
  const store = await openStore(url.href);
  t.after(() => store.close());
  await appendEntries(store, sampleEntries(5));
  const batch = await nextBatch(store, sampleEntries(60, "late"));
  proxy.hold(10_000); // less than the batch, more than any other message
  await assert.rejects(store.append(batch), { code: "UNAVAILABLE_STORAGE" });
  assert.equal((await store.readHead())?.size, 5);
  await proxy.deliver();
  assert.equal((await store.readHead())?.size, 5, "it was told that the batch was not written, and then it was");
  await store.append(batch);
  assert.equal((await checkWholeLog(store)).length, 65);
});

test("PostgreSQL: an append succeeds after another process has incremented the fence", skip, async (t) => {
  const server = await postgres.server();
  const url = await server.createDatabase();
  const store = await openStore(url);
  t.after(() => store.close());
  await appendEntries(store, sampleEntries(5));
  await server.sql(url, "UPDATE attestry.log SET fence = fence + 3");
  await appendEntries(store, sampleEntries(5, "more"));
  assert.equal((await checkWholeLog(store)).length, 10);
});

/** Submits until it succeeds; each error must be a retryable one. */
async function submitUntilAnswered(sequencer: Sequencer, entries: readonly AdmittedEntry[]): Promise<SequencedEntry[]> {
  for (;;) {
    try {
      return (await sequencer.submit(entries)).map((entry) => entry ?? assert.fail());
    } catch (error) {
      const { code, facts } = error as { code: string; facts: { retry: boolean } };
      assert.ok(facts.retry, `${code} is no answer to try again on`);
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }
}

/** Repeatedly ends the notaries' connections, and twice kills and restarts the server. */
async function disturb(server: TestPostgres, url: string): Promise<void> {
  const end = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'attestry'";
  for (let round = 0; round < 8; round++) {
    await new Promise((resolve) => setTimeout(resolve, 40 + Math.random() * 60));
    if (round % 4 !== 3) await server.sql(url, end);
    else {
      await server.kill();
      await server.start();
    }
  }
}

test(
  "PostgreSQL: connections cut and the server killed under load: every answer is correct, every entry is there once",
  skip,
  async (t) => {
    const server = await postgres.server();
    const url = await server.createDatabase();
    const stores = [await openStore(url), await openStore(url)];
    for (const store of stores) t.after(() => store.close());
    const answers: SequencedEntry[] = [];
    let isOver = false;
    const sequencers = await Promise.all(stores.map((store) => openSequencer(store)));
    const submitters = sequencers.map(async (sequencer, which) => {
      for (let round = 0; !isOver; round++) {
        const batches = Array.from({ length: 4 }, (_, i) => sampleEntries(9, `${which}-${round}-${i}`));
        answers.push(...(await Promise.all(batches.map((batch) => submitUntilAnswered(sequencer, batch)))).flat());
      }
    });
    await disturb(server, url);
    isOver = true;
    await Promise.all(submitters);
    const leaves = await checkWholeLog(stores[0] as LogStore);
    assert.equal(leaves.length, answers.length);
    for (const { index, leafHash, head } of answers) {
      assert.equal(leaves[index], encodeHex(leafHash));
      assert.ok(head.size > index);
    }
    t.diagnostic(`${answers.length} entries`);
  },
);

test(
  "PostgreSQL: the audit names what the database's administrator changed, and an older copy put back",
  skip,
  async (t) => {
    const server = await postgres.server();
    const url = await server.createDatabase();
    const folder = temporaryFolder(t);
    const store = await openStore(url, { origin, folder });
    await appendEntries(store, sampleEntries(300));
    await appendEntries(store, sampleEntries(20, "more"));
    await store.close();
    const problems = async (): Promise<string[]> => {
      const opened = await openStore(url, { readOnly: true, folder });
      try {
        const { findings } = await collectAudit(opened);
        return findings.map(({ record, problem }) => `${record} ${problem}`);
      } finally {
        await opened.close();
      }
    };
    assert.deepEqual(await problems(), []);
    for (const [statement, undo, expected] of [
      [
        "UPDATE entry SET entry = entry || 'x' WHERE idx = 7",
        "UPDATE entry SET entry = substr(entry, 1, length(entry) - 1) WHERE idx = 7",
        "entry changed",
      ],
      ["DELETE FROM look_up WHERE idx = 9", undefined, "lookUp missing"],
      ["UPDATE seen SET idx = 12 WHERE idx = 11", undefined, "seen changed"],
      [
        "UPDATE head SET time = time + 1 WHERE size = 300",
        "UPDATE head SET time = time - 1 WHERE size = 300",
        "head signature",
      ],
      ["UPDATE tile SET hashes = hashes || hashes WHERE idx = 1", undefined, "tile extra"],
      ["UPDATE log SET size = 300", "UPDATE log SET size = 320", "storage unreadable"],
      ["DELETE FROM head WHERE size = 320", undefined, "storage unreadable"],
    ] as const) {
      await server.sql(url, `SET search_path = attestry; ${statement}`);
      assert.ok((await problems()).includes(expected), `${statement}: ${await problems()}`);
      if (undo !== undefined) await server.sql(url, `SET search_path = attestry; ${undo}`);
    }
    await assert.rejects(openStore(url, { folder }), { code: "FATAL_CORRUPT" }); // behind its high-water mark
  },
);

test(
  "PostgreSQL: a process follows the heads of another, and accepts none that does not extend its own",
  skip,
  async (t) => {
    const server = await postgres.server();
    const url = await server.createDatabase();
    const stores = [await openStore(url), await openStore(url)] as const;
    for (const store of stores) t.after(() => store.close());
    const one = await openSequencer(stores[0]);
    const heads: number[] = [];
    const two = await openSequencer(stores[1], { onHead: ({ size }) => void heads.push(size) });
    const [first] = await one.submit(sampleEntries(300));
    await waitUntil(() => two.head.size === 300); // the second process notices within a fraction of a second
    assert.deepEqual(two.head, first?.head);
    assert.deepEqual(heads, [300]);
    // The same statement again, at the process that did not register it.
    const [again] = await two.submit(sampleEntries(1));
    assert.deepEqual([again?.index, again?.isNew], [0, false]);
    // An older copy is restored; both processes have seen a larger log.
    const [saved] = await server.sql(url, "SELECT note FROM attestry.log");
    await one.submit(sampleEntries(5, "more"));
    await waitUntil(() => two.head.size === 305);
    const restore = `SET search_path = attestry; DELETE FROM head WHERE size > 300; DELETE FROM entry WHERE idx >= 300;
    DELETE FROM seen WHERE idx >= 300; DELETE FROM look_up WHERE idx >= 300;
    UPDATE tile SET hashes = substr(hashes, 1, 44 * 32) WHERE level = 0 AND idx = 1;
    UPDATE log SET size = 300, note = '\\x${Buffer.from(saved?.[0] as Uint8Array).toString("hex")}'`;
    const forger = await openStore(url);
    t.after(() => forger.close());
    await server.sql(url, restore);
    await assert.rejects(two.submit(sampleEntries(1, "new")), { code: "FATAL_CORRUPT" });
    // No other process continues from the older copy either, whether or not it saw more.
    await assert.rejects(openStore(url), { code: "FATAL_CORRUPT", message: /had seen 305 entries/ });
    // Somebody with the keys and the database extends the older copy anyway, between two polls. That is a fork, and
    // both processes report it.
    const logSize = async (): Promise<unknown> => (await server.sql(url, "SELECT size FROM attestry.log"))[0]?.[0];
    await waitUntil(async () => {
      await server.sql(url, "UPDATE attestry.log SET size = (SELECT MAX(size) FROM attestry.head)");
      return appendEntries(forger, sampleEntries(20, "forged"), 1_800_000_000).then(
        () => true,
        () => false,
      );
    });
    await waitUntil(async () => (await logSize()) === "-305");
    await assert.rejects(two.submit(sampleEntries(1, "new")), { code: "FATAL_CORRUPT" });
    assert.equal(two.head.size, 305);
  },
);
