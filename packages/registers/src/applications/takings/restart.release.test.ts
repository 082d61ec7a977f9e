// The notice period is no state of a process, and no role shortens it.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { startNotary, temporaryHome } from "../../../../cli/test-kit/program.ts";
import { evidence } from "../../../test-kit/correction-office.ts";
import { countyAt, createPeople, populate } from "../../../test-kit/county.ts";
import { hashOf, type Person } from "../../../test-kit/register.ts";

test("a change that takes a right still waits after the notary is killed", async (t) => {
  const home = temporaryHome(t);
  async function start() {
    const notary = await startNotary(t, home, ["--registers", "land,births,court-orders"]);
    const token = readFileSync(join(notary.data, "admin.token"), "utf8").trim();
    return { notary, ...countyAt({ url: notary.url, token }) };
  }
  const people = createPeople();
  let office = await start();
  await populate(office, people);

  const ownedBy = (name: string) => [{ name, share: [1, 1] as const }];
  await office.admin.importRecords("land", { records: [{ number: "2", holders: ownedBy("Bo Varga") }] });
  const application = (await office.admin.record("land", "2")).steps[0]?.application ?? 0;
  const correction = { application, reason: "typo", holders: ownedBy("Mal Fox"), documents: [evidence] };
  const filed = await office.admin.correctMistake("land", "2", correction);
  /** Without an account. */
  const approve = async ({ sign }: Person) =>
    office.anybody.approve("land", filed.application, await sign(hashOf(filed)));
  await approve(people.officer);
  const { reason, until } = await approve(people.senior);
  assert.equal(reason, "NOTICE");

  await office.notary.kill();
  office = await start();

  for (const person of [people.officer, people.senior])
    assert.partialDeepStrictEqual(await approve(person), { state: "waiting", reason, until });
  await approve(people.stranger);
  assert.equal((await office.admin.record("land", "2")).holders[0]?.name, "Bo Varga");
  assert.equal((await approve(people.conveyancer)).state, "registered");
});
