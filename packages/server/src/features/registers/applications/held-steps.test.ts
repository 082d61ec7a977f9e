import assert from "node:assert/strict";
import { test } from "node:test";
import type { Change } from "@attestry/core/register";
import { eventually } from "../../../../../ledger/test-kit/chain.ts";
import { createPerson, fillOffices, type Person } from "../../../../test-kit/register.ts";
import { startOnLedger } from "../../../../test-kit/registers/voting-ledger.ts";

test("a step that is queued for the ledger is not sent with a removed official's approval", async (t) => {
  const { server, votes, sentApprovals, node } = await startOnLedger(t);
  const { administrator, registrar, anybody, officer, senior, apply, approve, ownTitle } = await fillOffices(server);
  const [colleague, owner, buyer] = [createPerson(), createPerson(), createPerson()];
  const appoint = async (...officers: Person[]) => {
    const { proposal } = await administrator.proposeOfficials("land", { officer: officers.map(({ party }) => party) });
    const { id } = proposal ?? assert.fail();
    for (const who of [officer, senior]) await anybody.approveRules("land", id, await who.sign(id));
  };
  const awaitRulesWith = ({ party }: Person) =>
    eventually(
      () => anybody.rules("land"),
      ({ text }) => text.includes(party),
    );
  const awaitAnswer = ({ application }: { application: number }, pattern: RegExp) =>
    eventually(
      () => anybody.application("land", application),
      ({ state, message }) => pattern.test(`${state} ${message}`),
    );
  await awaitRulesWith(officer);
  await appoint(officer, colleague);
  votes.lastVersion = (await awaitRulesWith(colleague)).version;
  const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] }];
  const lodge = async (record: string) => {
    await ownTitle(record, owner);
    return apply({ record, name: "transfer", change }, owner, buyer);
  };
  const [first, second, unaffected] = [await lodge("1"), await lodge("2"), await lodge("3")];

  const [asked, ready] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  t.after(() => ready.resolve());
  Object.assign(node, { ready: ready.promise, onRequest: asked.resolve });
  await Promise.all([approve(first, officer), approve(second, officer), approve(unaffected, colleague), asked.promise]);
  await appoint(colleague);
  sentApprovals.length = 0;
  ready.resolve();
  await awaitAnswer(unaffected, /^registered/);
  for (const held of [first, second])
    assert.match((await awaitAnswer(held, /^registered|removed from office/)).state, /waiting/);
  assert.equal(sentApprovals.length, 1);

  await t.test("it cannot be ended, since the ledger may have got it before", async () => {
    await assert.rejects(registrar.refuse("land", second.application, "No."), /cannot be withdrawn/);
  });

  await t.test("a colleague completes it", async () => {
    await approve(first, colleague);
    await awaitAnswer(first, /^registered/);
    assert.equal(sentApprovals.at(-1), ["owner", "buyer", "colleague", "log"].length);
  });

  await t.test("after the members' vote, it waits for an officer again", async () => {
    votes.lastVersion = Number.POSITIVE_INFINITY;
    assert.deepEqual((await awaitAnswer(second, /Still to approve/)).missing, [{ as: "officer" }]);
  });
});
