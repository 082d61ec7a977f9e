// Objections, refusals and withdrawals from people's phones, without an account; and court orders.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { type Change, changeHash, encodeStep, orderHash, parseRules } from "@attestry/core/register";
import { answer, clientOf, createPerson, hashOf, phone, startRegister } from "../../test-kit/register.ts";

const transfer = (from: string, to: string, share: readonly [number, number] = [1, 1]): Change[] => [
  { verb: "move", from: { party: from }, to: { party: to }, share },
];

test("a sale is approved by passkeys on the notary's own page, and by none from elsewhere", async (t) => {
  const { server, anybody, officer, apply, approve, ownTitle } = await startRegister(t);
  const page = parseRules((await anybody.rules("land")).text).page ?? "";
  assert.equal(page, `http://localhost:${new URL(server.url).port}`);
  const [owner, buyer] = [phone(page), phone(page)];
  await ownTitle("4711", owner);
  const sale = await apply({ record: "4711", name: "transfer", change: transfer(owner.party, buyer.party) }, owner);
  assert.deepEqual([sale.state, sale.missing?.map(({ as }) => as)], ["waiting", ["taker", "officer"]]);
  await assert.rejects(approve(sale, phone("https://titles.evil.example")), { code: "VERIFY_SIGNATURE" });
  assert.equal((await approve(sale, buyer, officer)).state, "registered");
  assert.equal((await anybody.record("land", "4711")).holders[0]?.party, buyer.party);
});

test("a required approver may refuse, the applicant may withdraw, and a stranger can do neither", async (t) => {
  const { anybody, apply, approve, officer, ownTitle } = await startRegister(t);
  const [owner, buyer, stranger] = [createPerson(), createPerson(), createPerson()];
  await ownTitle("1", owner);
  const sell = () => apply({ record: "1", name: "transfer", change: transfer(owner.party, buyer.party) }, owner);
  const first = await sell();
  const say = (who: typeof owner, kind: "objection" | "refusal" | "withdrawal", reason: string) =>
    answer(who, kind, hashOf(first), reason);
  const forbidden = { code: "POLICY_FORBIDDEN" };
  const no = await say(stranger, "refusal", "no");
  await assert.rejects(anybody.refuse("land", first.application, no.reason, no.approval), forbidden);
  await assert.rejects(anybody.withdraw("land", first.application, await say(stranger, "withdrawal", "no")), forbidden);
  await assert.rejects(anybody.object("land", first.application, await say(stranger, "objection", "no")), forbidden);
  const swapped = await say(buyer, "objection", "the price is wrong");
  await assert.rejects(anybody.refuse("land", first.application, swapped.reason, swapped.approval), {
    code: "VERIFY_SIGNATURE",
  });
  await assert.rejects(anybody.approve("land", first.application, swapped.approval), { code: "VERIFY_SIGNATURE" });
  const { reason, approval } = await say(buyer, "refusal", "the price is wrong");
  const refused = await anybody.refuse("land", first.application, reason, approval);
  assert.deepEqual([refused.state, refused.message], ["refused", "the price is wrong"]);
  await assert.rejects(approve(first, officer), { code: "CONFLICT_EXISTS" });

  const second = await sell();
  const taken = await answer(owner, "withdrawal", hashOf(second), "we agreed on something else");
  const withdrawn = await anybody.withdraw("land", second.application, taken);
  assert.match(withdrawn.message, /withdrawn it: we agreed on something else/);
});

test("an application waits while somebody concerned objects, until they or a registrar settle it", async (t) => {
  const { server, anybody, registrar, apply, approve, officer, ownTitle } = await startRegister(t);
  const [owner, buyer] = [createPerson(), createPerson()];
  await ownTitle("1", owner);
  const sale = await apply({ record: "1", name: "transfer", change: transfer(owner.party, buyer.party) }, owner, buyer);
  const object = async () =>
    anybody.object("land", sale.application, await answer(owner, "objection", hashOf(sale), "I did not get the money"));
  assert.deepEqual([(await object()).reason], ["OBJECTION"]);
  assert.equal((await approve(sale, officer)).state, "waiting");
  const [shown] = (await clientOf(server, buyer).record("land", "1")).applications;
  assert.deepEqual(
    shown?.objections?.map(({ party, reason }) => [party, reason]),
    [[owner.party, "I did not get the money"]],
  );
  await assert.rejects(anybody.setAside("land", sale.application, owner.party, "paid"), {
    code: "POLICY_UNAUTHORISED",
  });
  await assert.rejects(registrar.setAside("land", sale.application, buyer.party, "paid"), { code: "NOT_FOUND" });
  assert.equal((await registrar.setAside("land", sale.application, owner.party, "paid")).state, "registered");
});

test("a court order freezes a title at once, transfers it without its owner's approval, and has no effect once it has ended", async (t) => {
  const { server, anybody, judge, officer, apply, approve, ownTitle } = await startRegister(t);
  const [owner, creditor, stranger] = [createPerson(), createPerson(), createPerson()];
  await ownTitle("1", owner);
  await ownTitle("2", owner);
  const order = async (who: typeof judge, number: string, record: string, name: string, change: readonly Change[]) => {
    const about = { number, register: "land", records: [record], changes: [changeHash(change)], lifts: [] };
    const step = {
      register: "land",
      rules: "0".repeat(64),
      record,
      version: 0,
      name,
      change,
      instruments: ["2".repeat(64)],
    };
    const steps = [{ step: encodeStep({ ...step, applicant: who.party, at: { number: 0, time: 0 } }) }];
    return { order: about, approvals: [await who.sign(orderHash(about))], steps };
  };
  const freeze: Change[] = [{ verb: "add", kind: "freeze" }];
  await assert.rejects(anybody.order("land", await order(stranger, "17", "1", "freeze", freeze)), {
    code: "POLICY_FORBIDDEN",
  });
  const given = await order(judge, "17", "1", "freeze", freeze);
  const frozen = await anybody.order("land", given);
  assert.deepEqual([frozen.state, frozen.applications[0]?.state], ["in force", "registered"]);
  const again = await anybody.order("land", given);
  assert.equal(again.applications[0]?.application, frozen.applications[0]?.application, "it is carried out once");
  const sell = { record: "1", name: "transfer", change: transfer(owner.party, creditor.party) };
  assert.equal((await apply(sell, owner, creditor, officer)).reason, "RESTRICTED");
  const other = await order(judge, "17", "2", "freeze", freeze);
  await assert.rejects(anybody.order("land", other), { code: "CONFLICT_EXISTS" });

  const move = transfer(owner.party, creditor.party);
  const moving = await anybody.order("land", await order(judge, "18", "2", "carry-out-order", move));
  const [pending] = moving.applications;
  assert.ok(pending);
  assert.deepEqual([pending.state, pending.missing], ["waiting", [{ as: "officer" }]]);
  assert.equal((await approve(pending, officer)).state, "registered");
  const about = { number: "18", register: "land", records: ["2"], changes: [changeHash(move)], lifts: [] };
  const end = await answer(judge, "withdrawal", orderHash(about), "set aside on appeal");
  const ended = await anybody.endOrder("land", "18", end);
  assert.deepEqual([ended.state, ended.resting], ["ended", ["2"]], "nothing is undone by itself");
  assert.equal((await clientOf(server, creditor).readOrder("land", "18")).reason, "set aside on appeal");
  assert.equal((await anybody.record("land", "2")).holders[0]?.party, creditor.party);
});

test("anybody who has an extract can learn whether it is still current, but no personal data", async (t) => {
  const { anybody, registrar, apply, officer, ownTitle } = await startRegister(t);
  const [owner, buyer] = [createPerson(), createPerson()];
  await ownTitle("1", owner);
  const { pdf } = await registrar.extract("land", "1");
  const file = encodeHex(sha256(pdf));
  const { register, number, version, standing, since } = await anybody.extractStatus(file);
  assert.deepEqual([register, number, version, standing, since], ["land", "1", 2, "current", []]);
  await apply({ record: "1", name: "transfer", change: transfer(owner.party, buyer.party) }, owner, buyer, officer);
  const later = await anybody.extractStatus(file);
  assert.deepEqual([later.standing, later.since.map(({ name }) => name)], ["outdated", ["transfer"]]);
  assert.doesNotMatch(JSON.stringify(later), new RegExp(`Moreau|${owner.party}|${buyer.party}`));
  await assert.rejects(anybody.extractStatus("0".repeat(64)), { code: "NOT_FOUND" });
});
