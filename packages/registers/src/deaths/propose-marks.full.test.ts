// A registered death proposes the mark "deceased" on the matching birth.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { OldRecord } from "@attestry/core/client";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { findingsOf } from "../../../server/test-kit/backup.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { createPeople } from "../../test-kit/county.ts";
import type { Person } from "../../test-kit/register.ts";
import { readReleasedTemplate } from "../../test-kit/released-template.ts";
import { appointVitalOfficials, vitalOfficeAt } from "../../test-kit/vital.ts";

const people = createPeople();
const { clerk, officer, senior } = people;
const identityOf = (name: string, born = "1950-04-01") => ({ name, "date-of-birth": born });
const oldRecord = (number: string, fields: Record<string, string>): OldRecord => ({ number, holders: [], fields });
const oldDeath = (number: string, name: string, born?: string): OldRecord =>
  oldRecord(number, { ...identityOf(name, born), "date-of-death": "2020-01-01" });

async function openOffice(t: TestContext, data?: string, birthRules?: string) {
  const server = await startTestServer(t, { registers: ["births", "deaths"], ...(data && { data }) });
  const office = vitalOfficeAt(server, people);
  if (birthRules !== undefined) await office.admin.proposeRules("births", birthRules);
  if (data === undefined) await appointVitalOfficials(office, people);
  const listWaiting = async () => (await office.admin.applications("births", { state: "waiting" })).applications;
  return {
    ...office,
    server,
    listWaiting,
    /** Waits until exactly these proposals are pending, and returns the number of the first. */
    async awaitProposals(...expected: string[]): Promise<number> {
      const describe = ({ name, record }: { name: string; record: string }): string => `${name} ${record}`;
      const waiting = await eventually(
        listWaiting,
        (all) => all.map(describe).sort().join() === expected.toSorted().join(),
      );
      return waiting.find((application) => describe(application) === expected[0])?.application ?? 0;
    },
    async approveAsBoth(application: number): Promise<void> {
      for (const person of [officer, senior]) await office.approve("births", application, person);
    },
    isMarked: async (number: string) =>
      (await office.admin.record("births", number)).entries.some(({ kind }) => kind === "deceased"),
  };
}

for (const [step, rules] of [
  ["correct-mistake", undefined],
  ["unmark-deceased", readReleasedTemplate("births", "0.6.0.rules.json")],
] as const)
  test(`a revoked death takes back its own mark with ${step}, although the birth has a later one`, async (t) => {
    const office = await openOffice(t, undefined, rules);
    await office.admin.importRecords("births", { records: [oldRecord("B1", identityOf("Ana Diaz"))] });
    await office.registerDeath("D1", identityOf("Ana Diaz"));
    await office.approve("births", await office.awaitProposals("mark-deceased B1"), officer);
    const change = [{ verb: "add", kind: "deceased" } as const];
    await office.take({ about: ["births", "B1", "mark-deceased"], change }, clerk, officer);
    const [, laterMark] = (await office.admin.record("births", "B1")).entries;

    await office.take({ about: ["deaths", "D1", "revoke"] }, clerk, officer);
    const proposal = await office.awaitProposals(`${step} B1`);
    for (const person of rules ? [officer] : [officer, senior]) await office.approve("births", proposal, person);
    const { entries, links } = await office.admin.record("births", "B1");
    assert.deepEqual(entries, [laterMark]);
    if (rules !== undefined) return;

    assert.equal(links, undefined);
    assert.deepEqual(await office.admin.linkedFrom("deaths", "D1"), { linkedFrom: [] });
  });

test("new rules drop the step that removes a mark: its entry still counts, and two officials correct instead", async (t) => {
  const office = await openOffice(t, undefined, readReleasedTemplate("births", "0.6.0.rules.json"));
  const { admin, anybody, server } = office;
  await admin.importRecords("births", { records: [oldRecord("B1", identityOf("Ana Diaz"))] });
  async function markAndRevoke(death: string): Promise<void> {
    await office.registerDeath(death, identityOf("Ana Diaz"));
    await office.approve("births", await office.awaitProposals("mark-deceased B1"), officer);
    await office.take({ about: ["deaths", death, "revoke"] }, clerk, officer);
  }
  await markAndRevoke("D1");
  await office.approve("births", await office.awaitProposals("unmark-deceased B1"), officer);
  await markAndRevoke("D2");
  await office.awaitProposals("unmark-deceased B1");

  await admin.proposeRulesUpdate("births");
  for (const { id } of await anybody.proposals("births"))
    for (const { sign } of [officer, senior]) await anybody.approveRules("births", id, await sign(id));
  assert.doesNotMatch((await admin.rules("births")).text + (await admin.profile("births")).text, /unmark-deceased/);

  const correction = await office.awaitProposals("correct-mistake B1");
  await office.approve("births", correction, officer);
  assert.equal(await office.isMarked("B1"), true);
  await office.approve("births", correction, senior);
  assert.equal(await office.isMarked("B1"), false);
  assert.deepEqual(
    (await admin.record("births", "B1")).steps.slice(1).map(({ name }) => name),
    ["mark-deceased", "unmark-deceased", "mark-deceased", "correct-mistake"],
  );

  await server.close();
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});

test("a mark that was made for the second time gets one proposal to cancel it", async (t) => {
  const office = await openOffice(t);
  await office.admin.importRecords("births", { records: [oldRecord("B1", identityOf("Ana Diaz"))] });
  await office.registerDeath("D1", identityOf("Ana Diaz"));
  for (const name of ["Ana Ruiz", "Ana Lund"]) {
    await office.approve("births", await office.awaitProposals("mark-deceased B1"), officer);
    await office.take({ about: ["deaths", "D1", "correct"], set: { name } }, clerk, officer);
    await office.approveAsBoth(await office.awaitProposals("correct-mistake B1"));
    await office.take({ about: ["deaths", "D1", "correct"], set: { name: "Ana Diaz" } }, clerk, officer);
  }
});

test("deaths propose marks, which a registrar confirms or dismisses", async (t) => {
  let office = await openOffice(t);
  const names = {
    B1: "Ana Diaz",
    B2: "John Smith",
    B3: "John Smith",
    B4: "Zelda Quist",
    B5: "Cy Young",
    B6: "Di Ross",
  };
  const records = Object.entries(names).map(([number, name]) => oldRecord(number, identityOf(name)));
  await office.admin.importRecords("births", { records });

  await t.test("one match is proposed; another name or another day is none", async () => {
    await office.registerDeath("D8", identityOf("Nobody Known"));
    await office.registerDeath("D9", identityOf("Cy Young", "1950-04-02"));
    await office.registerDeath("D1", identityOf("DIAZ, Ana"));
    const proposal = await office.awaitProposals("mark-deceased B1");
    assert.equal(await office.isMarked("B1"), false);
    await office.approve("births", proposal, officer);
    assert.equal(await office.isMarked("B1"), true);
  });

  await t.test("of several matches each names the other, and confirming one withdraws the rest", async () => {
    await office.registerDeath("D2", identityOf("John Smith"));
    const proposal = await office.awaitProposals("mark-deceased B3", "mark-deceased B2");
    const { warnings } = await office.admin.application("births", proposal);
    assert.deepEqual(
      warnings?.flatMap((warning) => warning.records),
      ["B2"],
    );
    await office.approve("births", proposal, officer);
    await office.awaitProposals();
    assert.equal(await office.isMarked("B2"), false);
  });

  await t.test("an adopted person is found by the new name, and never by the sealed one", async () => {
    await office.adopt("B4", { name: "Eva Lund" });
    await office.registerDeath("D3", identityOf("Zelda Quist"));
    await office.registerDeath("D4", identityOf("Eva Lund"));
    const proposal = await office.awaitProposals("mark-deceased B4");
    await office.admin.refuse("births", proposal, "Somebody else");
  });

  await t.test("a restart loses no death, and repeats no dismissed proposal", async () => {
    await office.admin.importRecords("deaths", { records: [oldDeath("D5", "Cy Young")] });
    await office.server.close();
    office = await openOffice(t, office.server.data);
    await office.awaitProposals("mark-deceased B5");
  });

  await t.test("a revoked death withdraws its proposal, or proposes to remove the mark", async () => {
    for (const number of ["D5", "D1"]) await office.take({ about: ["deaths", number, "revoke"] }, clerk, officer);
    await office.approveAsBoth(await office.awaitProposals("correct-mistake B1"));
    assert.equal(await office.isMarked("B1"), false);
  });

  await t.test("a canceled revocation proposes the mark again, and a canceled mark stays away", async () => {
    async function cancelLast(register: string, number: string, ...approvers: Person[]): Promise<void> {
      const application = (await office.admin.record(register, number)).steps.at(-1)?.application ?? 0;
      const filed = await office.admin.correctMistake(register, number, { application, reason: "Wrong", cancel: true });
      for (const person of approvers) await office.approve(register, filed.application, person);
    }
    await cancelLast("deaths", "D1", clerk, officer);
    await office.approve("births", await office.awaitProposals("mark-deceased B1"), officer);
    await cancelLast("births", "B1", officer, senior);
    assert.equal(await office.isMarked("B1"), false); // the next cases fail if it is proposed again
  });

  await t.test("a birth that is imported after its death is proposed too", async () => {
    await office.admin.importRecords("births", { records: [oldRecord("B8", identityOf("Nobody Known"))] });
    await office.awaitProposals("mark-deceased B8");
  });

  await t.test("a death that is corrected to another person moves the mark, and so does undoing that", async () => {
    const twins = [oldRecord("T1", identityOf("John Miller")), oldRecord("T2", identityOf("Joan Miller"))];
    await office.admin.refuse("births", await office.awaitProposals("mark-deceased B8"), "Somebody else");
    await office.admin.importRecords("births", { records: twins });
    await office.registerDeath("D10", identityOf("John Miller"));
    await office.approve("births", await office.awaitProposals("mark-deceased T1"), officer);
    for (const [name, living, dead] of [
      ["Joan Miller", "T1", "T2"],
      ["John Miller", "T2", "T1"],
    ] as const) {
      await office.take({ about: ["deaths", "D10", "correct"], set: { name } }, officer);
      const [unmark, mark] = [`correct-mistake ${living}`, `mark-deceased ${dead}`];
      await office.approve("births", await office.awaitProposals(mark, unmark), officer);
      await office.approveAsBoth(await office.awaitProposals(unmark));
      assert.deepEqual([await office.isMarked(living), await office.isMarked(dead)], [false, true]);
    }
  });

  await t.test("a mark stays if only the birth's name is corrected", async () => {
    await office.take({ about: ["births", "T1", "correct"], set: { name: "Jack Miller" } }, clerk, officer);
    await office.take({ about: ["deaths", "D10", "correct"], set: { "place-of-death": "Kent" } }, officer);
    await office.registerDeath("D11", identityOf("Di Ross"));
    await office.awaitProposals("mark-deceased B6");
  });

  await office.server.close();
  assert.deepEqual(await findingsOf({ data: office.server.data }), []);
});

test("imported deaths come 25 at a time, and today's death does not wait behind them", async (t) => {
  const office = await openOffice(t);
  const days = Array.from({ length: 28 }, (_, index) => `1950-01-${String(index + 1).padStart(2, "0")}`);
  await office.admin.importRecords("births", {
    records: days.map((day) => oldRecord(day, identityOf("Ana Diaz", day))),
  });
  await office.admin.importRecords("deaths", { records: days.slice(1).map((day) => oldDeath(day, "Ana Diaz", day)) });
  await eventually(office.listWaiting, ({ length }) => length >= 25);
  await office.registerDeath("D1", identityOf("Ana Diaz", days[0]));
  const waiting = await eventually(office.listWaiting, (all) => all.some(({ record }) => record === days[0]));
  assert.equal(waiting.length, 26);
  for (const { application } of waiting.slice(0, 2)) await office.approve("births", application, officer);
  await eventually(office.listWaiting, ({ length }) => length === 25);
});
