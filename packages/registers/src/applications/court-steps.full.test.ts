// An order in the court's own register freezes the title that it names, in one act; setting it aside frees the title again.

import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError, parseStatement } from "@attestry/core";
import {
  type Change,
  createReplay,
  encodeRegisteredStep,
  encodeStep,
  parseRegisteredStep,
  parseRules,
  stepContentType,
  writeApproval,
} from "@attestry/core/register";
import { pino } from "pino";
import { loadNotaryIssuer } from "../../../notary/src/access/notary-issuer.ts";
import { createNotary } from "../../../notary/src/notary/create-notary.ts";
import { filesIn } from "../../../notary/test-kit/storage.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { createPerson, hashOf, startRegister } from "../../test-kit/register.ts";
import { openRegisters } from "../open-registers.ts";
import { anonymousViewer as publicViewer } from "../records/audience/viewer.ts";
import { openRegisterStore } from "../store/register-store.ts";
import { listRules, readSteps } from "../store/tables/step-queries.ts";

const naming = (record: string): Change[] => [
  { verb: "open", holders: [] },
  { verb: "link", kind: "freeze", record },
];
const effect: Change[] = [{ verb: "set", field: "effect", digest: "5".repeat(64) }];

test("an order freezes the title that it names, and a sale under way goes through once the order is set aside", async (t) => {
  const { anybody, administrator, officer, judge, apply, approve, ownTitle, server } = await startRegister(t);
  const [owner, buyer, clerk] = [createPerson(), createPerson(), createPerson()];
  await administrator.proposeOfficials("court-orders", { judge: [judge.party], clerk: [clerk.party] });
  await ownTitle("1", owner);
  const change: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] }];
  const sale = await apply({ record: "1", name: "transfer", change }, owner, buyer);

  const order = { register: "court-orders", record: "17/26" };
  for (const [named, code] of [
    ["land/9", "NOT_FOUND"],
    ["houses/1", "NOT_FOUND"],
    ["1", "MALFORMED_STEP"],
  ] as const)
    await assert.rejects(apply({ ...order, name: "make", change: naming(named) }, judge), { code });
  const made = await apply({ ...order, name: "make", change: naming("land/1") }, judge);
  assert.deepEqual([made.state, made.message], ["registered", "land 1 is frozen."]);
  const [freeze] = (await anybody.record("land", "1")).entries;
  assert.deepEqual([freeze?.kind, freeze?.order], ["freeze", "17/26"]);
  assert.equal((await approve(sale, officer)).reason, "RESTRICTED");

  const text: Change[] = [{ verb: "set", field: "text", digest: "4".repeat(64) }];
  assert.equal((await apply({ ...order, name: "seal", change: text }, clerk)).state, "registered");
  const ended = await apply({ ...order, name: "set-aside", change: effect }, judge);
  assert.equal(ended.message, "land 1 is free again.");
  const { holders, entries } = await anybody.record("land", "1");
  assert.deepEqual([holders[0]?.party, entries], [buyer.party, []]);

  await server.close();
  assert.deepEqual(await Array.fromAsync(auditData({ data: server.data })), []);
  // The court's signature freezes nothing that its order does not name.
  const store = await openRegisterStore(filesIn(server.data), { readOnly: true });
  const steps = (await readSteps(store, "land", "1")).map(({ step }) => parseRegisteredStep(step));
  const files = (await listRules(store)).filter(({ register }) => register === "land");
  const other = (await readSteps(store, "court-orders", "17/26")).map(({ step }) => parseRegisteredStep(step).step)[1];
  await store.close();
  const replay = createReplay(files.map(({ text }) => parseRules(text)));
  const at = steps.findIndex(({ orders }) => orders.length > 0);
  const [frozen, [by]] = [steps[at], steps[at]?.orders ?? []];
  assert.ok(frozen && by);
  for (const step of steps.slice(0, at)) await replay.add(encodeRegisteredStep(step));
  const forged = encodeRegisteredStep({ ...frozen, orders: [{ ...by, by: other }] });
  await assert.rejects(replay.add(forged), { code: "VERIFY_REGISTER" });
  await replay.add(encodeRegisteredStep(frozen));
});

test("an order signed by somebody who is not a court of the land register waits for that court", async (t) => {
  const { anybody, administrator, judge, apply, approve, ownTitle } = await startRegister(t);
  const other = createPerson();
  await administrator.proposeOfficials("court-orders", { judge: [other.party] });
  await ownTitle("1", createPerson());
  const made = await apply(
    { register: "court-orders", record: "17/26", name: "make", change: naming("land/1") },
    other,
  );
  assert.match(made.message, /land 1 is not frozen yet: application \d+ waits for a court/);
  const [waiting] = (await anybody.record("land", "1")).applications;
  assert.ok(waiting);
  assert.deepEqual(waiting.missing, [{ as: "order" }]);
  const links = async (): Promise<unknown> => (await anybody.record("court-orders", "17/26")).links;
  const link = { kind: "freeze", record: "land/1" };
  assert.deepEqual(await links(), [{ ...link, frozen: false, application: waiting.application }]);
  assert.equal((await approve(await anybody.application("land", waiting.application), judge)).state, "registered");
  assert.deepEqual(await links(), [{ ...link, frozen: true }]);
});

test("an ended order freezes nothing, even if somebody still signs it", async (t) => {
  const { anybody, administrator, judge, apply, approve, ownTitle } = await startRegister(t);
  const other = createPerson();
  await administrator.proposeOfficials("court-orders", { judge: [other.party], clerk: [other.party] });
  await ownTitle("1", createPerson());
  const order = { register: "court-orders", record: "17/26" };
  await apply({ ...order, name: "make", change: naming("land/1") }, other);
  await apply({ ...order, name: "seal", change: [] }, other);
  const [waiting] = (await anybody.record("land", "1")).applications;
  assert.ok(waiting);
  const freeze = await anybody.application("land", waiting.application);
  const ended = await apply({ ...order, name: "set-aside", change: effect }, other);
  assert.deepEqual([ended.state, ended.message], ["registered", "land 1 was never frozen."]);
  await assert.rejects(approve(freeze, judge), { code: "CONFLICT_EXISTS" });
  assert.deepEqual((await anybody.record("land", "1")).entries, []);
});

test("a sale blocked by a freeze does not delay what the court orders", async (t) => {
  const { anybody, officer, judge, apply, ownTitle } = await startRegister(t);
  const [owner, buyer, creditor] = [createPerson(), createPerson(), createPerson()];
  await ownTitle("1", owner);
  const give = (to: typeof buyer): Change[] => [
    { verb: "move", from: { party: owner.party }, to: { party: to.party }, share: [1, 1] },
  ];
  const frozen = await apply({ record: "1", name: "freeze", change: [{ verb: "add", kind: "freeze" }] }, judge);
  assert.equal(frozen.state, "registered");
  assert.equal((await apply({ record: "1", name: "transfer", change: give(buyer) }, owner, buyer)).state, "waiting");
  await apply({ record: "1", name: "carry-out-order", change: give(creditor) }, judge, officer);
  assert.equal((await anybody.record("land", "1")).holders[0]?.party, creditor.party);
});

test("an order and its freeze are both registered exactly once after the log was unreachable", async (t) => {
  const data = temporaryFolder(t);
  const folder = dataFolder(data);
  const now = () => Math.floor(Date.now() / 1000);
  const notary = await createNotary({ data, origin: "log.example.gov/1" });
  const own = await loadNotaryIssuer({ notary, path: folder.custodyKey, now });
  let isCut = false;
  const issuer: typeof own = {
    ...own,
    async submitAll(statements) {
      const hasStep = statements.some((one) => parseStatement(one).contentType === stepContentType);
      if (isCut && hasStep) throw new AttestryError("UNAVAILABLE_STORAGE");
      return own.submitAll(statements);
    },
  };
  const logger = pino({ level: "silent" });
  const registers = await openRegisters({ folder, notary, issuer, now, logger });
  const judge = createPerson();
  const settled = async (): Promise<void> => {};
  await registers.proposeOfficials("land", { court: [judge.party] }, settled);
  await registers.proposeOfficials("court-orders", { judge: [judge.party] }, settled);
  await registers.importRecords("land", { records: [{ number: "1", holders: [{ name: "A", share: [1, 1] }] }] });
  const { hash: rules } = registers.getRules("court-orders");
  const about = {
    register: "court-orders",
    rules,
    record: "17/26",
    version: 0,
    name: "make",
    change: naming("land/1"),
  };
  const by = { instruments: ["1".repeat(64)], applicant: judge.party, at: { number: 0, time: 0 } };
  const order = await registers.lodge("court-orders", encodeStep({ ...about, ...by }), []);
  isCut = true;
  const approval = writeApproval(await judge.sign(hashOf(order)));
  await assert.rejects(registers.approve("court-orders", order.application, approval), { code: "UNAVAILABLE_STORAGE" });
  assert.equal(
    (await registers.getRecord("land", "1", publicViewer)).version,
    1,
    "neither counts before the log has both",
  );
  await registers.close();

  const again = await openRegisters({ folder, notary, issuer: own, now, logger });
  assert.equal((await again.getRecord("court-orders", "17/26", publicViewer)).state, "made");
  const { entries, steps, applications } = await again.getRecord("land", "1", publicViewer);
  assert.deepEqual([entries.length, steps.length, applications], [1, 2, []]);
  await again.close();
  await notary.close();
  assert.deepEqual(await Array.fromAsync(auditData({ data })), []);
});
