// Mistakes that are found after other entries, and what a correction must leave hidden.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createRegisterClient, createRegisterDataClient } from "@attestry/core/client";
import type { Change } from "@attestry/core/register";
import { type Action, type ChangePart, openCorrectionOffice, people } from "../../test-kit/correction-office.ts";
import { noPdfText, textOf } from "../../test-kit/counter.ts";
import * as example from "../../test-kit/mistakes.ts";
import { clientOf, passOf, tokenWith } from "../../test-kit/register.ts";
import { daysAgo, vitalOfficeAt } from "../../test-kit/vital.ts";

const { add, keyedTitle, keylessTitle, mortgage, sale } = example;
const { buyer, stranger, mother, neighbour, officer, senior } = people;

function advanceClock(t: TestContext, seconds: number): void {
  const { now } = Date;
  t.mock.method(Date, "now", () => now() + seconds * 1000);
}

test("a mistake with later entries", async (t) => {
  const office = await openCorrectionOffice(t, ["land", "licenses"]);
  const easement: Action = { step: "charge", change: [add("easement", stranger)] };
  const rename = (name: string): Action => ({ step: "correct", set: { name } });

  async function checkAgainstTwin(register: string, before: Action[], mistake: Action, later: Action[]): Promise<void> {
    const record = await office.open(register, ...before);
    const application = await record.take(mistake);
    for (const action of later) await record.take(action);

    await record.cancel(application);
    assert.deepEqual(await record.describe(), await (await office.open(register, ...before, ...later)).describe());
  }

  await t.test("the later entries stay", async () => {
    await checkAgainstTwin("land", [keyedTitle], mortgage, [easement, sale]);
    await checkAgainstTwin("licenses", [example.license], rename("Wrong"), [rename("Right")]);
  });

  await t.test("a later entry that is impossible without the mistake is canceled first", async () => {
    const record = await office.open("land", keyedTitle);
    const before = await record.describe();
    const [charge, discharge] = [await record.take(mortgage), await record.take(example.discharge)];
    await assert.rejects(record.cancel(charge), /A later entry depends on this one: "discharge"/);

    await record.cancel(discharge);
    await record.cancel(charge);
    assert.deepEqual(await record.describe(), before);
  });

  await t.test("two mistakes are canceled, the older one first", async () => {
    const record = await office.open("licenses", example.license);
    const before = await record.describe();
    for (const application of [await record.take(rename("First")), await record.take(rename("Second"))])
      await record.cancel(application);

    assert.deepEqual(await record.describe(), before);
  });

  await t.test("a mortgage that got its rank back is discharged, and an older mistake is canceled", async () => {
    const record = await office.open("land", keyedTitle, mortgage);
    const application = await record.take(easement);
    await record.cancel(await record.take(example.discharge));
    await record.take(example.discharge);

    await record.cancel(application);
    assert.deepEqual((await record.read()).entries, []);
  });

  await t.test("a reservation that a sale has used does not come back", async () => {
    const reservation = { step: "reserve", by: buyer, change: [add("reservation", buyer)] };
    await checkAgainstTwin("land", [keyedTitle, reservation, sale], mortgage, []);
  });

  await t.test("a mortgage's amount is corrected twice, and keeps its rank", async () => {
    const second: Action = { step: "charge", change: [add("mortgage", stranger)] };
    const record = await office.open("land", keyedTitle);
    const application = await record.take(mortgage);
    await record.take(second);
    const first = await record.correct({ application, entries: { [`${application}.0`]: { amount: 60 } } });
    await record.correct({ application, entries: { [`${first}.1`]: { amount: 70 } } });

    const right = { ...mortgage, change: [{ ...add("mortgage", people.lender), amount: 70 } as Change] };
    assert.deepEqual(await record.describe(), await (await office.open("land", keyedTitle, right, second)).describe());
  });

  await t.test("a corrected first mortgage has priority 1 on the extract", { skip: noPdfText }, async () => {
    const record = await office.open("land", keyedTitle);
    const application = await record.take(mortgage);
    const second = await record.take({ step: "charge", change: [add("mortgage", stranger)] });
    const correction = await record.correct({ application, entries: { [`${application}.0`]: { amount: 60 } } });

    const { pdf } = await office.admin.extract("land", record.number);
    const lines = `Mortgage ${correction}\\.1\\b.*priority 1\\b.*Mortgage ${second}\\.0\\b.*priority 2\\b`;
    assert.match(textOf(pdf), new RegExp(lines, "s"));
  });

  await t.test("a respelled owner keeps the right name when a sale is canceled", async () => {
    const record = await office.open("land");
    const application = await record.take(keylessTitle);
    await record.correct({ application, names: { [(await record.read()).holders[0]?.party ?? ""]: "Bo Vargas" } });
    await record.cancel(await record.take({ step: "dealing-on-paper", change: [example.moveTo("Ed Lund")] }));

    assert.equal((await record.read()).holders[0]?.name, "Bo Vargas");
  });

  await t.test("a lease that has expired since does not come back", async (t) => {
    const until = Math.floor(Date.now() / 1000) + 60;
    const lease = { step: "charge", change: [{ ...add("lease", stranger), until } as Change] };
    const record = await office.open("land", keyedTitle, lease);
    const application = await record.take(mortgage);
    advanceClock(t, 90);

    await record.cancel(application);
    assert.deepEqual((await record.read()).entries, []);
  });

  await office.audit();
});

test("what is sealed or erased", async (t) => {
  const office = await openCorrectionOffice(t, ["land", "births", "court-orders"]);
  const { admin, anybody, server } = office;
  const erasure = { order: "2".repeat(64), reason: "Court order" };

  await t.test("an erased value does not come back with a cancellation", async (t) => {
    const record = await office.open("land", keylessTitle);
    const change = [example.moveTo("Ed Lund")];
    const application = await record.take({ step: "dealing-on-paper", change, set: { place: "Elm Street 1" } });
    const pending = await record.file({ application, cancel: true });
    await createRegisterDataClient({ url: server.url, token: server.token }).erase("land", record.number, {
      ...erasure,
      fields: ["place"],
      holders: ["Bo Varga"],
    });
    assert.equal((await office.approve("land", pending, officer, senior)).reason, "IMPOSSIBLE");
    await admin.refuse("land", pending.application, "It must be filed again.");

    advanceClock(t, 2);
    const cancellation = await record.cancel(application);
    const applications = [pending.application, cancellation].map((number) => admin.application("land", number));
    const shown = [await record.read(), ...(await Promise.all(applications))];
    assert.doesNotMatch(JSON.stringify(shown), /Mill Lane|Varga/);
  });

  await t.test("nothing before an adoption is corrected, and its decree is not replaced in the open", async () => {
    const record = await office.open("births");
    const birth = await record.take(example.birth);
    const adoption = await record.take(example.adoption);
    await assert.rejects(record.file({ application: birth, cancel: true }), /sealed original/);
    await assert.rejects(record.file({ application: birth, fields: { name: "Guess" } }), /sealed original/);
    await assert.rejects(record.file({ application: adoption, documents: ["3".repeat(64)] }), /sealed/);

    const correction = await record.correct({ application: adoption, fields: { name: "Respelled" } });
    const cancellation = await record.cancel(correction);
    const shown = [
      await record.read(),
      await clientOf(server, neighbour).record("births", record.number),
      ...(await Promise.all([correction, cancellation].map((number) => admin.application("births", number)))),
    ];
    assert.doesNotMatch(JSON.stringify(shown), new RegExp(`Child R|Mother R|${mother.party}`));
  });

  await t.test(
    "only a court reopens a birth that was replaced by mistake, and the successor stays secret",
    { skip: noPdfText },
    async () => {
      const record = await office.open("births", example.birth);
      const hiddenLink: ChangePart = (_, draft) => draft.addLink("replaced", "SECRET-7", true);
      const application = await record.take({ step: "replace", change: [{ verb: "close" }, hiddenLink] });

      const cancellation = { application, cancel: true, reason: "The order concerns another birth." };
      await assert.rejects(record.cancel(application), { code: "NOT_FOUND" });

      const atCourt = createRegisterClient({
        url: server.url,
        token: await tokenWith(server, "registrar"),
        pass: () => passOf(server, people.judge),
      });
      const refused = await atCourt.correctMistake("births", record.number, cancellation);
      await admin.refuse("births", refused.application, "The order is right.");
      await assert.rejects(admin.application("births", refused.application), { code: "NOT_FOUND" });
      assert.equal((await atCourt.application("births", refused.application)).state, "refused");

      const filed = await atCourt.correctMistake("births", record.number, cancellation);
      const waiting = await office.approve("births", filed, people.officer, people.senior);
      assert.deepEqual(waiting.missing, [{ as: "order" }]);
      await assert.rejects(record.read(), { code: "NOT_FOUND" });
      await office.approve("births", filed, people.judge);

      const twin = await office.open("births", example.birth);
      assert.deepEqual(await record.describe(), await twin.describe());
      await assert.rejects(admin.application("births", application), { code: "NOT_FOUND" });
      const { pdf, proof } = await admin.extract("births", record.number);
      const shown = [await record.read(), textOf(pdf), Buffer.from(proof).toString("latin1")];
      assert.doesNotMatch(JSON.stringify(shown), /SECRET-7/);
      assert.deepEqual(await admin.search("births", "SECRET-7"), []);
      await record.take({ step: "certify", by: people.mother });

      // After a second replacement, the mistaken successor keeps its own filing date.
      const vital = vitalOfficeAt(server, people);
      await vital.registerBirth("SECRET-7", { name: "Ida Lund", "date-of-birth": daysAgo(9) });
      const rightLink: ChangePart = (_, draft) => draft.addLink("replaced", twin.number, true);
      await record.take({ step: "replace", change: [{ verb: "close" }, rightLink] });
      assert.match(textOf(await vital.certify("SECRET-7")), /Registered on/);
    },
  );

  await t.test("a sealed order stays hidden when its entries are corrected or canceled", async () => {
    const record = await office.open("court-orders");
    const entry = await record.take(example.order);
    const variation = await record.take({ step: "vary", set: { confidential: "existence" } });
    await record.cancel(variation);
    await assert.rejects(anybody.record("court-orders", record.number), { code: "NOT_FOUND" });
    await assert.rejects(record.file({ application: entry, fields: { confidential: "no" } }), /confidential/);

    await record.take(example.sealing);
    await record.cancel(entry);
    assert.deepEqual(
      (await record.read()).entries.map(({ kind }) => kind),
      ["seal"],
    );
    await assert.rejects(anybody.record("court-orders", record.number), { code: "NOT_FOUND" });
  });

  await office.audit();
});
