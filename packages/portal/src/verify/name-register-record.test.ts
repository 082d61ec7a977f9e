/** How a verdict names a register's record. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { verifyInput } from "./verify-input.ts";

test("an extract's register has the title of its signed rules, also offline, and only if they are proven", async (t) => {
  const { url, token, notary } = await startTestServer(t);
  const client = createRegisterClient({ url, token });
  await client.importRecords("births", { records: [{ number: "B17", holders: [], fields: { name: "Ana Díaz" } }] });
  const { pdf, proof } = await client.extract("births", "B17");
  const { origin, verifierKeys, receiptKeyUri: receiptKey } = notary;
  const trust = { pins: [{ origin, verifierKeys, receiptKey, firstSeen: "2026-11-22T10:00:00.000Z" }] };
  const input = { notary: undefined, trust, hash: encodeHex(sha256(pdf)) };
  const { registerTitle, record } = await verifyInput({ ...input, proof });
  assert.deepEqual([registerTitle, record], ["Register of births", "B17 (Births)"]);

  const retitled = Buffer.from(proof);
  retitled.write("Register of deaths", retitled.indexOf("Register of births"));
  assert.equal((await verifyInput({ ...input, proof: retitled })).registerTitle, undefined);
});
