import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { encodeStep } from "@attestry/core/register";
import { loadNotaryIssuer } from "../../../notary/src/access/notary-issuer.ts";
import { now, startTestServer } from "../../../server/test-kit/notary.ts";
import { createAdmissionLog } from "./admissions.ts";

test("a notary knows when another one that shares the register applied for a step again", async (t) => {
  const { notary, data } = await startTestServer(t);
  let time = now() - 60;
  const issuer = await loadNotaryIssuer({ notary, path: join(data, "keys", "own.pem"), now: () => time });
  const open = () => createAdmissionLog({ issuer, notary, isShared: true });
  const [one, other] = [open(), open()];
  const hash = "1".repeat(64);
  const about = { register: "land", record: "KT1", version: 1, name: "transfer", change: [], instruments: [] };
  const parsed = { ...about, rules: hash, applicant: hash, at: { number: 0, time: 0 } };
  const step = { step: parsed, bytes: encodeStep(parsed) };
  assert.equal(await one.findTime(step), undefined);
  const first = await one.add(step, "register:land/KT1");
  assert.equal(await other.findTime(step), first);
  time += 30;
  await other.add(step, "register:*");
  assert.deepEqual([await one.findTime(step), await other.findTime(step)], [first + 30, first + 30]);
});
