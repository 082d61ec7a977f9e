// Applications over HTTP: signers need no account, and a stranger can neither block a record nor learn a name.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { decodeBase64Url, encodeBase64Url, encodeHex, sha256 } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import {
  type Change,
  encodeStep,
  hashOfValue,
  nameFieldOf,
  parseStep,
  partyOf,
  signApproval,
} from "@attestry/core/register";
import { createIssuer, startTestServer } from "../../../server/test-kit/notary.ts";

const day = 24 * 3600;

test("a name supplied with an application is stored if the step is registered, and deleted otherwise", async (t) => {
  let now = Date.parse("2026-06-01T12:00:00Z");
  const server = await startTestServer(t, { clock: () => now });
  const registrar = createRegisterClient({ url: server.url, token: server.token });
  const anybody = createRegisterClient({ url: server.url });
  const [clerk, ana, stranger] = [createIssuer(), createIssuer(), createIssuer()].map(({ signer }) => signer);
  assert.ok(clerk && ana && stranger);
  await registrar.appoint("births", "officer", [partyOf(clerk.publicKey)]);
  const [births] = (await anybody.registers()).filter(({ name }) => name === "births");
  const party = partyOf(ana.publicKey);
  const field = nameFieldOf(party);
  const salt = new Uint8Array(16);

  const lodge = (record: string, more: object = {}) => {
    const set: Change = { verb: "set", field, digest: hashOfValue(salt, field, `Ana of ${record}`) };
    const change: Change[] = [{ verb: "open", holders: [], ...more }, set];
    const about = { register: "births", record, version: 0, name: "declare", rules: births?.rules ?? "" };
    const draft = { ...about, change, instruments: [], applicant: party, at: { number: 0, time: 0 } };
    const value = { salt: encodeBase64Url(salt), field, value: `Ana of ${record}` };
    return anybody.apply("births", encodeStep(draft), [value, value]); // a repeated value is stored once
  };
  const sign = async (application: number, step: string, signer: typeof ana, client = anybody) =>
    client.approve("births", application, await signApproval(encodeHex(sha256(decodeBase64Url(step))), signer));

  // Numbers with a trailing space are refused, because SQL Server ignores that space in comparisons.
  const padded = { code: "MALFORMED_STEP", message: /"Q?1 " ends with a space/ };
  await assert.rejects(lodge("1 "), padded);
  await assert.rejects(lodge("1", { parcels: [{ number: "Q1 ", area: 25 }] }), padded);

  const first = await lodge("1");
  assert.equal(parseStep(decodeBase64Url(first.step)).at.time * 1000, now);
  await assert.rejects(sign(first.application, first.step, stranger), { code: "NOT_FOUND" });
  assert.equal(
    (await sign(first.application, first.step, stranger, registrar)).state,
    "received",
    "a stranger's signature counts for nothing",
  );
  assert.equal((await sign(first.application, first.step, ana)).state, "waiting");
  await assert.rejects(sign(first.application, (await lodge("2")).step, clerk, registrar), {
    code: "VERIFY_SIGNATURE",
  });
  assert.equal((await sign(first.application, first.step, clerk)).state, "registered");

  now += 2 * day * 1000;
  await lodge("3");
  await assert.rejects(registrar.application("births", first.application + 1), { code: "NOT_FOUND" });
  const database = new DatabaseSync(join(server.data, "registers.db"), { readOnly: true });
  const count = (table: string): unknown => database.prepare(`SELECT count(*) AS count FROM ${table}`).get()?.["count"];
  assert.deepEqual([count("secrets"), count("applied_secrets")], [1, 1]);
  database.close();
});

test("a step that could never be registered is refused at once, and only a registrar can refuse an application", async (t) => {
  const server = await startTestServer(t);
  const anybody = createRegisterClient({ url: server.url });
  const [land] = await anybody.registers();
  const party = "a".repeat(64);
  const about = {
    register: "land",
    record: "1",
    version: 3,
    name: "transfer",
    rules: land?.rules ?? "",
    instruments: [],
  };
  const change: Change[] = [{ verb: "end", entry: "1.0" }];
  const step = encodeStep({ ...about, change, applicant: party, at: { number: 0, time: 0 } });
  const { state, reason, message } = await anybody.apply("land", step, []);
  assert.deepEqual([state, reason], ["refused", "RECORD"]);
  assert.match(message, /no record 1/);
  await assert.rejects(anybody.apply("land", step.slice(1), []), { code: "MALFORMED_STEP" });
  for (const attempt of [
    () => anybody.refuse("land", 1, "because"),
    () => anybody.appoint("land", "officer", [party]),
    () => anybody.importRecords("land", { records: [] }),
    () => anybody.extract("land", "1"),
    () => anybody.find("land", { holder: "A" }),
  ])
    await assert.rejects(attempt, { code: "POLICY_UNAUTHORISED" });
});
