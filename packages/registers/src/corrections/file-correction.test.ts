// Examples of corrections. Each is filed by a registrar and approved by two officials.

import assert from "node:assert/strict";
import { test } from "node:test";
import { sha256, verify } from "@attestry/core";
import type { MistakeCorrection } from "@attestry/core/client";
import type { Change } from "@attestry/core/register";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import { startTestServer, trustIn } from "../../../server/test-kit/notary.ts";
import { countyAt, createPeople, populate } from "../../test-kit/county.ts";
import { hashOf, type Person } from "../../test-kit/register.ts";

test("corrections", async (t) => {
  const server = await startTestServer(t);
  const [county, people] = [countyAt(server), createPeople()];
  const { admin, anybody, apply } = county;
  const { owner, buyer, lender, stranger, officer, senior, clerk, judge } = people;
  await populate(county, people);

  async function correct(
    register: string,
    number: string,
    correction: Omit<MistakeCorrection, "reason">,
    ...signers: Person[]
  ) {
    let state = await admin.correctMistake(register, number, { reason: "Entered by mistake.", ...correction });
    for (const { sign } of signers)
      state = await anybody.approve(register, state.application, await sign(hashOf(state)));
    return admin.application(register, state.application);
  }
  const firstEntryOf = async (register: string, number: string) =>
    (await admin.record(register, number)).steps[0]?.application ?? 0;

  await t.test("a joint owner's name is respelled without that owner's key", async () => {
    const holders = ["Ana Vraga", "Bo Varga"].map((name) => ({ name, share: [1, 2] as const, joint: 1 }));
    await admin.importRecords("land", { records: [{ number: "2", holders }] });
    const party = (await admin.record("land", "2")).holders[0]?.party ?? "";
    const names = { [party]: "Ana Varga" };
    const correction = { application: await firstEntryOf("land", "2"), names, documents: ["e".repeat(64)] };
    const done = await correct("land", "2", correction, officer, senior, people.conveyancer);
    assert.equal(done.state, "registered", done.message);

    const { holders: after, fields } = await admin.record("land", "2");
    assert.deepEqual([after.map(({ name }) => name), fields], [["Ana Varga", "Bo Varga"], []]);
    const { pdf, proof } = await admin.extract("land", "2");
    assert.equal((await verify({ proof, digest: sha256(pdf), trust: trustIn(server.notary) })).verdict, "verified");
  });

  await t.test("a mortgage that was discharged by mistake gets its rank back, if those who lose consent", async () => {
    const charge = (to: Person): Change[] => [
      { verb: "add", kind: "mortgage", party: to.party, amount: 5, currency: "USD" },
    ];
    const first = await apply({ about: ["land", "1", "charge"], change: charge(lender) }, owner, officer);
    await apply({ about: ["land", "1", "charge"], change: charge(stranger) }, owner, officer);
    const end: Change[] = [{ verb: "end", entry: `${first.application}.0` }];
    const { application } = await apply({ about: ["land", "1", "discharge"], change: end }, lender, officer);

    const waiting = await correct("land", "1", { application, cancel: true }, officer, senior);
    assert.deepEqual(new Set(waiting.missing?.map(({ party }) => party)), new Set([owner.party, stranger.party]));
    for (const { sign } of [owner, stranger])
      await anybody.approve("land", waiting.application, await sign(hashOf(waiting)));

    const { entries, steps } = await admin.record("land", "1");
    const ranked = entries.toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0));
    assert.deepEqual(
      ranked.map(({ party }) => party),
      [lender.party, stranger.party],
    );
    assert.equal(steps.find((step) => step.application === application)?.canceledBy, waiting.application);
  });

  await t.test("a sale is not canceled while a later entry relies on it", async () => {
    const move = (from: Person, to: Person): Change[] => [
      { verb: "move", from: { party: from.party }, to: { party: to.party }, share: [1, 1] },
    ];
    const { application } = await apply(
      { about: ["land", "1", "transfer"], change: move(owner, buyer) },
      owner,
      buyer,
      officer,
    );
    await apply({ about: ["land", "1", "transfer"], change: move(buyer, stranger) }, buyer, stranger, officer);
    await assert.rejects(correct("land", "1", { application, cancel: true }), { message: /A later entry depends/ });
  });

  await t.test(
    "a birth that a court closed by mistake, without hiding the link, is reopened with a judge's approval",
    async () => {
      const change: Change[] = [{ verb: "close" }, { verb: "link", kind: "replaced", record: "B1" }];
      const { application } = await apply({ about: ["births", "B2", "replace"], change }, judge, officer, senior);
      const waiting = await correct("births", "B2", { application, cancel: true }, officer, senior);
      assert.deepEqual(waiting.missing, [{ as: "order" }]);

      await anybody.approve("births", waiting.application, await judge.sign(hashOf(waiting)));
      const { state, links } = await admin.record("births", "B2");
      assert.deepEqual([state, links], ["registered", undefined]);
    },
  );

  await t.test("a birth that was recorded in error is restored only by canceling its cancellation", async () => {
    const application = await firstEntryOf("births", "B2");
    const canceled = await correct("births", "B2", { application, cancel: true }, officer, senior);
    assert.equal(canceled.state, "registered", canceled.message);

    const reinstating = apply({ about: ["births", "B2", "reinstate"] }, senior);
    assert.match((await reinstating).message, /recorded in error/);
    await correct("births", "B2", { application: canceled.application, cancel: true }, officer, senior);
    assert.equal((await admin.record("births", "B2")).state, "registered");
  });

  await t.test("a judge alone cannot correct an order", async () => {
    await admin.importRecords("court-orders", {
      records: [{ number: "7", holders: [], fields: { respondent: "Vraga" } }],
    });
    const application = await firstEntryOf("court-orders", "7");
    const waiting = await correct("court-orders", "7", { application, fields: { respondent: "Varga" } }, judge);
    assert.equal(waiting.reason, "SECOND_OFFICIAL");
    assert.equal(
      (await anybody.approve("court-orders", waiting.application, await clerk.sign(hashOf(waiting)))).state,
      "registered",
    );
  });

  await t.test("nobody can write a correction's change themselves", async () => {
    await assert.rejects(apply({ about: ["land", "2", "correct-mistake"] }, officer), { code: "MALFORMED_STEP" });
  });

  await t.test("the audit finds nothing", async () => {
    await server.close();
    assert.deepEqual(await Array.fromAsync(auditData({ data: server.data })), []);
  });
});
