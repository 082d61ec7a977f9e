// An extract depends on its history: without it, or with another record's, the verdict is never positive.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Evidence, encodeProofFile, parseProofFile, sha256, verify, withTreeEvidence } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { encodeHistory, type History, parseHistory } from "@attestry/core/register";
import { startTestServer, trustIn } from "../../../../server/test-kit/notary.ts";

test("a missing, foreign or edited history is reported", async (t) => {
  const server = await startTestServer(t);
  const client = createRegisterClient({ url: server.url, token: server.token });
  const records = ["1", "2"].map((number) => ({ number, holders: [{ name: "A. Moreau", share: [1, 1] as const }] }));
  await client.importRecords("land", { records });
  const { pdf, proof } = await client.extract("land", "1");
  const other = parseProofFile((await client.extract("land", "2")).proof).evidence.history;
  const { statement, evidence, receipts } = parseProofFile(proof);
  const { history, ...bare } = evidence;
  assert.ok(history && other);

  const judge = async (changed: Evidence): Promise<unknown[]> => {
    const parts = { statement, evidence: changed, receipts: receipts.map((one) => withTreeEvidence(one, {})) };
    const report = await verify({ proof: encodeProofFile(parts), digest: sha256(pdf), trust: trustIn(server.notary) });
    return [report.verdict, report.checks.find(({ name }) => name === "register")?.status];
  };
  const edited = (edit: (whole: History) => Partial<History>): Evidence => {
    const whole = parseHistory(history);
    return { ...bare, history: encodeHistory({ ...whole, ...edit(whole) }) };
  };
  assert.deepEqual(await judge(evidence), ["verified", "pass"]);
  assert.deepEqual(await judge(bare), ["incomplete", "unknown"]);
  assert.deepEqual(await judge({ ...bare, history: other }), ["invalid", "fail"]);
  assert.deepEqual(await judge({ ...bare, history: history.slice(1) }), ["invalid", "fail"]);
  assert.deepEqual(await judge(edited(() => ({ steps: [] }))), ["invalid", "fail"]);
  assert.deepEqual(await judge(edited(() => ({ rules: [] }))), ["invalid", "fail"]);
  const laxer = edited(({ rules }) => ({ rules: rules.map((one) => ({ ...one, text: `${one.text} ` })) }));
  assert.deepEqual(await judge(laxer), ["invalid", "fail"]);
  const unproven = edited(({ steps, rules }) => ({
    steps: steps.map((one) => ({ ...one, proof: rules[0]?.proof ?? one.proof })),
  }));
  assert.deepEqual(await judge(unproven), ["invalid", "fail"]);
});
