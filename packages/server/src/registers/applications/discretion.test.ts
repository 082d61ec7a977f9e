// After an adoption nothing that is public tells the old record from one that was merely corrected.
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBase64Url, encodeHex, type Signer, sha256 } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { type Change, encodeStep, fieldDigest, parseStep, partyOf, signApproval } from "@attestry/core/register";
import { createIssuer, startTestServer } from "../../../test-kit/notary.ts";

test("a neighbour cannot tell an adoption from a correction", async (t) => {
  const server = await startTestServer(t);
  const registrar = createRegisterClient({ url: server.url, token: server.token });
  const anybody = createRegisterClient({ url: server.url });
  const [officer, senior, judge] = [createIssuer().signer, createIssuer().signer, createIssuer().signer];
  await registrar.proposeOfficials("births", {
    officer: [partyOf(officer.publicKey)],
    senior: [partyOf(senior.publicKey)],
    court: [partyOf(judge.publicKey)],
  });
  const fields = { name: "Ana" };
  const records = ["B1", "B2"].map((number) => ({ number, holders: [], fields }));
  assert.equal((await registrar.importRecords("births", { records })).imported, 2);

  const digest = fieldDigest(new Uint8Array(16), "name", "x");
  const take = async (record: string, name: string, change: Change[], signers: Signer[]): Promise<string> => {
    const [first] = signers as [Signer];
    const { hash: rules } = await anybody.rules("births");
    const about = { register: "births", rules, record, version: 1, name, change, instruments: ["1".repeat(64)] };
    const draft = { ...about, applicant: partyOf(first.publicKey), at: { number: 0, time: 0 } };
    const { application, step } = await anybody.apply("births", encodeStep(draft), []);
    let state = "";
    for (const signer of signers) {
      if (name === "replace") await assert.rejects(anybody.application("births", application), { code: "NOT_FOUND" });
      const approval = await signApproval(encodeHex(sha256(decodeBase64Url(step))), signer);
      state = (await anybody.approve("births", application, approval)).state;
    }
    return state;
  };
  const closed: Change[] = [{ verb: "close" }, { verb: "link", kind: "adoption", digest }];
  assert.equal(await take("B1", "replace", closed, [judge, officer, senior]), "registered");
  assert.equal(await take("B2", "correct", [{ verb: "set", field: "note", digest }], [judge, officer]), "registered");
  assert.equal((await registrar.record("births", "B1")).state, "closed");

  /** Without what differs between any two records. */
  const look = async (number: string): Promise<unknown> => {
    const record = await anybody.record("births", number);
    const [found] = await anybody.search("births", number);
    const steps = record.steps.map(({ version, name }) => [version, name]);
    return [record.state, record.version, record.holders, record.entries, record.applications, steps, found?.state];
  };
  assert.deepEqual(await look("B1"), await look("B2"));
  const { applications } = await anybody.applications("births");
  assert.deepEqual(
    applications.map(({ record, name, state, message }) => [record, name, state, message]),
    [
      ["B2", "change", "registered", ""],
      ["B1", "change", "registered", ""],
    ],
  );
  const decided = await Promise.all(applications.map(({ application }) => anybody.application("births", application)));
  assert.deepEqual(
    decided.map(({ step }) => parseStep(decodeBase64Url(step))).map(({ name, change }) => [name, change]),
    [
      ["change", []],
      ["change", []],
    ],
  );
  assert.equal((await server.fetch("/v1/registers/births/news")).status, 403);
});
