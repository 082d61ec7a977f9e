/** Registers that several notaries store in one database. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { openIn } from "../../../../notary/test-kit/storage.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { testSharedRegisters } from "../../../test-kit/notaries.contract.ts";
import { testRegisterStore } from "../../../test-kit/store.contract.ts";
import type { RegisterStore } from "../register-store.ts";
import { openRegisterStore } from "../register-store.ts";
import { readItems, writeItem } from "./item-kinds.ts";

const postgres = postgresForTests();

async function openStore(url: string): Promise<RegisterStore> {
  return openIn(url, openRegisterStore);
}

testRegisterStore(
  "PostgreSQL",
  async () => {
    const url = await (await postgres.server()).createDatabase();
    return { open: () => openStore(url) };
  },
  postgres.skip,
);

testSharedRegisters("PostgreSQL", async () => (await postgres.server()).createDatabase(), postgres.skip);

test("notaries write one at a time, and one that lost the lock writes nothing", {
  skip: postgres.skip ?? false,
}, async (t) => {
  const server = await postgres.server();
  const url = await server.createDatabase();
  const [one, two] = [await openStore(url), await openStore(url)];
  for (const store of [one, two]) t.after(() => store.close());
  const order: string[] = [];
  const gate = Promise.withResolvers<void>();
  const caughtUp = (name: string) => async (): Promise<void> => void order.push(`${name} catches up`);
  const locked = (store: RegisterStore, name: string, change: () => Promise<void>): Promise<void> =>
    store.withWriteLock(async () => {
      await change();
      order.push(name);
    }, caughtUp(name));
  const proposal = { register: "land", id: "a", text: "", approvals: [], time: 1 };
  const listProposals = async (store: RegisterStore) =>
    (await readItems(store, "proposals", "land", [""])).get("") ?? [];
  const propose = async (store: typeof one, next: typeof proposal): Promise<void> => {
    const value = [...(await listProposals(store)), next];
    await store.write((on) => writeItem(on, { kind: "proposals", register: "land", id: "", value }));
  };
  const begun = Promise.withResolvers<void>();
  const first = locked(one, "one", async () => {
    begun.resolve();
    await gate.promise;
  });
  await begun.promise;
  const second = locked(two, "two", () => propose(two, proposal));
  assert.deepEqual(order, ["one catches up"]);
  gate.resolve();
  await Promise.all([first, second]);
  await locked(two, "two again", async () => {}); // nobody else has written since
  assert.deepEqual(order.slice(1), ["one", "two catches up", "two", "two again"]);

  const lost = locked(one, "lost", async () => {
    await server.sql(url, "SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory' AND granted");
    await locked(two, "two goes on", async () => {});
    await propose(one, { ...proposal, id: "b" });
  });
  await assert.rejects(lost, {
    code: "UNAVAILABLE_STORAGE",
    message: /another notary has changed the registers since/,
  });
  await locked(one, "one", () => propose(one, { ...proposal, id: "c" }));
  assert.deepEqual(
    (await listProposals(two)).map(({ id }) => id),
    ["a", "c"],
  );
});
