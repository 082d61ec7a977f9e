// The public parts of a land register: its rules, records by number and parcel, and pending applications.

import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBase64Url, encodeHex, type Signer, sha256 } from "@attestry/core";
import { type ApplicationState, createRegisterClient } from "@attestry/core/client";
import { type Change, encodeStep, parseRules, partyOf, signApproval } from "@attestry/core/register";
import { createIssuer, startTestServer } from "../../../server/test-kit/notary.ts";
import { countyAt, opening } from "../../test-kit/county.ts";
import { createPerson, startRegister } from "../../test-kit/register.ts";
import { daysAgo } from "../../test-kit/vital.ts";

test("anybody finds a title and its applications; only users with a role find a person", async (t) => {
  const server = await startTestServer(t);
  const registrar = createRegisterClient({ url: server.url, token: server.token });
  const anybody = createRegisterClient({ url: server.url });
  const square = {
    type: "Polygon",
    coordinates: [
      [
        [0, 0],
        [0, 1],
        [1, 1],
        [0, 0],
      ],
    ],
  };
  const holders = [{ name: "A. Moreau", share: [1, 1] }] as const;
  await registrar.importRecords("land", {
    records: [
      { number: "KT4711", holders, parcels: [{ number: "02-022-003" }], fields: { geometry: JSON.stringify(square) } },
      { number: "KT4712", holders, parcels: [{ number: "02-022-004" }], fields: { place: "Mühle 3, Kent" } },
    ],
  });
  const numbers = async (client: typeof anybody, text: string): Promise<string[]> =>
    (await client.search("land", text)).map(({ number }) => number);
  assert.deepEqual(await numbers(anybody, "kt47"), ["KT4711", "KT4712"]);
  assert.deepEqual(await anybody.search("land", "02-022-003"), [
    { number: "KT4711", state: "open", parcels: [{ number: "02-022-003" }] },
  ]);
  assert.deepEqual(await numbers(anybody, "muhle 3 kent"), ["KT4712"]);
  assert.equal((await anybody.record("land", "KT4712")).fields[0]?.value, "Mühle 3, Kent");
  assert.deepEqual(await numbers(anybody, "A. Moreau"), []);
  assert.deepEqual(await numbers(registrar, "a moreau"), ["KT4711", "KT4712"]);
  assert.deepEqual((await anybody.record("land", "KT4711")).outline, square);
  for (const path of ["records/%00", "search?q=4%00", "applications?record=%00"])
    assert.equal(
      (await fetch(`${server.url}/v1/registers/land/${path}`)).status,
      400,
      `${path}: no database keeps NUL`,
    );

  const [ana, officer] = [createIssuer().signer, createIssuer().signer];
  await registrar.appoint("land", "officer", [partyOf(officer.publicKey)]);
  const rules = await anybody.rules("land");
  assert.equal(parseRules(rules.text).hash, rules.hash);
  const apply = async (record: string): Promise<ApplicationState> => {
    const change: Change[] = [{ verb: "add", kind: "notice", party: partyOf(ana.publicKey) }];
    const about = { register: "land", rules: rules.hash, record, version: 1, name: "notify", change };
    const draft = { ...about, instruments: ["1".repeat(64)], applicant: partyOf(ana.publicKey) };
    return anybody.apply("land", encodeStep({ ...draft, at: { number: 0, time: 0 } }), []);
  };
  const sign = async ({ application, step }: ApplicationState, signer: Signer): Promise<ApplicationState> =>
    anybody.approve("land", application, await signApproval(encodeHex(sha256(decodeBase64Url(step))), signer));

  const lodged = await apply("KT4711");
  assert.deepEqual((await anybody.applications("land")).applications, [], "nobody has signed it");
  await sign(lodged, ana);
  const [waiting, ...more] = (await anybody.applications("land", { party: partyOf(officer.publicKey) })).applications;
  assert.ok(waiting);
  assert.deepEqual(
    [waiting.application, waiting.name, waiting.record, waiting.reason, waiting.missing, waiting.warnings, more],
    [lodged.application, "notify", "KT4711", "APPROVALS", [{ as: "officer" }], undefined, []],
  );
  assert.deepEqual((await anybody.applications("land", { party: partyOf(ana.publicKey) })).applications, []);
  assert.deepEqual((await anybody.record("land", "KT4711")).applications, [waiting]);
  assert.deepEqual((await registrar.applications("land", { record: "KT4711" })).applications[0]?.warnings, []);
  assert.equal((await sign(lodged, officer)).state, "registered");
  assert.deepEqual((await anybody.record("land", "KT4711")).applications, []);
  const { applications } = await anybody.applications("land", { state: "registered" });
  assert.deepEqual(
    applications.map(({ application }) => application),
    [lodged.application],
  );

  const all: number[] = [];
  for (let at = 0; at < 53; at++) {
    const one = await apply("KT4712");
    await sign(one, officer); // only a few of a stranger's applications are listed
    all.unshift(one.application);
  }
  const first = await anybody.applications("land", { record: "KT4712" });
  const second = await anybody.applications("land", { record: "KT4712", before: first.next ?? 0 });
  const listed = [...first.applications, ...second.applications].map(({ application }) => application);
  assert.deepEqual([listed, first.applications.length, second.next], [all, 50, undefined]);
});

test("an office holder's application appears on the work list of those who must approve it", async (t) => {
  const { server, registrar, administrator, apply, approve } = await startRegister(t);
  const [clerk, officer, other] = [createPerson(), createPerson(), createPerson()];
  await administrator.proposeOfficials("births", { clerk: [clerk.party], officer: [officer.party, other.party] });
  const birth = { register: "births", record: "B17" };
  const set = { "date-of-birth": daysAgo(30) };
  await countyAt(server).apply({ about: ["births", "B17", "declare"], change: [opening], set }, clerk);
  const awaiting = async ({ party }: typeof clerk): Promise<number[]> =>
    (await registrar.applications("births", { party })).applications.map(({ application }) => application);
  for (const applicant of [clerk, officer]) {
    const asked = await apply({ ...birth, name: "register", change: [] }, applicant);
    assert.deepEqual([asked.state, asked.missing], ["waiting", [{ as: "officer" }]]);
    assert.deepEqual(await awaiting(other), [asked.application]);
    if (applicant === officer) assert.equal((await approve(asked, other)).state, "registered");
    else await registrar.refuse("births", asked.application, "for the next one");
  }
});
