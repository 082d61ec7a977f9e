// The officers have agreed on removals, and the ledger's other members have not voted yet.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { type Change, orderHash } from "@attestry/core/register";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { countyAt } from "../../test-kit/county.ts";
import { answer, clientOf, createPerson, fillOffices, hashOf, type Person } from "../../test-kit/register.ts";
import { startOnLedger } from "../../test-kit/voting-ledger.ts";

const forbidden = { code: "POLICY_FORBIDDEN" };

test("a removal counts before the ledger has it", async (t) => {
  const { server, options, votes, sentApprovals } = await startOnLedger(t);
  const { administrator, anybody, officer, senior, judge, apply, approve, ownTitle } = await fillOffices(server);
  const [colleague, successor, owner, buyer] = [createPerson(), createPerson(), createPerson(), createPerson()];
  const signRules = async (id: string, who: Person) => anybody.approveRules("land", id, await who.sign(id));
  const awaitRules = (client = anybody) =>
    eventually(
      () => client.proposals("land"),
      ({ length }) => length === 0,
    );
  const sale = (record: string, from: Person, to: Person) => {
    const change: Change[] = [{ verb: "move", from: { party: from.party }, to: { party: to.party }, share: [1, 1] }];
    return { record, name: "transfer", change };
  };
  const awaitRegistered = ({ application }: { application: number }) =>
    eventually(
      () => anybody.application("land", application),
      ({ state }) => state === "registered",
    );
  const readsNames = async (who: Person, at = server) =>
    /Moreau/.test(JSON.stringify(await clientOf(at, who).record("land", "3")));

  await awaitRules();
  const file = JSON.parse((await anybody.rules("land")).text);
  file.officials.officer.push(colleague.party);
  file.visibility = {
    public: ["all but values"],
    officers: ["all"],
    offices: { officer: ["names"] },
    applicationParties: ["names"],
  };
  const setUp = (await administrator.proposeRules("land", JSON.stringify(file))).proposal ?? assert.fail();
  for (const who of [officer, senior]) await signRules(setUp.id, who);
  await awaitRules();
  for (const number of ["1", "2", "3", "4", "5"]) await ownTitle(number, owner, "A. Moreau");
  await awaitRegistered(await apply(sale("2", owner, officer), owner, colleague, officer));
  const signedEarlier = await apply(sale("1", owner, buyer), owner, officer);
  const unsigned = await apply(sale("3", owner, buyer), owner, buyer);
  const inheritance = await apply({ ...sale("5", owner, buyer), name: "inherit" }, buyer, officer);
  assert.match(JSON.stringify(await clientOf(server, buyer).application("land", inheritance.application)), /Moreau/);

  votes.lastVersion = setUp.version;
  const officials = { officer: [colleague.party, successor.party], court: [], senior: [successor.party] };
  const removal = (await administrator.proposeOfficials("land", officials)).proposal ?? assert.fail();
  await signRules(removal.id, officer);
  assert.equal(await readsNames(officer), true, "one approval removes nobody");
  await signRules(removal.id, senior);

  await t.test("the key neither approves, refuses, orders nor reads", async () => {
    await assert.rejects(approve(unsigned, officer), forbidden);
    const { approval } = await answer(officer, "refusal", hashOf(unsigned), "No.");
    await assert.rejects(anybody.refuse("land", unsigned.application, "No.", approval), forbidden);
    const order = { number: "CV-1", register: "land", records: ["1"], changes: ["1".repeat(64)], lifts: [] };
    await assert.rejects(
      anybody.order("land", { order, approvals: [await judge.sign(orderHash(order))], steps: [] }),
      forbidden,
    );
    assert.equal(await readsNames(officer), false);
    assert.equal(await readsNames(colleague), true);
    assert.equal(await readsNames(successor), false, "an appointment still waits");
  });

  await t.test("it has no work list", async () => {
    const workOf = async ({ party }: Person) => (await anybody.applications("land", { party })).applications;
    assert.notDeepEqual(await workOf(colleague), []);
    assert.deepEqual(await workOf(officer), []);
  });

  await t.test("its own application is a stranger's, and so is withheld from the public", async () => {
    const lodged = await apply(sale("4", owner, officer), officer);
    assert.equal((await anybody.application("land", lodged.application)).withheld, true);
  });

  await t.test("its application with new text stays unlisted", async () => {
    const { change, ...step } = sale("4", owner, officer);
    const text: Change = { verb: "set", field: "slogan", digest: "1".repeat(64) };
    assert.equal((await apply({ ...step, change: [...change, text] }, officer)).state, "received");
  });

  await t.test("its earlier approval does not show an owner's name to an heir", async () => {
    const { application } = inheritance;
    assert.doesNotMatch(JSON.stringify(await clientOf(server, buyer).application("land", application)), /Moreau/);
  });

  await t.test("its earlier approval no longer counts, and a colleague completes the step without it", async () => {
    assert.deepEqual((await approve(signedEarlier, buyer)).missing, [{ as: "officer" }]);
    await awaitRegistered(await approve(signedEarlier, colleague));
    assert.equal(sentApprovals.at(-1), ["owner", "buyer", "colleague", "log"].length);
  });

  await t.test("its holder still sells their own title", async () => {
    await awaitRegistered(await apply(sale("2", officer, buyer), officer, buyer, colleague));
  });

  await t.test("it approves no further rules, which the administrator does not decide alone either", async () => {
    const next = (await administrator.proposeOfficials("land", { clerk: [buyer.party] })).proposal ?? assert.fail();
    assert.deepEqual(next.missing, [{ as: "officer" }, { as: "senior" }]);
    await assert.rejects(signRules(next.id, officer), forbidden);
    assert.equal((await signRules(removal.id, senior)).proposal?.id, removal.id, "a repeated request is harmless");
    const lifting = { ...(await senior.sign(removal.id)), lifts: ["1.1"] };
    await assert.rejects(anybody.approveRules("land", removal.id, lifting), /lifts no entries/);
  });

  await t.test("it stays refused after a restart, and members still find the proposal after its deadline", async () => {
    await server.close();
    const later = await startTestServer(t, {
      ...options,
      data: server.data,
      clock: () => Date.now() + 60 * 86_400_000,
    });
    const [proposal] = await createRegisterClient({ url: later.url }).proposals("land");
    assert.equal(proposal?.id, removal.id);
    assert.equal(proposal.approvals?.length, 2);
    assert.equal(await readsNames(officer, later), false);
    assert.equal(await readsNames(colleague, later), true);
  });
});

test("a removal counts behind another waiting version, and its only officer can still hand over", async (t) => {
  const { server, votes } = await startOnLedger(t);
  const { administrator, anybody, officer, senior, judge } = await fillOffices(server);
  const sign = async (id: string, who: Person) => anybody.approveRules("land", id, await who.sign(id));
  const propose = async (officials: Record<string, string[]>) =>
    (await administrator.proposeOfficials("land", officials)).proposal ?? assert.fail();
  const awaitIds = async (isDone: (ids: string[]) => boolean) =>
    eventually(async () => (await anybody.proposals("land")).map(({ id }) => id), isDone);
  const order = { number: "CV-1", register: "land", records: ["1"], changes: ["1".repeat(64)], lifts: [] };
  const sendOrder = async () =>
    anybody.order("land", { order, approvals: [await judge.sign(orderHash(order))], steps: [] });
  await awaitIds((ids) => ids.length === 0);
  votes.lastVersion = (await anybody.rules("land")).version;
  const removal = await propose({ court: [], officer: [createPerson().party] });
  const first = await propose({ clerk: [createPerson().party] });
  for (const who of [officer, senior]) await sign(first.id, who);
  await sign(removal.id, officer);
  await assert.rejects(sign(removal.id, senior), /removals from office count from now on/);
  await assert.rejects(sendOrder(), forbidden);
  assert.deepEqual(await awaitIds(() => true), [first.id]);

  votes.lastVersion = Number.POSITIVE_INFINITY;
  const [again = ""] = await awaitIds((ids) => ids.length === 1 && !ids.includes(first.id));
  await assert.rejects(sendOrder(), forbidden);
  await assert.rejects(sign((await propose({ clerk: [] })).id, officer), forbidden);
  for (const who of [officer, senior]) await sign(again, who);
  await eventually(
    () => anybody.rules("land"),
    ({ text }) => !text.includes(officer.party),
  );
});

test("a removal that other terms overtake is proposed again, even after its deadline", async (t) => {
  const { server, options, votes } = await startOnLedger(t);
  const { administrator, anybody, officer, senior, judge } = await fillOffices(server);
  const sign = async (id: string, who: Person) => anybody.approveRules("land", id, await who.sign(id));
  const { version, text } = await eventually(
    () => anybody.rules("land"),
    (rules) => rules.text.includes(judge.party),
  );
  votes.lastVersion = version;
  const otherTerms = JSON.stringify({ ...JSON.parse(text), days: 41 });
  const first = (await administrator.proposeRules("land", otherTerms)).proposal ?? assert.fail();
  for (const who of [officer, senior]) await sign(first.id, who);
  const removal = (await administrator.proposeOfficials("land", { court: [] })).proposal ?? assert.fail();
  await sign(removal.id, officer);
  await assert.rejects(sign(removal.id, senior), /Approve it again/);

  await server.close();
  votes.lastVersion = Number.POSITIVE_INFINITY;
  const clock = () => Date.now() + 90 * 86_400_000;
  const { url } = await startTestServer(t, { ...options, data: server.data, clock });
  const pending = await eventually(
    () => createRegisterClient({ url }).proposals("land"),
    (proposals) => proposals.length > 0 && proposals.every(({ id }) => id !== first.id),
  );
  assert.deepEqual(
    pending.map(({ changes }) => changes),
    [[`court: ${judge.party} leaves office`]],
  );
});

test("a change right after the members' vote is made for the version that they voted for", async (t) => {
  const { server, votes } = await startOnLedger(t);
  const { admin } = countyAt(server);
  const [clerk, judge] = [createPerson().party, createPerson().party];
  votes.lastVersion = (await admin.rules("land")).version;
  await admin.proposeOfficials("land", { clerk: [clerk] });
  await assert.rejects(admin.proposeOfficials("land", { court: [judge] }), /is being sent to the register's ledger/);

  votes.lastVersion += 1;
  const { proposal } = await admin.proposeOfficials("land", { court: [judge] });

  assert.partialDeepStrictEqual(JSON.parse(proposal?.text ?? "").officials, { clerk: [clerk], court: [judge] });
});
