// A camera signs as it records, and a stranger finds a cut: node main.mjs. docs/start/camera.md walks through it.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { findFreePort, getJson, run, sampleVideo, start, stopAll } from "./commands.mjs";
import { splitVideo } from "./video.mjs";

// These lines change for other hardware, storage or ledgers.
const keyOptions = [];
const attestOptions = [];
const ledgerOptions = [];
const databaseOptions = [];
const vault = {};
const readStoredBytes = (id) => readFileSync(join("notary", "objects", id.slice(0, 2), id));

// Each party has a data folder of its own, inside a new temporary folder.
process.chdir(mkdtempSync(join(tmpdir(), "attestry-camera-")));
for (const party of ["notary", "camera", "stranger"]) mkdirSync(party, { mode: 0o700 });

try {
  console.log("1. The office starts a notary, and enrolls a camera.");
  writeFileSync("notary/vault.json", JSON.stringify(vault));
  const notary = start("up --data notary --port 0 --anchor-every 1", ...ledgerOptions, ...databaseOptions);
  const { url, anchoring } = await notary.waitFor((printed) => printed.endsWith("\n") && JSON.parse(printed));
  assert.ok(anchoring.length > 0, "The notary has no chain. Install Attestry with its optional dependencies.");
  const asOffice = ["--server", url, "--data", "notary"];
  const asCamera = ["--server", url, "--data", "camera", ...keyOptions];
  const { code } = await run("devices add cam-7", ...asOffice);
  await run("devices enroll", code, ...asCamera);

  console.log("\n2. The camera signs as it records.");
  const { recording, proof } = await record(asCamera);

  console.log("\n3. The recording is stored encrypted.");
  await fetchStoredCopy(recording, proof, asOffice);

  console.log("\n4. Its thumbprint is anchored on the chain.");
  writeFileSync("stranger/video.mp4.proof", readFileSync(proof));
  const anchors = await waitForAnchor("stranger/video.mp4.proof", asOffice);
  await writeTrustFile(anchors, asOffice);

  console.log("\n5. A stranger verifies it offline, with only the video, its proof and the trust file.");
  await notary.stop();
  assert.equal(await getJson(`${url}/v1/status`), undefined, "The notary still answers.");
  console.log("   The notary is stopped.");
  await verifyWhole();

  console.log("\n6. Somebody cuts out four seconds.");
  await verifyCut(8, 12);

  console.log(`\nAll files are in ${process.cwd()}. Delete that folder when you are done.`);
} catch (error) {
  console.error(`\nThe example failed: ${error.message}\nIts files are in ${process.cwd()}.`);
  process.exitCode = 1;
} finally {
  await stopAll();
}

/** Feeds the sample video to the recorder at a camera's pace. Returns the paths of the recording and its proof. */
async function record(asCamera) {
  const port = await findFreePort();
  const command = `record - --name cam-7 --out recordings --store --health ${port}`;
  const recorder = start(command, ...asCamera, ...attestOptions);
  const readHealth = () => recorder.waitFor(() => getJson(`http://127.0.0.1:${port}/health`));
  await readHealth(); // The camera starts once the recorder is ready.
  const { header, seconds } = splitVideo(readFileSync(sampleVideo));
  await recorder.write(header);
  let signed = 0;
  for (const [index, second] of seconds.entries()) {
    await sleep(1000);
    await recorder.write(second);
    if ((index + 1) % 4 !== 0) continue;
    signed = (await readHealth()).sources[0].segments;
    console.log(`   Seconds filmed: ${index + 1}. Segments signed so far: ${signed}.`);
  }
  assert.ok(signed > 0, "The recorder signed nothing while the camera ran.");
  const result = await recorder.finish();
  assert.equal(result.status, "registered", "The recording was not registered.");
  return result;
}

/** Gets the video back from the notary, and compares it with the camera's file and with the bytes in the store. */
async function fetchStoredCopy(recording, proof, asOffice) {
  const { id } = await run("vault get", proof, "--out", "stranger/video.mp4", "--purpose", "example", ...asOffice);
  const video = readFileSync("stranger/video.mp4");
  assert.ok(video.equals(readFileSync(recording)), "The fetched copy is not the camera's recording.");
  console.log(`   The fetched copy equals the camera's recording: ${video.length} bytes.`);
  if (readStoredBytes === undefined) return console.log("   The store's own bytes were not examined.");

  const stored = await readStoredBytes(id);
  assert.ok(stored.length >= video.length, "The store has fewer bytes than the video.");
  const { header, seconds } = splitVideo(video);
  const samples = [header.subarray(0, 32), ...seconds.map((second) => second.subarray(-32))];
  assert.ok(!samples.some((sample) => stored.includes(sample)), "The store has parts of the video in the clear.");
  console.log(`   The video begins with ${video.toString("hex", 0, 16)},`);
  console.log(`   the stored object with ${stored.toString("hex", 0, 16)}.`);
  console.log(`   None of ${samples.length} samples from all over the video is in the store's ${stored.length} bytes.`);
}

/** Adds an anchor to the proof, as soon as there is one. Returns the notary's final anchors. */
async function waitForAnchor(proof, asOffice) {
  const deadline = Date.now() + 180_000;
  while ((await run("proof refresh", proof, ...asOffice)).anchors === 0) {
    assert.ok(Date.now() < deadline, "No anchor came within three minutes.");
    await sleep(2000);
  }
  const { anchors } = await run("anchors --limit 500", ...asOffice);
  return anchors.filter(({ state }) => state === "final");
}

/** Writes the file in which the office names its log, its signers, its ledger and any hardware. */
async function writeTrustFile(anchors, asOffice) {
  const [{ place, about }] = anchors;
  const options = [];
  if (place === "local") {
    // The built-in chain has no validators whose signatures could be checked, so the office lists its blocks.
    const blockHashes = anchors.map(({ blockId }) => `0x${blockId}`);
    const ledger = { kind: "evm", name: "built-in", chainId: about.chainId, contract: about.contract, blockHashes };
    writeFileSync("ledger.json", JSON.stringify(ledger));
    options.push("--ledger-file", "ledger.json");
    console.log("   The chain is the notary's built-in Ethereum chain: one node, for which only the office vouches.");
  } else console.log(`   The chain is the ledger "${place}", outside the notary.`);
  await run("trust new --issuers --out stranger/trust.json", ...options, ...asOffice);

  if (attestOptions.length === 0) return;
  const { entry } = await run("doctor", ...attestOptions);
  const trust = JSON.parse(readFileSync("stranger/trust.json", "utf8"));
  trust.evidence = [{ ...entry, name: "the recorder of cam-7" }];
  writeFileSync("stranger/trust.json", JSON.stringify(trust, null, 2));
}

/** Verifies a file as the stranger does. The exit code of a negative verdict is 1. */
function verify(file, exitCode) {
  const options = "--proof stranger/video.mp4.proof --trust stranger/trust.json --data stranger --offline";
  return start(`verify ${file} ${options}`).finish(exitCode);
}

async function verifyWhole() {
  const { isReliable, verdict, summary, checks, vouchedBy } = await verify("stranger/video.mp4", 0);
  assert.ok(isReliable, summary);
  console.log(`   ${verdict}: ${summary}`);

  const anchor = checks.find(({ name, status }) => name === "anchors" && status === "pass");
  assert.ok(anchor, "The stranger could not confirm the anchor.");
  console.log(`   ${anchor.detail}`);
  if (!vouchedBy.independent) console.log("   Nobody outside the office confirms it.");

  const hardware = checks.find(({ name, status }) => name === "evidence" && status === "pass")?.facts.platform;
  assert.equal(hardware !== undefined, attestOptions.length > 0, "The hardware's attestation was not confirmed.");
  if (hardware === undefined) console.log("   No enclave took part: no hardware vouches for the program that signed.");
  if (hardware === "tpm") console.log("   No enclave took part: a TPM measures what was booted, and hides no program.");
}

async function verifyCut(from, to) {
  const { header, seconds } = splitVideo(readFileSync("stranger/video.mp4"));
  writeFileSync("stranger/cut.mp4", Buffer.concat([header, ...seconds.slice(0, from), ...seconds.slice(to)]));
  const { verdict, summary, segments } = await verify("stranger/cut.mp4", 1);
  assert.equal(verdict, "altered", summary);
  assert.deepEqual(segments.missing, [{ from, to }], summary);
  console.log(`   ${verdict}: ${summary}`);
}
