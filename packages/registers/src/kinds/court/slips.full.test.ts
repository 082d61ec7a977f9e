// An order does not end by a slip, and a judge can undo what has ended it.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { type AttestryError, encodeBase64, encodeHex, sha256 } from "@attestry/core";
import type { MistakeCorrection } from "@attestry/core/client";
import { appoint, type Change } from "@attestry/core/register";
import { auditData } from "../../../../server/src/app/audit/audit-data.ts";
import { startTestServer } from "../../../../server/test-kit/notary.ts";
import { textOf } from "../../../test-kit/counter.ts";
import { countyAt, opening } from "../../../test-kit/county.ts";
import { caption, judgeAsOfficer, openCourt, register } from "../../../test-kit/court.ts";
import { createPerson, hashOf, type Person } from "../../../test-kit/register.ts";
import { readReleasedTemplate } from "../../../test-kit/released-template.ts";

const add = (kind: string): { change: Change[] } => ({ change: [{ verb: "add", kind }] });
const until = (day: string): { set: Record<string, string> } => ({ set: { "last-day": day } });

/** The court begins with the rules of a release, at 8 p.m. on March 1 in Los Angeles, when that day is over in UTC. */
async function startCourt(t: TestContext, version = "0.5.0") {
  const clock = { time: Date.parse("2026-03-02T04:00:00Z") };
  const server = await startTestServer(t, { timeZone: "America/Los_Angeles", clock: () => clock.time });
  const county = countyAt(server);
  const people = { judge: createPerson(), clerk: createPerson() };
  const officials = { judge: [people.judge.party], clerk: [people.clerk.party] };
  const released = readReleasedTemplate(register, `${version}.rules.json`);
  await county.admin.proposeRules(register, appoint(released, officials));
  return { server, clock, ...county, court: await openCourt(server, people) };
}

test("new rules drop the step that withdraws service: its entries still count, and two officials correct instead", async (t) => {
  const { server, admin, anybody, court } = await startCourt(t, "0.6.0");
  const fields = { ...caption, "served-on": "2024-05-06" };
  await admin.importRecords(register, { records: [{ number: "OLD", holders: [], fields }] });
  const paper = await court.take("OLD", "vary", until("2027-01-01"));
  const service = async () => (await judgeAsOfficer(server, paper)).behindSteps?.[0]?.order;
  const listSteps = async () => (await admin.record(register, "OLD")).steps.map(({ application }) => application);
  const serve = (day: string) =>
    court.take("OLD", "serve", { ...add("service"), set: { "served-on": day } }, court.clerk);

  async function correct(correction: Omit<MistakeCorrection, "reason">): Promise<void> {
    const filed = await admin.correctMistake(register, "OLD", { ...correction, reason: "Entered by mistake." });
    const approve = async ({ sign }: Person) =>
      (await anybody.approve(register, filed.application, await sign(hashOf(filed)))).state;
    assert.deepEqual([await approve(court.judge), await approve(court.clerk)], ["waiting", "registered"]);
  }

  await court.take("OLD", "correct-slip", { set: { judge: "Hon. Wrong Name" } });
  await court.take("OLD", "correct-slip", { set: { "served-on": "2024-05-07" } });
  await serve("2026-03-01");
  const change: Change[] = (await admin.record(register, "OLD")).entries.map(({ id }) => ({ verb: "end", entry: id }));
  await assert.rejects(court.take("OLD", "withdraw-service", { change }), /Remove the date of service/);
  await court.take("OLD", "withdraw-service", { change, set: { "served-on": "2024-05-07" } });
  assert.partialDeepStrictEqual(await service(), { servedOn: "2024-05-07" });
  await serve("2026-02-27");
  await court.take("OLD", "withdraw-service", { set: { "served-on": "—" } });
  assert.partialDeepStrictEqual(await service(), { service: "none" });

  await admin.proposeRulesUpdate(register);
  for (const { id } of await anybody.proposals(register))
    for (const { sign } of [court.judge, court.clerk]) await anybody.approveRules(register, id, await sign(id));
  assert.doesNotMatch((await admin.rules(register)).text + (await admin.profile(register)).text, /withdraw-service/);
  assert.equal(await anybody.rulesUpdate(register), undefined);
  assert.partialDeepStrictEqual(await service(), { service: "none" });

  const [, , wrongName = 0, ...laterSteps] = await listSteps();
  const withdrawal = laterSteps.at(-1) ?? 0;
  assert.equal((await admin.application(register, withdrawal)).state, "registered");
  await correct({ application: wrongName, cancel: true }); // replays both withdrawals
  await correct({ application: withdrawal, fields: { "served-on": "2024-05-07" } });
  assert.partialDeepStrictEqual(await service(), { servedOn: "2024-05-07" });

  await serve("2026-02-28");
  assert.partialDeepStrictEqual(await service(), { servedOn: "2026-02-28" });
  await correct({ application: (await listSteps()).at(-1) ?? 0, cancel: true });
  assert.partialDeepStrictEqual(await service(), { servedOn: "2024-05-07" });

  await server.close();
  assert.deepEqual(await Array.fromAsync(auditData({ data: server.data })), []);
});

test("a saved profile loses the words of a step that the rules drop, so that it can be saved again", async (t) => {
  const { admin, anybody, court } = await startCourt(t, "0.7.0");
  async function approveProposals(): Promise<void> {
    for (const { id } of await anybody.proposals(register))
      for (const { sign } of [court.judge, court.clerk]) await anybody.approveRules(register, id, await sign(id));
  }
  await court.enter("CV-1");
  if ((await anybody.rulesUpdate(register)) !== undefined) await admin.proposeRulesUpdate(register);
  await approveProposals();

  const rules = JSON.parse((await admin.rules(register)).text);
  const profile = JSON.parse((await admin.profile(register)).text);
  const withOwnStep = (file: { steps: object }, own: object) =>
    JSON.stringify({ ...file, approvals: undefined, steps: { ...file.steps, own } });
  await admin.proposeRules(register, withOwnStep(rules, { from: ["in force"], needs: ["judge"], change: [] }));
  await approveProposals();
  await admin.proposeProfile(register, withOwnStep(profile, { label: { en: "Our own step" } }));
  assert.match((await admin.profile(register)).text, /Our own step/);

  await admin.proposeRules(register, JSON.stringify({ ...rules, approvals: undefined }));
  await approveProposals();
  const { text } = await admin.profile(register);
  assert.doesNotMatch(text, /Our own step/);
  await admin.proposeProfile(register, text);
});

test("service is not dated before its order, also under the rules of 0.5.0", async (t) => {
  const { admin, anybody, court } = await startCourt(t);
  const serve = (number: string, day: string) =>
    court.take(number, "serve", { ...add("service"), set: { "served-on": day } }, court.clerk);

  await court.enter("OLD", { "entered-on": "2025-06-10" });
  await assert.rejects(serve("OLD", "2025-06-09"), /date of service is before the date of the order/);
  await serve("OLD", "2025-06-10");
  await assert.rejects(court.enter("NEW", { "entered-on": "2026-03-01", "served-on": "2025-03-01" }), /is before/);

  await court.enter("UNDATED");
  const { code, data } = (await serve("UNDATED", "2025-03-01").catch((error: unknown) => error)) as AttestryError;
  assert.equal(code, "POLICY_QUESTION");
  const number = Number(data["application"]);
  const approval = await court.clerk.sign(hashOf(await admin.application(register, number)));
  assert.equal((await anybody.approve(register, number, approval, "The order is from 2025.")).state, "registered");
});

test("slips in a court's register", async (t) => {
  const { server, clock, admin, anybody, apply, court } = await startCourt(t);
  const { judge, clerk } = court;
  const standingOf = async (paper: Uint8Array) => (await judgeAsOfficer(server, paper)).standing;
  const endAll = async (number: string, kind: string): Promise<Change[]> =>
    (await admin.record(register, number)).entries.flatMap(({ id, kind: other }) =>
      other === kind ? { verb: "end", entry: id } : [],
    );

  await t.test("under the rules of 0.5.0, an order is neither closed early nor extended backward", async () => {
    const original = await court.enter("PO-1", { "last-day": "2026-03-01" });
    await assert.rejects(court.take("PO-1", "expire", {}, clerk), /last day has not passed/);
    await assert.rejects(court.take("PO-1", "satisfy", {}, clerk), /cannot be satisfied/);
    await assert.rejects(court.take("PO-1", "extend", until("2026-02-28")), /would shorten/);
    assert.equal((await standingOf(original)).state, "in_force");
    clock.time += 4 * 3_600_000;
    await court.take("PO-1", "expire", {}, clerk);
  });

  await t.test("an order that was entered as permanent is not shortened by an extension", async () => {
    await court.enter("PO-0");
    await assert.rejects(court.take("PO-0", "extend", until("2026-03-03")), /would shorten/);
  });

  await t.test("the register gets the new steps once its officers approve, and is told only of those", async () => {
    await assert.rejects(court.take("PO-1", "reinstate", until("2027-01-01")));
    const { changes = [] } = (await anybody.rulesUpdate(register)) ?? {};
    assert.deepEqual(
      changes.map(({ en }) => /reinstate|correct|service/.exec(en)?.[0]),
      ["reinstate", "correct", "service"],
    );
    await admin.proposeRulesUpdate(register);
    for (const { id } of await anybody.proposals(register))
      for (const { sign } of [judge, clerk]) await anybody.approveRules(register, id, await sign(id));
    await assert.rejects(court.take("PO-1", "reinstate"), /last day has passed/);
    await assert.rejects(court.take("PO-1", "reinstate", until("2027-01-01"), clerk));
    await court.take("PO-1", "reinstate", until("2027-01-01"));
    assert.partialDeepStrictEqual(await standingOf(await court.issueCopy("PO-1")), {
      state: "in_force",
      order: { lastDay: "2027-01-01", reinstatedOn: "2026-03-02", extendedOn: "2026-03-02" },
    });
  });

  await t.test("a permanent order is in force on each of its papers", async () => {
    await court.take("PO-1", "extend", until("—"));
    const [copy, extract] = [await court.issueCopy("PO-1"), (await admin.extract(register, "PO-1")).pdf];
    assert.doesNotMatch(textOf(copy) + textOf(extract), /(?<!Close as )expired/i);
    for (const paper of [copy, extract]) {
      const judged = await judgeAsOfficer(server, paper);
      assert.equal(judged.standing.state, "in_force");
      assert.doesNotMatch(JSON.stringify(judged.report?.checks), /expired|—/);
      const headers = { "content-type": "application/json", authorization: `Bearer ${server.token}` };
      const body = JSON.stringify({ pdf: encodeBase64(paper) });
      const answer = await server.fetch("/v1/verify/pdf", { method: "POST", headers, body });
      assert.partialDeepStrictEqual(await answer.json(), { standing: { state: "in_force" } });
    }
  });

  await t.test("every paper of a reinstated order is in force again, also of a stayed and sealed one", async () => {
    const original = await court.enter("PO-2");
    await court.take("PO-2", "stay", add("stay"));
    const vacating = await court.take("PO-2", "set-aside");
    const vacatingCopy = await admin.orderCopy(register, "PO-2", "en", encodeHex(sha256(vacating)));
    const papers = [original, vacating, vacatingCopy];
    for (const paper of papers) assert.partialDeepStrictEqual(await standingOf(paper), { reason: "vacated" });
    await court.take("PO-2", "seal-record", add("seal"));
    papers.push(await court.take("PO-2", "reinstate", { change: await endAll("PO-2", "stay") }));
    const order = { service: "none", reinstatedOn: "2026-03-02" };
    for (const paper of papers) assert.deepEqual(await standingOf(paper), { state: "in_force", order });
    await assert.rejects(anybody.record(register, "PO-2"), { code: "NOT_FOUND" });
    assert.match(textOf(await court.issueCopy("PO-2")), /enter PO-2/, "the default copy is still the order's");

    await court.take("PO-2", "set-aside");
    assert.deepEqual(await standingOf(original).then((one) => "order" in one && one.order), {
      service: "none",
      endedOn: "2026-03-02",
    });
    await court.take("PO-2", "expunge", add("expungement"), judge, clerk);
    await assert.rejects(court.take("PO-2", "reinstate"));
    assert.equal((await admin.record(register, "PO-2")).state, "ended");
  });

  await t.test("an imported order is reinstated", async () => {
    const fields = { ...caption, "served-on": "2024-05-06" };
    await admin.importRecords(register, { records: [{ number: "OLD", state: "vacated", holders: [], fields }] });
    const extract = (await admin.extract(register, "OLD")).pdf;
    assert.partialDeepStrictEqual(await standingOf(extract), { reason: "vacated" });
    const paper = await court.take("OLD", "reinstate");
    assert.partialDeepStrictEqual(await standingOf(extract), { reason: "replaced" });
    await court.take("OLD", "vary", until("2027-01-01"));
    await court.take("OLD", "serve", { ...add("service"), set: { "served-on": "2026-03-01" } }, clerk);
    const service = async () => standingOf(paper).then((one) => "order" in one && one.order);
    assert.partialDeepStrictEqual(await service(), { service: "served_before_change", servedOn: "2026-03-01" });
  });

  await t.test("a title stays frozen if its release still waits, and is frozen again only if it is named", async () => {
    const landJudge = createPerson();
    await admin.proposeOfficials("land", { court: [landJudge.party] });
    await admin.importRecords("land", { records: [{ number: "1", holders: [{ name: "Ida", share: [1, 1] }] }] });
    const freeze = { verb: "link", kind: "freeze", record: "land/1" } as const;
    const listWaiting = async () => (await admin.applications("land", { state: "waiting" })).applications;
    async function approveInLand({ sign }: Person): Promise<void> {
      const [{ application } = assert.fail(), ...others] = await listWaiting();
      assert.deepEqual(others, []);
      await anybody.approve("land", application, await sign(hashOf(await admin.application("land", application))));
    }
    const countFreezes = async () => (await anybody.record("land", "1")).entries.length;
    await court.take("CV-1", "enter", { change: [opening, freeze], set: caption });
    await approveInLand(landJudge);
    await court.take("CV-1", "set-aside");
    assert.match((await apply({ about: [register, "CV-1", "reinstate"] }, judge)).message, /land 1 stays frozen/);
    assert.deepEqual(await listWaiting(), []);
    assert.equal(await countFreezes(), 1);

    await court.take("CV-1", "set-aside");
    await approveInLand(landJudge);
    assert.match((await apply({ about: [register, "CV-1", "reinstate"] }, judge)).message, /land 1 is not frozen/);
    assert.equal(await countFreezes(), 0);

    await court.take("CV-1", "set-aside");
    await court.take("CV-1", "reinstate", { change: [freeze] });
    await approveInLand(landJudge);
    assert.equal(await countFreezes(), 1);
  });
});
