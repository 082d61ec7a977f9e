/** The write lock, on an in-memory database that fails on command. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Database } from "../../db/shared/database.ts";
import type { RegisterSql } from "./context.ts";
import { createSharedTurns, type SharedTurns } from "./turns.ts";

interface Notary {
  readonly turns: SharedTurns;
  /** Sessions that were closed because they failed. */
  closed: number;
  canEnd: boolean;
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
    const session: Database["session"] = async (use) => {
      try {
        return await use({ query });
      } catch (error) {
        notary.closed += 1;
        throw error;
      }
    };
    const query = async (text: string): Promise<never[]> => {
      if (text.includes("unlock") && !notary.canEnd) throw new Error("no answer");
      return [];
    };
    const turns = createSharedTurns({ kind: "postgres", session } as Database, db);
    const notary: Notary = { turns, closed: 0, canEnd: true };
    return notary;
  };
  return [start(), start()];
}

const nothing = async (): Promise<void> => {};

test("a notary that could not catch up with another one does so before its next change", async () => {
  const [one, two] = startNotaries();
  for (const { turns } of [one, two]) await turns.inTurn(nothing, nothing);
  const failing = one.turns.inTurn(nothing, () => Promise.reject(new Error("away")));
  await assert.rejects(failing, /away/);
  let hasCaughtUp = false;
  await one.turns.inTurn(nothing, async () => {
    hasCaughtUp = true;
  });
  assert.ok(hasCaughtUp);
});

test("a session whose lock could not be released is closed, so that others can get the lock", async () => {
  const [one] = startNotaries();
  one.canEnd = false;
  await one.turns.inTurn(nothing, nothing);
  one.canEnd = true;
  await one.turns.inTurn(nothing, nothing); // begins once the turn before is over
  assert.equal(one.closed, 1);
});

test("if two notaries believe that they hold the lock after a lost connection, one changes nothing", async () => {
  const [one, two] = startNotaries();
  const changed: string[] = [];
  const turnOf = ({ turns }: Notary, name: string): Promise<void> =>
    turns.inTurn(async () => void changed.push(name), nothing);
  const lost = { code: "UNAVAILABLE_STORAGE" };
  await Promise.all([turnOf(one, "one"), assert.rejects(turnOf(two, "two"), lost)]);
  assert.deepEqual(changed, ["one"]);
  await turnOf(two, "two");
});
