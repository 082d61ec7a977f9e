/** Sealed PDFs through the program: sealing, verifying, refreshing and revoking. */
import assert from "node:assert/strict";
import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { type Json, run, runJson, startSuite } from "../../test-kit/program.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const at = (name: string): string => join(home, name);
const online = (...args: string[]) => runJson([...args, ...notaryArgs], { home });
const offline = async (file: string): Promise<Json> =>
  (await runJson(["verify", file, "--offline", "--data", notary.data], { home })).values[0];

test("a sealed PDF verifies alone, is refreshed in place, and shows its revocation offline", async () => {
  const deed = testPdf("Deed 1");
  writeFileSync(at("deed.pdf"), deed, { mode: 0o600 });
  const [sealed] = (await online("seal", "deed.pdf", "--subject", "2026-1")).values;
  assert.deepEqual([sealed.status, sealed.out], ["sealed", "deed.sealed.pdf"]);
  assert.ok(readFileSync(at("deed.pdf")).equals(deed) && !existsSync(at("deed.pdf.proof")));
  const { verdict, proof, statement, currentAsOf } = await offline("deed.sealed.pdf");
  assert.deepEqual(
    [verdict, proof, statement.subject, currentAsOf],
    ["verified", "the file itself", "2026-1", undefined],
  );
  assert.match((await run(["find", "deed.sealed.pdf", ...notaryArgs], { home })).stdout, /2026-1/);

  assert.equal((await online("proof", "refresh", "deed.sealed.pdf")).values[0].changed, true);
  assert.ok((await offline("deed.sealed.pdf")).currentAsOf);
  assert.ok(readFileSync(at("deed.sealed.pdf")).subarray(0, deed.length).equals(deed));
  assert.equal(statSync(at("deed.sealed.pdf")).mode & 0o077, 0, "others cannot read what they could not read before");

  assert.equal((await online("revoke", "deed.sealed.pdf", "--reason", "issued in error")).code, 0);
  assert.equal((await online("verify", "deed.sealed.pdf")).values[0].verdict, "revoked");
  await online("proof", "refresh", ".");
  assert.equal((await offline("deed.sealed.pdf")).verdict, "revoked");
});

test("refreshing the proof beside a sealed PDF says that the proof inside is still needed offline", async () => {
  writeFileSync(at("lease.pdf"), testPdf("Lease 1"));
  await online("seal", "lease.pdf");
  await online("notarize", "lease.sealed.pdf", "lease.pdf");
  const refresh = async (file: string) => (await run(["proof", "refresh", file, ...notaryArgs], { home })).stdout;
  assert.match(await refresh("lease.sealed.pdf"), /The proof inside the PDF is unchanged/);
  assert.deepEqual((await offline("lease.sealed.pdf")).standing, { state: "unknown", cause: "source" });
  assert.doesNotMatch(await refresh("lease.pdf"), /inside/);
});
