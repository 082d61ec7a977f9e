// The printer keeps its thread from paper to paper, and nothing of one paper reaches the next.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Worker } from "node:worker_threads";
import { encodeUtf8, sha256, signStatement } from "@attestry/core";
import { testLog, testSigner } from "../../../core/test-kit/log.ts";
import { createPrinter, type PrintRequest } from "./printer.ts";

const time = 1_780_315_200;

async function createRequest(subject: string): Promise<PrintRequest> {
  const log = testLog("log.example.gov/1", time);
  const claims = { issuer: "https://clerk.example.gov", subject, issuedAt: time, digest: sha256(encodeUtf8(subject)) };
  const proof = await log.proof(await log.append(await signStatement(claims, testSigner())));
  const paper = { language: "en", base: "https://notary.example.gov", now: time } as const;
  return { ...paper, proof, trust: log.trust, revokedIssuers: [], registeredAt: time };
}

test("a paper is the same whatever the thread has printed before", async (t) => {
  const printer = createPrinter();
  t.after(printer.close);
  const postMessage = t.mock.method(Worker.prototype, "postMessage");
  const request = await createRequest("Deed for a field of Nguyễn");
  const first = await printer.print(request);
  // The ligature and the hard space have the same glyphs as the other paper's letters and spaces.
  await printer.print(await createRequest("Sealed\u00a0\ufb01le of Ζωή Иванова"));
  await new Promise((resolve) => setTimeout(resolve)); // a thread that is not kept has ended by now
  assert.deepEqual(await printer.print(request), first);
  assert.equal(new Set(postMessage.mock.calls.map((call) => call.this)).size, 1);
});
