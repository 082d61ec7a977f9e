import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { emptyTrust, sha256 } from "@attestry/core";
import { run, startSuite } from "../../test-kit/program.ts";
import { checkServedProof, reachPinnedLog } from "./served-proof.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const options = { server: notary.url, data: join(home, "reader") };

test("a served proof must be of the expected content and kind, in that log, under its pinned keys", async () => {
  writeFileSync(join(home, "deed"), "deed");
  await run(["notarize", "deed", "--type", "text/plain", ...notaryArgs], { home });
  const proof = readFileSync(join(home, "deed.proof"));
  const log = await reachPinnedLog(options);
  await checkServedProof(proof, { digest: sha256(Buffer.from("deed")), contentType: "text/plain" }, log, "it");
  await assert.rejects(checkServedProof(proof, { digest: sha256(proof) }, log, "it"), /other content/);
  await assert.rejects(checkServedProof(proof, { contentType: "text/csv" }, log, "it"), /another kind/);
  await assert.rejects(checkServedProof(proof, {}, { ...log, origin: "other.example" }, "it"), /is not valid/);
  await assert.rejects(checkServedProof(proof, {}, { ...log, trust: emptyTrust }, "it"), /is not valid/);
});

test("a notary that shows other keys than the pinned ones is refused", async () => {
  await reachPinnedLog(options);
  const path = join(options.data, "known-logs.json");
  const { logs } = JSON.parse(readFileSync(path, "utf8"));
  logs[0].receiptKey = logs[0].receiptKey.replace(/[\w-]{43}$/, "A".repeat(43));
  writeFileSync(path, JSON.stringify({ logs }));
  await assert.rejects(reachPinnedLog(options), { code: "VERIFY_UNTRUSTED" });
});
