import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import {
  compareRecording,
  createFrontier,
  encodeMark,
  leafHash,
  type ProofFile,
  parseProofFile,
  type Recording,
  type SegmentsReport,
  startOf,
} from "@attestry/core";
import { contentOf, noise } from "../../core/test-kit/recording.ts";
import { framesOf, videoOf } from "../../core/test-kit/video.ts";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import { logTime, piecesOf, type TestDevice, testDevice } from "../test-kit/device.ts";
import { killRecorders } from "../test-kit/kill-recorders.ts";
import { splitLiveStream } from "./live/split-live-stream.ts";
import { openSpool } from "./spool.ts";

const running = new AbortController().signal;

/** The one recording in a folder, compared with its proof. */
async function readRecording(folder: string): Promise<{ content: Buffer; proof: ProofFile; segments: SegmentsReport }> {
  const files = readdirSync(folder).filter((name) => !name.startsWith("."));
  const [name = ""] = files.filter((one) => !one.endsWith(".proof"));
  assert.deepEqual(files.sort(), [name, `${name}.proof`]);
  const content = readFileSync(join(folder, name));
  const proof = parseProofFile(readFileSync(join(folder, `${name}.proof`)));
  return { content, proof, segments: await compareRecording(proof.recording as Recording, contentOf(content)) };
}

async function finish({ device, troubles }: TestDevice): Promise<void> {
  assert.equal(await device.settle(10_000), undefined, troubles.join());
  await device.close();
}

test("after a kill at any moment, nothing acknowledged is lost and no gap is hidden", async (t) => {
  await killRecorders({ kills: 12, seed: 7, folder: temporaryFolder(t) }); // scripts/kill-recorder.ts runs hundreds of kills
});

test("recording continues offline; after reconnecting, one entry covers the whole backlog", async (t) => {
  const folder = temporaryFolder(t);
  const made = testDevice({ folder });
  made.link.isCut = true;
  const content = noise(400_000);
  await made.device.record({ chunks: piecesOf(content, 10_000), segment: { unit: "bytes", size: 10_000 } }, running);
  assert.equal((await readRecording(folder)).proof.receipts.length, 0);
  assert.equal((await made.device.settle(1))?.code, "UNAVAILABLE_SERVER");
  made.link.isCut = false;
  await finish(made);
  assert.deepEqual(made.troubles, ["UNAVAILABLE_SERVER"]);
  assert.deepEqual(made.registered, [42], "40 segments, start and end, in one entry");
  const { proof, segments } = await readRecording(folder);
  assert.deepEqual([proof.receipts.length, segments.isIntact, segments.total], [1, true, 40]);
});

for (const [what, years] of [
  ["ahead", 1],
  ["behind", -1],
] as const) {
  test(`a clock that is a year ${what} affects neither registration nor measured durations`, async (t) => {
    const folder = temporaryFolder(t);
    const time = (logTime + years * 365 * 86_400) * 1000;
    const made = testDevice({ folder, clock: { now: () => time, elapsed: () => performance.now() } });
    await made.device.record(
      { chunks: piecesOf(noise(50_000), 10_000, 60), segment: { unit: "seconds", size: 100 } },
      running,
    );
    await finish(made);
    const { proof, segments } = await readRecording(folder);
    assert.equal(proof.statement.issuedAt, years > 0 ? logTime : time / 1000);
    assert.ok(segments.isIntact && segments.total > 1);
    const last = proof.recording?.marks.at(-1)?.mark;
    assert.ok(last?.kind === "end" && last.from >= 200 && last.from < 60_000);
  });
}

test("on a full disk, space is freed if possible; otherwise a gap is signed and the hashes are stored", async (t) => {
  let [folder, isMounted] = ["", false];
  t.after(() => void (isMounted && execFileSync("umount", [folder]))); // before the folder is removed
  folder = temporaryFolder(t);
  try {
    execFileSync("mount", ["-t", "tmpfs", "-o", "size=4m", "tmpfs", folder], { stdio: "ignore" });
  } catch {
    t.skip("a small disk cannot be mounted here: that takes root on Linux");
    return;
  }
  isMounted = true;
  const old = join(folder, ".uploaded");
  writeFileSync(old, noise(1_000_000));
  let dropped = 0;
  const makeRoom = async (): Promise<boolean> => {
    const isThere = statSync(old, { throwIfNoEntry: false }) !== undefined;
    rmSync(old, { force: true });
    dropped += isThere ? 1 : 0;
    return isThere;
  };
  const lengths: (readonly [signed: number, kept: number])[] = [];
  const step = (what: string): void => {
    if (what !== "written") return; // at the step "written", check what a power cut would leave on the disk
    const [name = ""] = readdirSync(folder).filter((one) => one.endsWith(".proof"));
    const last = parseProofFile(readFileSync(join(folder, name))).recording?.marks.at(-1)?.mark;
    lengths.push([last?.kind === "end" ? last.offset : 0, statSync(join(folder, name.slice(0, -6))).size]);
  };
  const made = testDevice({ folder, makeRoom, step });
  const content = noise(6_000_000);
  await made.device.record({ chunks: piecesOf(content, 100_000), segment: { unit: "bytes", size: 100_000 } }, running);
  await finish(made);
  const { content: kept, segments } = await readRecording(folder);
  assert.equal(dropped, 1);
  for (const [signed, kept] of lengths) assert.equal(kept, signed);
  assert.ok(lengths.length > 0);
  assert.ok(segments.isIntact);
  assert.ok(kept.length >= 1_000_000 && kept.equals(content.subarray(0, kept.length)));
  assert.deepEqual(
    segments.gaps.map(({ reason }) => reason),
    ["disk-full"],
  );
});

test("a second recorder under the same name is refused, and the first keeps recording", async (t) => {
  const folder = temporaryFolder(t);
  const first = testDevice({ folder });
  assert.throws(() => testDevice({ folder }), { code: "CONFLICT_LOCKED" });
  await first.device.record({ chunks: piecesOf(noise(1000), 100), segment: { unit: "bytes", size: 1024 } }, running);
  await finish(first);
  assert.ok((await readRecording(folder)).segments.isIntact);
});

test("content too long for one proof continues in a new recording that names its predecessor", async (t) => {
  const folder = temporaryFolder(t);
  const made = testDevice({ folder });
  const content = noise(60_000);
  await made.device.record({ chunks: piecesOf(content, 10_000), segment: { unit: "bytes", size: 1 } }, running);
  await finish(made);
  const files = readdirSync(folder).filter((name) => !name.startsWith(".") && !name.endsWith(".proof"));
  assert.equal(files.length, 2);
  const all = files.map((name) => ({
    bytes: readFileSync(join(folder, name)),
    recording: parseProofFile(readFileSync(join(folder, `${name}.proof`))).recording as Recording,
  }));
  const [before, after] = all.sort((a, b) => b.bytes.length - a.bytes.length);
  assert.ok(before !== undefined && after !== undefined);
  assert.deepEqual(Buffer.concat([before.bytes, after.bytes]), Buffer.from(content));
  const last = before.recording.marks.at(-1)?.mark;
  assert.ok(last?.kind === "end" && last.reason === "continued");
  const frontier = createFrontier();
  for (const { mark } of before.recording.marks) frontier.append(leafHash(encodeMark(mark)));
  assert.deepEqual(startOf(after.recording).previous, frontier.root());
});

test("when a video continues in a new recording, time restarts at 0, and both proofs have signed frames", async (t) => {
  const folder = temporaryFolder(t);
  let elapsed = 0;
  const made = testDevice({ folder, clock: { now: () => 1000 * logTime + elapsed, elapsed: () => elapsed } });
  const pictures = framesOf(10).filter(({ track }) => track === 0);
  const content = videoOf(pictures, "transport");
  async function* arriving(): AsyncGenerator<{ bytes: Uint8Array }> {
    for (let at = 0; at < content.length; at += 1000) {
      elapsed = (10_000 * at) / content.length;
      yield { bytes: content.subarray(at, at + 1000) };
    }
  }
  await made.device.record(
    { chunks: splitLiveStream(arriving()), segment: { unit: "seconds", size: 2000 }, maxDurationMs: 5000 },
    running,
  );
  await finish(made);
  const proofs = readdirSync(folder).filter((name) => name.endsWith(".proof"));
  const told = proofs.map((name) => {
    const { recording, frames } = parseProofFile(readFileSync(join(folder, name)));
    const end = recording?.marks.at(-1)?.mark;
    return [end?.kind === "end" && Math.round(end.from / 1000), frames !== undefined];
  });
  assert.deepEqual(told, [
    [6, true], // the file ends at the next key frame
    [4, true],
  ]);
});

test("a file of any length is one recording", async (t) => {
  const folder = temporaryFolder(t);
  const path = join(folder, "flight.tlog");
  const content = noise(300_000);
  writeFileSync(path, content);
  const made = testDevice({ folder });
  await made.device.record({ chunks: piecesOf(content, 10_000), segment: { unit: "bytes", size: 1 }, path }, running);
  await finish(made);
  const { segments } = await readRecording(folder);
  assert.ok(segments.isIntact && segments.total > 40_000 && segments.total < 50_000);
});

test("an existing file is signed afresh if an interrupted run had signed none of it", async (t) => {
  const folder = temporaryFolder(t);
  const path = join(folder, "A.MP4");
  writeFileSync(path, videoOf(framesOf(2)));
  const spool = openSpool(join(folder, ".cam.spool"));
  spool.addRecording({ path, subject: "cam/A.MP4", contentType: "video/mp4" });
  spool.close();
  const made = testDevice({ folder });
  assert.deepEqual(await made.device.resume(), []);
  await finish(made);
  assert.ok(!readdirSync(folder).includes("A.MP4.proof"));
});

test("a file that its camera rewrites on finishing gets the newer proof and keeps its position in the chain", async (t) => {
  const folder = temporaryFolder(t);
  const [path, next] = [join(folder, "one.mov"), join(folder, "two.mov")];
  const made = testDevice({ folder });
  const record = async (file: string, content: Uint8Array): Promise<void> => {
    writeFileSync(file, content);
    const segment = { unit: "bytes", size: 1000 } as const;
    await made.device.record({ chunks: piecesOf(content, 1000), segment, path: file }, running);
  };
  const recordingOf = (file: string): ProofFile => parseProofFile(readFileSync(`${file}.proof`));
  made.link.isCut = true; // offline, so that the newest recording is registered first later
  await record(path, noise(5000, 1));
  const { previous: before } = startOf(recordingOf(path).recording as Recording);
  const changed = noise(5000, 2);
  await record(path, changed);
  await record(next, noise(5000, 3));
  made.link.isCut = false;
  await finish(made);
  const { recording, statement, receipts } = recordingOf(path);
  assert.equal(receipts.length, 1);
  assert.deepEqual(Buffer.from(statement.digest), createHash("sha256").update(changed).digest());
  assert.deepEqual(startOf(recording as Recording).previous, before);
  const frontier = createFrontier();
  for (const { mark } of (recording as Recording).marks) frontier.append(leafHash(encodeMark(mark)));
  assert.deepEqual(startOf(recordingOf(next).recording as Recording).previous, frontier.root());
});
