// Tests what each audience sees. two-worlds.full.test.ts shows that nobody sees more.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { encodeHex, sha256, verify } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { type Change, encodePass, passHash } from "@attestry/core/register";
import { now, startTestServer, trustIn } from "../../../server/test-kit/notary.ts";
import { adoption, countyAt, createPeople, opening, populate } from "../../test-kit/county.ts";
import { answer, clientOf, createPerson, hashOf, passOf, tokenWith } from "../../test-kit/register.ts";

const people = createPeople();
const { officer, senior, clerk, hospital, judge, mother, neighbour, owner, stranger } = people;
const notFound = { code: "NOT_FOUND" };

async function start(t: TestContext) {
  const server = await startTestServer(t);
  const county = countyAt(server);
  await populate(county, people);
  return { server, ...county, as: (who: typeof mother) => clientOf(server, who) };
}

test("a mother declares a birth without an account, follows it and then sees the record; nobody else does", async (t) => {
  const { server, anybody, apply, as } = await start(t);
  const change: Change[] = [opening, { verb: "add", kind: "entitled", party: mother.party }];
  const declared = await apply({ about: ["births", "B7", "declare"], change, set: { name: "Ana" } }, mother);
  assert.deepEqual([declared.state, declared.missing], ["waiting", [{ as: "clerk" }, { as: "officer" }]]);
  const { application } = declared;
  for (const who of [mother, clerk]) {
    assert.equal((await as(who).application("births", application)).values?.[0]?.value, "Ana");
    assert.equal((await as(who).applications("births")).applications.length, 1);
  }
  for (const client of [anybody, as(neighbour), as(hospital)]) {
    await assert.rejects(client.application("births", application), notFound);
    assert.deepEqual((await client.applications("births")).applications, []);
  }
  await assert.rejects(anybody.approve("births", application, await stranger.sign(hashOf(declared))), notFound);
  assert.equal((await anybody.approve("births", application, await clerk.sign(hashOf(declared)))).state, "registered");
  const news = await as(mother).news("births", { record: "B7" });
  assert.deepEqual(
    news.map(({ type }) => type),
    ["registered", "lodged"],
  );
  assert.equal((await as(mother).record("births", "B7")).state, "declared");
  assert.deepEqual(
    (await as(mother).search("births", "B")).map(({ number }) => number),
    ["B1", "B7"],
  );
  for (const client of [anybody, as(neighbour), as(hospital)])
    await assert.rejects(client.record("births", "B7"), notFound);
  assert.equal((await server.fetch("/v1/registers/births/news")).status, 403);
});

test("a replaced birth is sealed from its mother and the clerk, and its certificate reads outdated", async (t) => {
  const { server, admin, anybody, apply, as } = await start(t);
  const extractHash = encodeHex(sha256((await admin.extract("births", "B1")).pdf));
  const pending = await apply({ about: ["births", "B1", "replace"], change: adoption }, judge, officer);
  await assert.rejects(as(mother).application("births", pending.application), notFound);
  assert.deepEqual((await as(mother).record("births", "B1")).applications, []);
  assert.equal(
    (await anybody.approve("births", pending.application, await senior.sign(hashOf(pending)))).state,
    "registered",
  );
  for (const reader of [as(mother), as(clerk), admin]) await assert.rejects(reader.record("births", "B1"), notFound);
  const { links, fields } = await as(judge).record("births", "B1");
  assert.deepEqual(
    { links, name: fields[0]?.value },
    { links: undefined, name: undefined },
    "until the court opens it",
  );
  for (const reader of [anybody, admin]) {
    const { standing, since, number } = await reader.extractStatus(extractHash);
    assert.deepEqual([standing, since, number], ["outdated", [], undefined]);
  }
  await assert.rejects(anybody.versionStatus("births", "B1", 1), notFound);

  await assert.rejects(admin.extract("births", "B1"), notFound);
  await apply({ about: ["births", "B2", "correct"], set: { note: "Misread" } }, clerk, officer);
  const { pdf, proof } = await admin.extract("births", "B2");
  const { verdict, checks } = await verify({ proof, digest: sha256(pdf), trust: trustIn(server.notary) });
  const replay = checks.find(({ name }) => name === "register");
  assert.deepEqual(
    [verdict, replay?.status],
    ["verified", "pass"],
    "though the log does not name the record of its steps",
  );
});

test("a court can hide an order's content, or even its existence, and can make it public again", async (t) => {
  const { admin, anybody, apply, as } = await start(t);
  const change: Change[] = [opening, { verb: "add", kind: "party", party: mother.party }];
  const levels = { A: "no", B: "content", C: "existence", D: "n" }; // an unclear value hides everything
  const unlisted = { about: ["court-orders", "E", "make"], change, set: { confidential: "yes please" } } as const;
  await assert.rejects(apply(unlisted, judge), { code: "MALFORMED_STEP" });
  for (const [number, confidential] of Object.entries(levels))
    await apply({ about: ["court-orders", number, "make"], change, set: { confidential, minor: "Tim Roe" } }, judge);
  const look = (client: typeof anybody): Promise<unknown[]> =>
    Promise.all(
      Object.keys(levels).map((number) =>
        client.record("court-orders", number).then(
          ({ state, steps, fields }) => [state, steps.length, fields.length],
          () => undefined,
        ),
      ),
    );
  assert.deepEqual(await look(anybody), [["made", 1, 0], ["undisclosed", 0, 0], undefined, undefined]);
  for (const who of [judge, mother]) assert.deepEqual(await look(as(who)), Array(4).fill(["made", 1, 2]));
  await assert.rejects(admin.extract("court-orders", "C"), { code: "POLICY_FORBIDDEN" }, "the log would name it");
  await apply({ about: ["court-orders", "C", "seal"] }, clerk);
  await apply({ about: ["court-orders", "C", "correct-slip"], set: { confidential: "no" } }, judge);
  assert.equal((await anybody.record("court-orders", "C")).state, "in force");
});

test("a step that names the hash of a private value does not reveal it", async (t) => {
  const { anybody, apply, as } = await start(t);
  const { digest = "" } = (await anybody.record("land", "1")).fields.find(({ name }) => name === "price") ?? {};
  const change: Change[] = [{ verb: "set", field: "place", digest }];
  const lodged = await apply({ about: ["land", "1", "transfer"], change }, stranger);
  assert.equal((await as(stranger).application("land", lodged.application)).values, undefined);
  const { reason, approval } = await answer(stranger, "withdrawal", hashOf(lodged), "no");
  await anybody.withdraw("land", lodged.application, { reason, approval });
  assert.equal((await apply({ about: ["land", "1", "transfer"], change }, owner, officer)).state, "registered");
  assert.deepEqual(
    (await anybody.record("land", "1")).fields.map(({ value }) => value),
    [undefined, undefined],
  );
});

test("a pass counts only at its own notary, for a short time, and for the key that signed it", async (t) => {
  const { server } = await start(t);
  const until = now() + 600;
  const signed = await mother.sign(passHash(server.notary.origin, until));
  const other = await createPerson().sign(passHash(server.notary.origin, until));
  const passes = {
    valid: encodePass(until, [signed]),
    expired: await passOf(server, mother, now() - 1),
    "for days": await passOf(server, mother, now() + 86_400),
    prolonged: encodePass(until + 1, [signed]),
    "for another notary": encodePass(until, [await mother.sign(passHash("other.example.gov/1", until))]),
    "with another's key": encodePass(until, [{ ...other, key: signed.key }]),
    junk: "AA",
  };
  for (const [name, pass] of Object.entries(passes)) {
    const { status } = await server.fetch("/v1/registers/births/records/B1", { headers: { "x-attestry-pass": pass } });
    assert.equal(status, name === "valid" ? 200 : 401, name);
  }
});

test("a rule file decides what is shown, and what it does not list is hidden", async (t) => {
  const { server, admin, anybody } = await start(t);
  const file = JSON.parse((await admin.rules("births")).text) as object;
  const create = async (register: string, visibility: object | undefined): Promise<void> => {
    await admin.proposeRules(register, JSON.stringify({ ...file, register, visibility }));
    await admin.importRecords(register, {
      records: [{ number: "1", holders: [], fields: { make: "Fiat", keeper: "Roe" } }],
    });
  };
  await create("boats", undefined);
  await assert.rejects(anybody.record("boats", "1"), notFound);
  await create("cars", { public: ["record", "field make"], officers: ["all"], auditors: ["all but values"] });
  const { state, fields, steps } = await anybody.record("cars", "1");
  assert.deepEqual(
    [state, fields.map(({ name, value }) => [name, value]), steps],
    ["undisclosed", [["make", "Fiat"]], []],
  );
  const auditor = createRegisterClient({ url: server.url, token: await tokenWith(server, "auditor") });
  await assert.rejects(auditor.extract("cars", "1"), { code: "POLICY_FORBIDDEN" });
  for (const wrong of [["everything"], ["step emigrate"], ["record", "application"]])
    await assert.rejects(create("planes", { public: wrong }), { code: "MALFORMED_RULES" }, wrong.join());
});
