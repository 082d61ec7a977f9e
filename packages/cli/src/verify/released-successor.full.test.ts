/** A successor's proofs, with their inherited evidence, in mirrors and in released programs. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { parseProofFile } from "@attestry/core";
import { findSamples } from "../../../core/test-kit/samples.ts";
import { serve } from "../../../notary/test-kit/tsa.ts";
import { awaitCosigned, createOffices, recordDeed, restoreOffice } from "../../../server/test-kit/confirmed-offices.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { pairOffices, startOffice } from "../../../server/test-kit/pairing.ts";
import { environment, run } from "../../test-kit/program.ts";
import { installProgram } from "../../test-kit/released-program.ts";
import { installVerifier, safeReleases } from "../../test-kit/released-verifier.ts";

test("released programs accept a proof with inherited evidence, and a mirror keeps that evidence", {
  skip: safeReleases.skip,
}, async (t) => {
  const home = temporaryFolder(t);
  let { alder, birch, passDays } = await createOffices(t);
  const { index } = await recordDeed(alder, "Lot 7");
  await awaitCosigned(alder);
  birch = await birch.restart({}, () => passDays(300));
  alder = await restoreOffice(t, alder);
  await pairOffices(alder, birch);
  const proof = await alder.notary.proofFile(index);
  assert.ok(parseProofFile(proof).receipts.some(({ evidence }) => evidence.inherited));
  const files = { "deed.txt": "Lot 7", "deed.txt.proof": proof, "copy.txt": "Lot 7" };
  for (const [name, content] of Object.entries(files)) await writeFile(join(home, name), content);
  await writeFile(join(home, "trust.json"), await (await alder.fetch("/trust.json")).text());
  for (const archive of safeReleases.list())
    assert.deepEqual(await installVerifier(archive, home)(["deed.txt"], "--offline"), { "deed.txt": "verified" });

  const mirror = ["mirror", alder.url, "--to", "site"];
  // The mirror's first files are by a release that did not know inherited evidence.
  const released = installProgram(findSamples("released/d8120070/attestry-0.5.0.tgz").path(), home);
  await promisify(execFile)(released, mirror, { cwd: home, env: environment({ home }) });
  await recordDeed(alder, "Lot 8");
  const copied = await run(mirror, { home });
  assert.equal(copied.code, 0, copied.stderr);
  const site = await serve(t, ({ url = "" }, response) => {
    readFile(join(home, "site", url.replace(/\?.*/, ""))).then(
      (bytes) => response.end(bytes),
      () => response.writeHead(404).end(),
    );
  });
  const asked = ["verify", "copy.txt", "--trust", "trust.json", "--server", new URL(site).origin, "--json"];
  const report = JSON.parse((await run(asked, { home })).stdout);
  assert.equal(report.verdict, "verified", report.summary);
  assert.equal(report.lateConfirmation, undefined);
});

test("released programs accept a trust file in which a restored partner's two names share one vote", {
  skip: safeReleases.skip,
}, async (t) => {
  const home = temporaryFolder(t);
  const { alder, birch } = await createOffices(t);
  const cedar = await startOffice(t, "Cedar County", {
    witnessWait: 1,
    clockIsRight: true,
    origin: "cedar.example/log",
  });
  await pairOffices(alder, cedar);
  async function saveDeed(name: string): Promise<void> {
    const { index } = await recordDeed(alder, name);
    await awaitCosigned(alder);
    await writeFile(join(home, name), name);
    await writeFile(join(home, `${name}.proof`), await alder.notary.proofFile(index));
  }
  await saveDeed("before.txt");
  await pairOffices(alder, await restoreOffice(t, birch));
  await saveDeed("after.txt");

  const trust = await (await alder.fetch("/trust.json")).text();
  const { threshold, members } = JSON.parse(trust).quorum;
  assert.deepEqual({ threshold, votes: members.length }, { threshold: 2, votes: 2 });
  await writeFile(join(home, "trust.json"), trust);
  const expected = { "before.txt": "verified", "after.txt": "verified" };
  for (const archive of safeReleases.list())
    assert.deepEqual(await installVerifier(archive, home)(Object.keys(expected), "--offline"), expected);
});
