import assert from "node:assert/strict";
import { test } from "node:test";
import type { Change } from "@attestry/core/register";
import { findingsOf } from "../../../test-kit/backup.ts";
import { type Person, person, startRegister } from "../../../test-kit/register.ts";

test("one person is identified as the owner of several titles at the same moment", async (t) => {
  const { server, ownTitle } = await startRegister(t);
  const owner = person();
  await Promise.all(Array.from({ length: 8 }, (_, at) => ownTitle(`KT${at}`, owner)));
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});

test("applications that arrive at the same moment get different numbers, and a refused one disturbs none", async (t) => {
  const { server, ownTitle, apply, anybody, officer } = await startRegister(t);
  const [owner, buyer] = [person(), person()];
  const titles = Array.from({ length: 12 }, (_, at) => `KT${at}`);
  for (const title of titles) await ownTitle(title, owner);
  const sell = (record: string, seller: Person) => {
    const change: Change[] = [
      { verb: "move", from: { party: seller.party }, to: { party: buyer.party }, share: [1, 1] },
    ];
    return apply({ record, name: "transfer", change }, seller, buyer, officer);
  };
  const sales = await Promise.all(titles.map((title, at) => sell(title, at % 4 === 1 ? person() : owner)));
  const sold = sales.filter((sale) => sale.state === "registered");
  assert.equal(new Set(sold.map(({ application }) => application)).size, 9);
  assert.equal((await anybody.record("land", "KT11")).holders[0]?.party, buyer.party);
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});
