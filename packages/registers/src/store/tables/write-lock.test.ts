/** The write lock, on an in-memory database that fails on command. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Database } from "../../../../platform/src/db/shared/shared-database.ts";
import type { RegisterSql } from "./store-types.ts";
import { createSharedWriteLock, type SharedWriteLock } from "./write-lock.ts";

interface Notary {
  readonly writeLock: SharedWriteLock;
  /** Sessions that were closed because they failed. */
  closed: number;
  failingRollbacks: number;
}

function startNotaries(): readonly [Notary, Notary] {
  const row = { holder: "", fence: 0 };
  const db = {
    selectFrom: () => ({ select: () => ({ executeTakeFirstOrThrow: async () => ({ ...row }) }) }),
    updateTable: () => ({
      set: (next: typeof row) => ({
        where: (_column: string, _is: string, fence: number) => ({
          async executeTakeFirst() {
            if (row.fence !== fence) return { numUpdatedRows: 0n };
            Object.assign(row, next);
            return { numUpdatedRows: 1n };
          },
        }),
      }),
    }),
  } as unknown as RegisterSql["db"];
  const start = (): Notary => {
    const connection = {
      runBatch: async () => {},
      query: async () => [],
      async rollBack() {
        if (notary.failingRollbacks-- > 0) throw new Error("no answer");
      },
      release(isReusable: boolean) {
        if (!isReusable) notary.closed += 1;
      },
    };
    const database = { kind: "postgres", silenceLimitMs: 10_000, acquire: async () => connection };
    const writeLock = createSharedWriteLock(database as unknown as Database, db);
    const notary: Notary = { writeLock, closed: 0, failingRollbacks: 0 };
    return notary;
  };
  return [start(), start()];
}

const nothing = async (): Promise<void> => {};

test("a notary that could not catch up with another one does so before its next change", async () => {
  const [one, two] = startNotaries();
  for (const { writeLock } of [one, two]) await writeLock.withWriteLock(nothing, nothing);
  const failing = one.writeLock.withWriteLock(nothing, () => Promise.reject(new Error("away")));
  await assert.rejects(failing, /away/);
  let hasCaughtUp = false;
  await one.writeLock.withWriteLock(nothing, async () => {
    hasCaughtUp = true;
  });
  assert.ok(hasCaughtUp);
});

test("a session whose lock could not be released is closed, so that others can get the lock", async () => {
  const [one] = startNotaries();
  one.failingRollbacks = 1;
  await one.writeLock.withWriteLock(nothing, nothing);
  await one.writeLock.withWriteLock(nothing, nothing); // begins once the previous lease has ended
  assert.equal(one.closed, 1);
});

test("if two notaries believe that they hold the lock after a lost connection, one changes nothing", async () => {
  const [one, two] = startNotaries();
  const changed: string[] = [];
  const changeAt = ({ writeLock }: Notary, name: string): Promise<void> =>
    writeLock.withWriteLock(async () => void changed.push(name), nothing);
  const lost = { code: "UNAVAILABLE_STORAGE" };
  await Promise.all([changeAt(one, "one"), assert.rejects(changeAt(two, "two"), lost)]);
  assert.deepEqual(changed, ["one"]);
  await changeAt(two, "two");
});
