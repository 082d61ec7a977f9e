// An exhibit that is in two cases: neither case's staff, nor its recipients, learn of the other.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { decodeBase64, encodeHex, parseCustodyEvent, parseProofFile, readCustody, sha256 } from "@attestry/core";
import type { Principal } from "../../../../notary/src/access/roles.ts";
import { createApp } from "../../../../server/src/app/app.ts";
import { eventually } from "../../../../server/test-kit/bare-features.ts";
import type { Json } from "../../../../server/test-kit/http/programs.ts";
import { unpack } from "../../../test-kit/disclosure.ts";
import { custodian, openDisclosureFixture } from "../../../test-kit/disclosure-fixture.ts";
import { createDisclosureService } from "../disclosure-service.ts";

const ana = custodian("Ana");
const custodianOf = (...numbers: string[]): Principal => ({
  ...custodian(`Custodian ${numbers.length}`),
  roles: new Set(),
  caseRoles: numbers.map((caseNumber) => ({ role: "custodian", caseNumber })),
});
const [adult, juvenile] = [custodianOf("100"), custodianOf("200")];
const secret = /Juvenile|Kim Lawyer/;

test("an exhibit of two cases", async (t) => {
  const { deps, store, addRow } = await openDisclosureFixture(t);
  const { notary, access, vault } = deps;
  const disclosureService = createDisclosureService(deps);
  t.after(disclosureService.close);
  let caller = ana;
  const app = await createApp({
    notary,
    vault,
    disclosureService,
    access: { ...access, identify: async () => caller },
  });
  t.after(() => app.close());

  function send(who: Principal, url: string, body?: object) {
    caller = who;
    const headers = { host: "localhost:8080" };
    return app.inject({ method: body ? "POST" : "GET", url: `/v1/${url}`, headers, ...(body && { body }) });
  }
  async function ask(...request: Parameters<typeof send>): Promise<Json> {
    let answer: Json = {};
    await eventually("the package is made", async () => {
      answer = (await send(...request)).json();
      return answer.progress === undefined;
    });
    return answer;
  }
  async function storeIn(...cases: string[]): Promise<string> {
    const { id } = await store();
    for (const number of cases) await vault.addCase(id, number, { who: "Ana", purpose: "filing" });
    return id;
  }
  const video = await storeIn("100", "200");
  const requestOf = (more: object) => ({ key: randomUUID(), exhibits: [video], purpose: "State v. Doe", ...more });
  const disclose = (who: Principal, more: object) =>
    ask(who, "disclosures", requestOf({ recipient: "D. Counsel", days: 30, ...more }));
  async function pack(who: Principal, more: object = {}) {
    const { package: made } = await ask(who, "packages", requestOf(more));
    const files = await unpack((await send(who, `packages/${made.id}`)).rawPayload);
    return { files, text: Buffer.concat([...files.values()]).toString() };
  }
  const listed = async (who: Principal, query: string) =>
    (await ask(who, `disclosures?${query}`)).disclosures.map(({ id }: Json) => id);

  const { disclosure: own } = await disclose(adult, {});
  const { disclosure: other } = await disclose(ana, { case: "200", recipient: "Kim Lawyer", purpose: "Juvenile K.L." });
  await pack(juvenile, { purpose: "Juvenile court" });
  await send(juvenile, `objects/${video}/content?purpose=Juvenile+hearing`);
  await send(juvenile, `objects/${video}/hold`, { order: "Juvenile order", purpose: "keeping" });
  await send(adult, `objects/${video}/hold`, { order: "Doe order", purpose: "keeping" });
  await send(ana, `objects/${video}/content?purpose=Some+review`);
  const entryOf = async (purpose: string) =>
    (await vault.readCustodyEvents(video)).find(({ event }) => event.purpose === purpose)?.entryIndex;

  await t.test("a disclosure is listed, and withdrawn, only in its own case", async () => {
    assert.deepEqual([own.case, other.case], ["100", "200"]);
    assert.deepEqual(await listed(ana, "case=100"), [own.id]);
    assert.deepEqual(await listed(ana, `exhibit=${video}`), [other.id, own.id]);
    assert.deepEqual(await listed(adult, `exhibit=${video}`), [own.id]);
    assert.equal((await ask(adult, `disclosures/${other.id}/withdrawal`, {})).code, "NOT_FOUND");
    assert.equal((await ask(juvenile, `disclosures/${other.id}/withdrawal`, {})).state, "withdrawn");
  });

  await t.test("the staff of one case see the other's events only as withheld, and no gap", async () => {
    const custody = await ask(adult, `objects/${video}/custody`);
    const bytes = custody.events.map(({ event }: Json) => Buffer.from(event, "base64").toString());
    assert.doesNotMatch(JSON.stringify([custody, bytes]), /Juvenile|Kim Lawyer|Some review/);
    assert.match(bytes.join(), /Doe order/);
    assert.equal(custody.events.length + custody.withheld.length, (await vault.readCustodyEvents(video)).length);
    const problemsOf = (listing: Json) => readCustody(video, listing as never).flatMap(({ problem }) => problem ?? []);
    assert.deepEqual(problemsOf(custody), []);
    assert.deepEqual(problemsOf({ ...custody, withheld: custody.withheld.slice(1) }), ["gap"]);
    assert.equal((await ask(ana, `objects/${video}/custody`)).withheld, undefined);
    assert.doesNotMatch(
      (await send(ana, `objects/${video}/custody?forOutsider=true`)).body,
      /Juvenile|v\. Doe|Doe order/,
    );
  });

  await t.test("they neither read nor lift the other case's hold", async () => {
    assert.deepEqual((await ask(adult, `objects/${video}`)).holds, [`Disclosure ${own.id}`, "Doe order", "Withheld"]);
    const lift = (order: string) => ask(adult, `objects/${video}/release`, { order, purpose: "tidying" });
    assert.deepEqual([(await lift("Juvenile order")).code, (await lift("Doe order")).id], ["NOT_FOUND", video]);
  });

  await t.test("a package has the other case's events only as hashes, which close the chain", async () => {
    const { files, text } = await pack(ana, { case: "100" });
    assert.doesNotMatch(text, /Juvenile|Kim Lawyer|Some review/);
    assert.match(text, /D\. Counsel/);
    const records = await vault.readCustodyEvents(video);
    const { events: withheld } = JSON.parse(String(files.get("exhibit-001/custody/withheld.json")));
    for (const { sequence, hash, proof } of withheld) {
      assert.equal(hash, encodeHex(sha256(records[sequence]?.bytes as Uint8Array)));
      assert.equal(encodeHex(parseProofFile(decodeBase64(proof)).statement.digest), hash);
      assert.ok(String(files.get("exhibit-001/custody-report.html")).includes(hash));
    }
    const shown = [...files].flatMap(([path, bytes]) => (path.endsWith(".cbor") ? parseCustodyEvent(bytes) : []));
    const sequences = [...shown, ...withheld].map(({ sequence }) => sequence).sort((a, b) => a - b);
    assert.deepEqual(sequences, [...records.keys()]);
  });

  await t.test("a package of no case shows neither, but its own making", async () => {
    const { text } = await pack(ana, { purpose: "Internal review" });
    assert.doesNotMatch(text, /Juvenile|Kim Lawyer|v\. Doe|Doe order|D\. Counsel/);
    assert.match(text, /data-action="exported"/);
  });

  await t.test("the sender sees each event beforehand, and decides on those that may be of either case", async () => {
    const preview = await ask(ana, "packages/preview", { exhibits: [video], case: "100" });
    const stateOf = (text: string) => preview.exhibits[0].events.find(({ purpose }: Json) => purpose === text).state;
    assert.deepEqual(["State v. Doe", "Juvenile K.L.", "Some review"].map(stateOf), ["shown", "withheld", "undecided"]);
    assert.deepEqual([preview.case, preview.cases], ["100", ["100", "200"]]);
    const limitedPreview = await ask(adult, "packages/preview", { exhibits: [video] });
    assert.doesNotMatch(JSON.stringify(limitedPreview), /Juvenile|Kim Lawyer|Some review|"200"|undecided/);
    const reveal = [await entryOf("Some review")];
    const { text } = await pack(ana, { case: "100", reveal, withhold: [await entryOf("filing")] });
    assert.match(text, /Some review/);
    assert.doesNotMatch(text, secret);
    assert.doesNotMatch(text, /data-action="stored"/);
    const refusals: [Principal, object][] = [
      [adult, { reveal }],
      [ana, { case: "100", reveal: [await entryOf("Juvenile K.L.")] }],
      [ana, { case: "100", withhold: [0] }],
    ];
    for (const [who, more] of refusals) assert.equal((await ask(who, "packages", requestOf(more))).data.fault, "event");
  });

  await t.test("a package is refused for a case that is not the sender's, or not each exhibit's", async () => {
    const refusals: [Principal, object][] = [
      [adult, { case: "200" }],
      [ana, { case: "300" }],
      [ana, { case: "100", exhibits: [video, await storeIn("200")] }],
      [custodianOf("100", "200"), {}],
    ];
    for (const [who, more] of refusals) assert.equal((await disclose(who, more)).data.fault, "case");
  });

  await t.test("what left the agency before an exhibit had a case is not taken for that case's", async () => {
    const id = await storeIn();
    await disclose(ana, { exhibits: [id], recipient: "Kim Lawyer" });
    assert.match((await pack(ana, { exhibits: [id] })).text, secret);
    await vault.addCase(id, "100", { who: "Ana", purpose: "filing" });
    assert.doesNotMatch((await pack(ana, { exhibits: [id] })).text, secret);
    assert.deepEqual(await listed(adult, `exhibit=${id}`), []);
  });

  await t.test("a redacted copy, which is filed in each case of its original, keeps why it was made", async () => {
    const [forJuvenile, forEither] = [await storeIn(), await storeIn()];
    const caseId = (await vault.findCase("200"))?.id;
    await vault.fileWithSource(forJuvenile, video, { who: "Ana", purpose: "Juvenile release", caseId });
    await vault.fileWithSource(forEither, video, { who: "Ana", purpose: "Juvenile, perhaps" });
    const exhibits = [forJuvenile, forEither];
    assert.match((await send(adult, "packages", requestOf({ exhibits }))).body, /play or show it there/);
    for (const id of exhibits) await vault.read(id, { who: "Ana", purpose: "review" }, { start: 0, end: 0 });
    assert.doesNotMatch((await pack(adult, { exhibits })).text, secret);
    assert.match((await pack(juvenile, { exhibits: [forJuvenile] })).text, /Juvenile release/);
  });

  await t.test("taking an exhibit out of a case does not uncover that case", async () => {
    await vault.removeCase(video, "200", { who: "Ana", purpose: "Juvenile is done" });
    assert.doesNotMatch((await pack(adult)).text, secret);
  });

  await t.test("a disclosure of an earlier version is of the cases that its exhibits shared", async () => {
    const [both, single] = [await storeIn("100", "200"), await storeIn("100")];
    const unclear = await addRow({ exhibits: both, objects: both });
    const clear = await addRow({ exhibits: `${both} ${single}`, objects: `${both} ${single}` });
    assert.deepEqual(await listed(adult, `exhibit=${both}`), [clear.id]);
    assert.deepEqual(await listed(custodianOf("100", "200"), `exhibit=${both}`), [clear.id, unclear.id]);
  });

  await t.test("the same key with another body is a conflict", async () => {
    const exhibits = [await storeIn()];
    for (const [url, more] of [
      ["packages", {}],
      ["disclosures", { recipient: "D. Counsel", days: 30 }],
    ] as const) {
      const request = requestOf({ exhibits, ...more });
      const first = await ask(ana, url, request);
      assert.equal((await send(ana, url, { ...request, purpose: "Another" })).statusCode, 409);
      assert.deepEqual(await ask(ana, url, request), first);
    }
  });
});
