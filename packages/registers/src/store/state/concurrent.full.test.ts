import assert from "node:assert/strict";
import { test } from "node:test";
import type { Change } from "@attestry/core/register";
import { findingsOf } from "../../../../server/test-kit/backup.ts";
import { createPerson, type Person, startRegister } from "../../../test-kit/register.ts";

test("a person who is identified on several titles at the same moment gets one name, which never changes", async (t) => {
  const { server, registrar, anybody, apply, approve, officer, senior, conveyancer } = await startRegister(t);
  const owner = createPerson();
  const titles = Array.from({ length: 8 }, (_, at) => `KT${at}`);
  const titleOf = (number: string) => ({ number, holders: [{ name: `Moreau of ${number}`, share: [1, 1] as const }] });
  await registrar.importRecords("land", { records: titles.map(titleOf) });
  const waiting = [];
  for (const record of titles) {
    const party = (await anybody.record("land", record)).holders[0]?.party ?? "";
    const change: Change[] = [{ verb: "move", from: { party }, to: { party: owner.party }, share: [1, 1] }];
    waiting.push(await apply({ record, name: "identify", change }, owner, conveyancer, officer));
  }
  const nameOn = async (record: string) => (await registrar.record("land", record)).holders[0]?.name;
  // An import locks all records, so the approvals that wait for it start together.
  const others = Array.from({ length: 500 }, (_, at) => titleOf(`LT${at}`));
  const [, ...names] = await Promise.all([
    registrar.importRecords("land", { records: others }),
    ...waiting.map(async (one) => nameOn((await approve(one, senior)).record)),
  ]);
  assert.match(names[0] ?? "", /^Moreau of KT/);
  assert.deepEqual(new Set([...names, await nameOn("KT0")]), new Set([names[0]]));
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});

test("applications that arrive at the same moment get different numbers, and a refused one disturbs none", async (t) => {
  const { server, ownTitle, apply, anybody, officer } = await startRegister(t);
  const [owner, buyer] = [createPerson(), createPerson()];
  const titles = Array.from({ length: 12 }, (_, at) => `KT${at}`);
  for (const title of titles) await ownTitle(title, owner);
  const sell = (record: string, seller: Person) => {
    const change: Change[] = [
      { verb: "move", from: { party: seller.party }, to: { party: buyer.party }, share: [1, 1] },
    ];
    return apply({ record, name: "transfer", change }, seller, buyer, officer);
  };
  const sales = await Promise.all(titles.map((title, at) => sell(title, at % 4 === 1 ? createPerson() : owner)));
  const sold = sales.filter((sale) => sale.state === "registered");
  assert.equal(new Set(sold.map(({ application }) => application)).size, 9);
  assert.equal((await anybody.record("land", "KT11")).holders[0]?.party, buyer.party);
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});
