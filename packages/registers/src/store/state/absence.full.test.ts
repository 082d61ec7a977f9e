// Nothing is erased, denied or called unique because a row was deleted.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { createRegisterDataClient } from "@attestry/core/client";
import { startTestServer } from "../../../../server/test-kit/notary.ts";
import { adoption, countyAt, createPeople, opening, populate } from "../../../test-kit/county.ts";
import { clientOf, createPerson } from "../../../test-kit/register.ts";

const mismatch = { code: "UNAVAILABLE_MISMATCH" };

async function setScene(t: TestContext) {
  const server = await startTestServer(t);
  const [county, people] = [countyAt(server), createPeople()];
  await populate(county, people);
  const edit = (sql: string, ...values: Uint8Array[]): void => {
    using database = new DatabaseSync(join(server.data, "registers.db"), { timeout: 10_000 });
    assert.ok(database.prepare(sql).run(...values).changes > 0, sql);
  };
  return { server, ...county, ...people, edit };
}

test("an erasure keeps a name that another record needs, and is refused if it cannot tell", async (t) => {
  const { server, admin, apply, edit, officer, senior, conveyancer } = await setScene(t);
  const erase = (number: string) =>
    createRegisterDataClient({ url: server.url, token: server.token }).erase("land", number, {
      order: "5".repeat(64),
      reason: "an order",
    });
  const nameIn = async (number: string) => (await admin.record("land", number)).holders[0]?.name;
  const own = async (name: string, ...numbers: string[]) => {
    const who = createPerson();
    const records = numbers.map((number) => ({ number, holders: [{ name, share: [1, 1] as const }] }));
    await admin.importRecords("land", { records });
    for (const number of numbers) {
      const from = { party: (await admin.record("land", number)).holders[0]?.party ?? "" };
      const change = [{ verb: "move", from, to: { party: who.party }, share: [1, 1] }] as const;
      await apply({ about: ["land", number, "identify"], change }, who, conveyancer, officer, senior);
    }
    return who;
  };
  await own("Ana Roe", "2", "3");
  edit("DELETE FROM found_by WHERE record = '3'");
  await erase("2");
  assert.equal(await nameIn("3"), "Ana Roe");

  const parent = await own("Ben Roe", "4");
  const entries = [{ kind: "entitled", key: parent.party }];
  await admin.importRecords("births", { records: [{ number: "B3", holders: [], entries }] });
  await erase("4");
  assert.equal((await admin.record("births", "B3")).entries[0]?.name, "Ben Roe");

  await own("Cy Roe", "5");
  await erase("5");
  assert.equal(await nameIn("5"), undefined);

  await own("Di Roe", "6", "7");
  edit("DELETE FROM records WHERE record = '7'");
  await assert.rejects(erase("6"), mismatch);
  assert.equal(await nameIn("6"), "Di Roe");
});

for (const table of ["records", "secrets"])
  test(`a public court order is not denied after its row in ${table} is deleted`, async (t) => {
    const { admin, anybody, apply, edit, judge } = await setScene(t);
    await apply({ about: ["court-orders", "CV-3", "make"], change: [opening], set: { confidential: "no" } }, judge);
    await assert.rejects(anybody.record("court-orders", "CV-4"), { code: "NOT_FOUND" });
    const digest = Buffer.from((await admin.record("court-orders", "CV-3")).fields[0]?.digest ?? "", "hex");
    if (table === "records") edit("DELETE FROM records WHERE record = 'CV-3'");
    else edit("DELETE FROM secrets WHERE digest = ?", digest);
    for (const number of ["CV-3", "CV-4"]) await assert.rejects(anybody.record("court-orders", number), mismatch);
    await assert.rejects(admin.record("court-orders", "CV-4"), { code: "NOT_FOUND" });
    await assert.rejects(anybody.record("land", "9"), { code: "NOT_FOUND" });
  });

test("a parent is not told that a damaged birth does not exist", async (t) => {
  const { server, anybody, edit, mother } = await setScene(t);
  edit("DELETE FROM records WHERE record = 'B1'");
  for (const number of ["B1", "B9"]) {
    await assert.rejects(clientOf(server, mother).record("births", number), mismatch);
    await assert.rejects(anybody.record("births", number), { code: "NOT_FOUND" });
  }
});

for (const [sql, code] of [
  ["DELETE FROM likenesses", "DUPLICATE"],
  ["DELETE FROM records WHERE record = 'B3'", "UNCOMPARED"],
] as const)
  test(`a duplicate birth still gets a warning after ${sql}`, async (t) => {
    const { admin, apply, edit, mother } = await setScene(t);
    const set = { name: "Tom Birch", mother: "Una Birch" };
    await admin.importRecords("births", { records: [{ number: "B3", holders: [], fields: set }] });
    edit(sql);
    const { application } = await apply({ about: ["births", "B4", "declare"], change: [opening], set }, mother);
    const { warnings = [] } = await admin.application("births", application);
    assert.deepEqual(
      warnings.map((one) => one.code),
      [code],
    );
  });

test("an import does not count as a late report", async (t) => {
  const { admin, apply, judge } = await setScene(t);
  const fields = { "date-of-birth": "2001-02-03" };
  await admin.importRecords("births", { records: [{ number: "B3", holders: [], fields }] });
  const { application } = await apply({ about: ["births", "B3", "replace"], change: adoption }, judge);
  assert.deepEqual((await admin.application("births", application)).warnings, []);
});
