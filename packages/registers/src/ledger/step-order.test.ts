// Steps on one record while the ledger is down, and a restart that sends them again.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { type Change, changeHash, encodeStep, orderHash } from "@attestry/core/register";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { startMailServer } from "../../../notary/test-kit/mail.ts";
import { startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { clientOf, createPerson, fillOffices, hashOf } from "../../test-kit/register.ts";
import { startOnLedger } from "../../test-kit/voting-ledger.ts";

test("of a sale and a freeze, the one that was complete first takes effect", async (t) => {
  const [data, smtp] = [temporaryFolder(t), await startMailServer(t)];
  smtp.configure(data, { alerts: true });
  const { server, options, node, votes } = await startOnLedger(t, data);
  const { administrator, anybody, officer, senior, judge, apply, approve, ownTitle } = await fillOffices(server);
  const [owner, buyer] = [createPerson(), createPerson()];
  const awaitRules = () =>
    eventually(
      () => anybody.proposals("land"),
      ({ length }) => length === 0,
    );
  async function appoint(office: string): Promise<void> {
    const { proposal } = await administrator.proposeOfficials("land", { [office]: [createPerson().party] });
    const id = proposal?.id ?? assert.fail();
    for (const { sign } of [officer, senior]) await anybody.approveRules("land", id, await sign(id));
  }
  await awaitRules();
  for (const record of ["1", "2"]) await ownTitle(record, owner);
  const move: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] }];
  const sell = (record: string) => apply({ record, name: "transfer", change: move }, owner, buyer);
  async function freeze(record: string) {
    const change: Change[] = [{ verb: "add", kind: "freeze" }];
    const order = { number: record, register: "land", records: [record], changes: [changeHash(change)], lifts: [] };
    const { hash: rules } = await anybody.rules("land");
    const about = {
      register: "land",
      rules,
      record,
      version: 0,
      instruments: ["1".repeat(64)],
      applicant: judge.party,
    };
    const steps = [{ step: encodeStep({ ...about, name: "freeze", change, at: { number: 0, time: 0 } }) }];
    const made = await anybody.order("land", { order, approvals: [await judge.sign(orderHash(order))], steps });
    return approve(made.applications[0] ?? assert.fail(), judge);
  }
  await clientOf(server, judge).followByMail("land", "judge@example.org");
  const confirmation = await smtp.mailTo("judge@example.org", /#confirm=/);
  await anybody.confirmMail(/#confirm=(\S+)/.exec(confirmation.body)?.[1] ?? assert.fail());
  const [lateSale, earlySale] = [await sell("1"), await sell("2")];

  node.isDown = true;
  await freeze("1");
  const heldSale = await approve(lateSale, officer);
  await approve(earlySale, officer);
  const lateFreeze = await freeze("2");
  await t.test("new officials do not change that order", async () => {
    await appoint("clerk");
    await awaitRules();
    assert.equal((await anybody.application("land", lateSale.application)).reason, "EARLIER");
  });
  votes.lastVersion = (await anybody.rules("land")).version;
  await appoint("officer");
  await t.test("a step that was sent lacks no approval once its officer is removed", async () => {
    assert.equal((await anybody.application("land", earlySale.application)).missing, undefined);
  });
  await server.close();
  node.isDown = false;
  const restarted = await startTestServer(t, { ...options, data });
  const client = createRegisterClient({ url: restarted.url });
  const awaitStep = (record: string) =>
    eventually(
      () => client.record("land", record),
      ({ version }) => version === 3,
    );

  await t.test("a sale that is approved after the freeze waits for it", async () => {
    const { holders, entries } = await awaitStep("1");
    assert.deepEqual([holders[0]?.party, entries.map(({ kind }) => kind)], [owner.party, ["freeze"]]);
    assert.equal(heldSale.reason, "EARLIER");
    assert.deepEqual((await clientOf(restarted, judge).readOrder("land", "1")).applications, []);
  });

  await t.test("the court learns that its freeze came too late", async () => {
    assert.equal((await awaitStep("2")).holders[0]?.party, buyer.party);
    await eventually(
      () => client.application("land", lateFreeze.application),
      ({ reapproval }) => reapproval !== undefined,
    );
    const { applications } = await clientOf(restarted, judge).readOrder("land", "2");
    assert.deepEqual(
      applications.map(({ application, state }) => [application, state]),
      [[lateFreeze.application, "waiting"]],
    );
    assert.match(lateFreeze.message, new RegExp(`Application ${earlySale.application} on the same record`));
    const mail = await eventually(
      async () => smtp.received.find(({ body }) => body.includes("Something has changed")),
      (found) => found !== undefined,
    );
    assert.match(mail?.body ?? "", new RegExp(`Application ${lateFreeze.application} on record 2`));
  });

  await t.test("the freeze is carried out once the judge approves it again", async () => {
    const renewed = await client.application("land", lateFreeze.application);
    await client.approve("land", renewed.application, await judge.sign(hashOf(renewed)));
    await eventually(
      () => client.record("land", "2"),
      ({ version }) => version === 4,
    );
    assert.deepEqual((await clientOf(restarted, judge).readOrder("land", "2")).applications, []);
  });
});

test("the court's own register leaves a freeze or release alone once it is sent", async (t) => {
  const { server, node } = await startOnLedger(t);
  const { administrator, anybody, judge, apply, approve, ownTitle } = await fillOffices(server);
  await eventually(
    () => anybody.proposals("land"),
    ({ length }) => length === 0,
  );
  await administrator.proposeOfficials("court-orders", { judge: [judge.party] });
  const decide = (record: string, name: string, ...change: Change[]) =>
    apply({ register: "court-orders", record, name, change }, judge);
  async function signPending(record: string): Promise<number> {
    const [pending] = (await anybody.record("land", record)).applications;
    const application = await anybody.application("land", pending?.application ?? assert.fail());
    return (await approve(application, judge)).application;
  }
  for (const record of ["1", "2"]) {
    await ownTitle(record, createPerson());
    await decide(
      record,
      "make",
      { verb: "open", holders: [] },
      { verb: "link", kind: "freeze", record: `land/${record}` },
    );
  }
  await signPending("2");
  await decide("2", "set-aside");
  node.isDown = true;
  const [freeze, release] = [await signPending("1"), await signPending("2")];

  for (const [record, name, number, expected] of [
    ["1", "set-aside", freeze, /land 1 will be frozen.*release/],
    ["2", "reinstate", release, /land 2 will be released.*amendment/],
    ["2", "set-aside", release, /land 2 is not free again yet.*ledger/],
  ] as const)
    await t.test(`${name} of order ${record}`, async () => {
      const { step } = await anybody.application("land", number);
      const { message } = await decide(record, name);
      const after = await anybody.application("land", number);
      assert.deepEqual([after.state, after.missing, after.step], ["waiting", undefined, step]);
      assert.match(message, expected);
    });
});
