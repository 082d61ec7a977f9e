// Anybody can make new keys, so strangers' requests are limited and cannot harm a holder.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { type ApplicationState, createRegisterClient } from "@attestry/core/client";
import { type Change, encodeStep, writeApproval } from "@attestry/core/register";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { countyAt, createPeople, populate } from "../../test-kit/county.ts";
import {
  answer,
  clientOf,
  createPerson,
  hashOf,
  type Person,
  type RegisterStage,
  startRegister,
  tokenWith,
} from "../../test-kit/register.ts";
import { checkWebhookLimits } from "../alerts/subscription-limits.ts";
import { defaultStrangerLimits } from "../store/state/stranger-quota.ts";

const give = (from: string, to: Person): Change[] => [
  { verb: "move", from: { party: from }, to: { party: to.party }, share: [1, 1] },
];
const holders = [{ name: "A. Moreau", share: [1, 1] as [number, number] }];

/** Imports the title, whose holder is known only by name, and returns that holder. */
async function importTitle({ registrar }: RegisterStage, number: string): Promise<string> {
  await registrar.importRecords("land", { records: [{ number, holders }] });
  return (await registrar.record("land", number)).holders[0]?.party ?? "";
}

function storedRows({ server }: RegisterStage, table = "applications"): string {
  using database = new DatabaseSync(join(server.data, "registers.db"), { readOnly: true });
  return JSON.stringify(database.prepare(`SELECT * FROM ${table}`).all());
}

async function say(
  { anybody }: RegisterStage,
  who: Person,
  kind: "objection" | "withdrawal",
  about: ApplicationState,
  reason = "a reason",
): Promise<ApplicationState> {
  const signed = await answer(who, kind, hashOf(about), reason);
  return (kind === "objection" ? anybody.object : anybody.withdraw)("land", about.application, signed);
}

test("fresh keys that object and withdraw cannot get a thief's application past the owner", async (t) => {
  const stage = await startRegister(t, { strangerLimits: { ...defaultStrangerLimits, maxObjections: 4 } });
  const { apply, approve, registrar, officer, senior } = stage;
  const [thief, owner, accomplice] = [createPerson(), createPerson(), createPerson()];
  const theft = await apply(
    { record: "1", name: "identify", change: give(await importTitle(stage, "1"), thief) },
    thief,
  );
  for (const fresh of [createPerson(), createPerson(), createPerson()]) {
    await say(stage, fresh, "objection", theft);
    assert.equal((await say(stage, fresh, "withdrawal", theft)).reason, "APPROVALS");
  }
  await say(stage, accomplice, "objection", theft);
  await assert.rejects(say(stage, owner, "objection", theft), /waits until a registrar has decided/);
  await assert.rejects(say(stage, accomplice, "withdrawal", theft), { code: "POLICY_FORBIDDEN" });
  await approve(theft, stage.conveyancer); // until then, no registrar can dismiss an objection
  await registrar.setAside("land", theft.application, accomplice.party, "unfounded");
  await say(stage, owner, "objection", theft, "It is mine");
  await say(stage, owner, "objection", theft, "said again");
  assert.equal((await approve(theft, officer, senior)).reason, "OBJECTION");
  const { objections } = await registrar.application("land", theft.application);
  assert.deepEqual(
    objections?.map(({ reason }) => reason),
    ["It is mine"],
  );
});

test("a holder with a key can object, however many strangers have objected", async (t) => {
  const stage = await startRegister(t, { strangerLimits: { ...defaultStrangerLimits, maxObjections: 2 } });
  const [owner, thief] = [createPerson(), createPerson()];
  await stage.ownTitle("1", owner);
  const theft = await stage.apply({ record: "1", name: "replace-key", change: give(owner.party, thief) }, thief);
  for (const who of [createPerson(), createPerson(), owner]) await say(stage, who, "objection", theft);
  await assert.rejects(say(stage, createPerson(), "objection", theft), { code: "POLICY_TOO_LARGE" });
  const { objections } = await stage.registrar.application("land", theft.application);
  assert.ok(objections?.some(({ party }) => party === owner.party));
});

test("past the objection limit each IP network gets one more, up to a total that registrars may exceed", async (t) => {
  const limits = { ...defaultStrangerLimits, maxObjections: 2, maxTotalObjections: 6 };
  const stage = await startRegister(t, { strangerLimits: limits, trustProxy: ["127.0.0.1"] });
  const thief = createPerson();
  const change = give(await importTitle(stage, "1"), thief);
  const theft = await stage.apply({ record: "1", name: "identify", change }, thief);
  const statuses = [];
  for (const from of ["1::1", "1::2", "1::3", "2::1", "2:1::1", "3::1", "4::1", "5::1", "6::1"]) {
    const { reason, approval } = await answer(createPerson(), "objection", hashOf(theft), "It is mine");
    const response = await fetch(`${stage.server.url}/v1/registers/land/applications/${theft.application}/objections`, {
      method: "POST",
      headers: { "content-type": "application/json", "x-forwarded-for": `2001:db8:${from}` },
      body: JSON.stringify({ reason, ...writeApproval(approval) }),
    });
    await response.arrayBuffer();
    statuses.push(response.status);
  }
  assert.deepEqual(statuses, [200, 200, 413, 200, 413, 200, 200, 200, 413]);
  const atCounter = await answer(createPerson(), "objection", hashOf(theft), "At the counter");
  await stage.registrar.object("land", theft.application, atCounter);
  const { objections } = await stage.registrar.application("land", theft.application);
  assert.deepEqual([objections?.length, objections?.some(({ reason }) => reason === "At the counter")], [7, true]);
});

test("a stranger's free text is shown only to the parties and officers, until a holder signs", async (t) => {
  const { server, apply, approve, anybody, registrar, ownTitle, judge } = await startRegister(t);
  const [owner, buyer] = [createPerson(), createPerson()];
  await ownTitle("1", owner);
  const auditor = createRegisterClient({ url: server.url, token: await tokenWith(server, "auditor") });
  const words = "This title is void. Call 555";
  const notice: Change = { verb: "set", field: words, digest: "2".repeat(64) };
  const sale = await apply({ record: "1", name: "transfer", change: [...give(owner.party, buyer), notice] }, buyer);
  assert.deepEqual([sale.state, /names a new field/.test(sale.message)], ["received", true]);
  const opening: Change = {
    verb: "open",
    holders: [{ party: buyer.party, share: [1, 1] }],
    parcels: [{ number: "P9" }],
  };
  const title = await apply({ record: words, name: "register", change: [opening] }, buyer);
  assert.equal(title.state, "received");
  for (const client of [anybody, auditor, clientOf(server, createPerson())]) {
    for (const { application } of [sale, title])
      await assert.rejects(client.application("land", application), { code: "NOT_FOUND" });
    for (const state of ["waiting", "received"] as const)
      assert.deepEqual((await client.applications("land", { state })).applications, []);
  }
  for (const client of [registrar, ...[owner, buyer, judge].map((who) => clientOf(server, who))])
    assert.equal((await client.application("land", sale.application)).step, sale.step);
  assert.equal((await approve(sale, owner)).state, "waiting");
  assert.equal((await anybody.application("land", sale.application)).step, sale.step);
});

test("an outline that only a stranger has signed is not drawn for the public", async (t) => {
  const server = await startTestServer(t);
  const [county, people] = [countyAt(server), createPeople()];
  await populate(county, people);
  const outline = '{"type":"Polygon","coordinates":[[[0,0],[0,1],[1,1],[0,0]]]}';
  const holders = [{ name: "A. Moreau", key: people.owner.party, share: [1, 1] as const }];
  await county.admin.importRecords("land", { records: [{ number: "2", holders, fields: { outline } }] });
  const change = give(people.owner.party, people.buyer);
  const sale = await county.apply({ about: ["land", "2", "transfer"], change, set: { outline } }, people.buyer);
  const shown = async () => (await county.anybody.application("land", sale.application)).values?.length ?? 0;
  assert.deepEqual([sale.state, await shown()], ["waiting", 0]);
  await county.anybody.approve("land", sale.application, await people.owner.sign(hashOf(sale)));
  assert.equal(await shown(), 1);
});

test("a damaged birth record is named only to officers, and blocks no other parent's list", async (t) => {
  const { server, apply, anybody, registrar, administrator } = await startRegister(t);
  const [hospital, mother, stranger] = [createPerson(), createPerson(), createPerson()];
  await administrator.appoint("births", "hospital", [hospital.party]);
  const birth = { register: "births", version: 0, change: [{ verb: "open", holders: [] }] } as const;
  await apply({ ...birth, record: "B9", name: "notify" }, hospital);
  await apply({ ...birth, record: "B9", name: "declare" }, stranger);
  await apply({ ...birth, record: "B10", name: "declare" }, mother);
  using database = new DatabaseSync(join(server.data, "registers.db"), { timeout: 10_000 });
  database.exec("UPDATE records SET state = replace(state, 'notified', 'closed') WHERE record = 'B9'");
  const { applications } = await clientOf(server, mother).applications("births", {});
  assert.deepEqual(
    applications.map(({ record }) => record),
    ["B10"],
  );
  await assert.rejects(anybody.record("births", "B9"), { code: "NOT_FOUND" });
  await assert.rejects(registrar.record("births", "B9"), { code: "UNAVAILABLE_MISMATCH", message: /record B9/ });
});

test("a stranger's text and signatures are not stored", async (t) => {
  const stage = await startRegister(t);
  const { apply, approve, anybody, registrar, officer } = stage;
  const [owner, buyer, stranger] = [createPerson(), createPerson(), createPerson()];
  await stage.ownTitle("1", owner);
  const correct = () => apply({ record: "1", name: "correct", change: give(owner.party, stranger) }, stranger);
  const unlisted = await correct();
  assert.equal(unlisted.state, "received");
  await assert.rejects(say(stage, createPerson(), "objection", unlisted, "Call 555"), { code: "POLICY_FORBIDDEN" });
  assert.equal((await say(stage, stranger, "withdrawal", unlisted, "Call 555")).state, "refused");
  await assert.rejects(registrar.application("land", unlisted.application), { code: "NOT_FOUND" });
  const listed = await apply({ record: "1", name: "transfer", change: give(owner.party, stranger) }, stranger);
  await say(stage, stranger, "withdrawal", listed, "Call 555");
  assert.doesNotMatch(storedRows(stage) + storedRows(stage, "news") + storedRows(stage, "objections"), /Call 555/);

  const outdated = await correct();
  const sale = await apply({ record: "1", name: "transfer", change: give(owner.party, buyer) }, owner, buyer);
  const [before, size] = [storedRows(stage), stage.server.notary.status.head.size];
  await approve(sale, createPerson(), buyer);
  assert.deepEqual([storedRows(stage), stage.server.notary.status.head.size], [before, size]);
  await approve(sale, officer);
  assert.equal((await approve(outdated, stranger)).state, "refused");
  await assert.rejects(anybody.application("land", outdated.application), { code: "NOT_FOUND" });
});

test("beyond the strangers' allowance an application stays unlisted, until a holder or an officer signs", async (t) => {
  let now = Date.now();
  const limits = {
    ...defaultStrangerLimits,
    maxWaitingPerRecord: 2,
    dailyListedBytes: 3.5 * 100_000,
    bytesPerChange: 100_000,
  };
  const stage = await startRegister(t, { strangerLimits: limits, clock: () => now });
  const [one, two] = [await importTitle(stage, "1"), await importTitle(stage, "2")];
  const claim = (record: string, holder: string, who = createPerson()) =>
    stage.apply({ record, name: "identify", change: give(holder, who) }, who);
  const states = [];
  for (const record of ["1", "1", "1", "2"]) states.push((await claim(record, record === "1" ? one : two)).state);
  assert.deepEqual(states, ["waiting", "waiting", "received", "waiting"]);
  const own = await claim("2", two);
  assert.deepEqual([own.state, /listed only once an officer/.test(own.message)], ["received", true]);
  assert.equal((await stage.anybody.applications("land", {})).applications.length, 3);
  for (const client of [stage.registrar, clientOf(stage.server, stage.officer)]) {
    const { applications } = await client.applications("land", { state: "received" });
    assert.deepEqual([applications.length, applications[0]?.application], [2, own.application]);
  }
  now += 8 * 3600_000;
  assert.equal((await claim("2", two)).state, "waiting", "the allowance grows again");
  assert.equal((await stage.approve(own, stage.conveyancer, stage.officer, stage.senior)).state, "registered");
});

test("the parties of a listed application can sign it when the strangers' allowance is used up", async (t) => {
  const stage = await startRegister(t, { strangerLimits: { ...defaultStrangerLimits, dailyListedBytes: 30_000 } });
  const [owner, buyer, lender] = [createPerson(), createPerson(), createPerson()];
  await stage.ownTitle("1", owner);
  const loan: Change = { verb: "add", kind: "mortgage", party: lender.party };
  const sale = await stage.apply({ record: "1", name: "transfer", change: [...give(owner.party, buyer), loan] }, buyer);
  const other = createPerson();
  const next = await stage.apply({ record: "1", name: "transfer", change: give(owner.party, other) }, other);
  assert.deepEqual([sale.state, next.state], ["waiting", "received"]);
  assert.equal((await stage.approve(sale, lender)).state, "waiting");
});

test("a stranger's application does not reserve a record's number", async (t) => {
  const { apply, administrator } = await startRegister(t);
  const [hospital, stranger] = [createPerson(), createPerson()];
  await administrator.appoint("births", "hospital", [hospital.party]);
  const birth = { register: "births", record: "B9", version: 0, change: [{ verb: "open", holders: [] }] } as const;
  assert.equal((await apply({ ...birth, name: "declare" }, stranger)).state, "waiting");
  assert.equal((await apply({ ...birth, name: "notify" }, hospital)).state, "registered");
});

test("unsigned applications have a total size limit: the oldest are deleted, but a signed one is not", async (t) => {
  const stage = await startRegister(t, { strangerLimits: { ...defaultStrangerLimits, maxUnlistedBytes: 20_000 } });
  const { anybody, apply } = stage;
  const [owner, buyer] = [createPerson(), createPerson()];
  await stage.ownTitle("1", owner);
  const sale = { record: "1", name: "transfer", change: give(owner.party, buyer) };
  const signed = await apply(sale, owner);
  const instruments = Array.from({ length: 16 }, (_, at) => at.toString(16).repeat(64));
  const numbers = [];
  for (let count = 0; count < 30; count++) numbers.push((await apply({ ...sale, instruments })).application);
  assert.equal(new Set(numbers).size, 30);
  const kept = storedRows(stage).match(/"received"/g)?.length ?? 0;
  assert.ok(kept > 5 && kept <= 13, String(kept));
  assert.equal((await anybody.application("land", numbers.at(-1) ?? 0)).state, "received");
  assert.equal((await anybody.application("land", signed.application)).state, "waiting");
});

test("a record number that cannot be used in a URL is refused, and so is an outline nested too deeply", async (t) => {
  const { registrar, anybody, officer } = await startRegister(t);
  const odd = ["...", "a/../b", "%2e%2e", "a?b#c", "a\\b", "%", "/".repeat(128), "ñ".repeat(128)];
  const outline = `{"type":"Polygon","coordinates":${"[".repeat(20_000)}${"]".repeat(20_000)}}`;
  const records = [
    ...[".", "..", ...odd].map((number) => ({ number, holders })),
    { number: "deep", holders, fields: { outline } },
  ];
  const { refused } = await registrar.importRecords("land", { records });
  assert.deepEqual(
    refused.map(({ number }) => number),
    [".", "..", "deep"],
  );
  for (const number of odd) assert.equal((await anybody.record("land", number)).number, number);
  const about = { register: "land", rules: (await anybody.rules("land")).hash, applicant: officer.party };
  const first = { ...about, record: "..", version: 0, name: "register", instruments: [], at: { number: 0, time: 0 } };
  const step = encodeStep({ ...first, change: [{ verb: "open", holders: [] }] });
  await assert.rejects(anybody.apply("land", step, []), /cannot be part of an address/);
});

test("a URL can subscribe only once, and a flood from one site does not shut out other sites", async () => {
  const flood = ["https://a.flood.example/1", "https://b.flood.example/2", "https://flood.co.uk/"];
  const check = (url: string, all: number, maxWebhooksPerRecord = 1000, isEntitled = false) =>
    checkWebhookLimits(
      { urls: flood, countAll: async () => all },
      { ...defaultStrangerLimits, maxWebhooksPerRecord },
      { url, isEntitled },
    );
  await assert.rejects(check("https://A.flood.example:443/1#again", 3), { code: "CONFLICT_EXISTS" });
  await check("https://c.flood.example/", 3);
  await assert.rejects(check("https://c.flood.example/", 100_000), { code: "POLICY_TOO_LARGE" });
  await assert.rejects(check("https://c.flood.example/", 3, 3), { code: "POLICY_TOO_LARGE" });
  await check("https://c.flood.example/", 100_000, 3, true);
  await check("https://owner.co.uk/", 100_000, 3);
});
