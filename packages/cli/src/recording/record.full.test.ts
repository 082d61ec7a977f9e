import assert from "node:assert/strict";
import { once } from "node:events";
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { watch } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { test } from "node:test";
import { noise } from "../../../core/test-kit/recording.ts";
import { framesOf, videoOf } from "../../../core/test-kit/video.ts";
import { type Json, run, runJson, start, startSuite } from "../../test-kit/program.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const content = noise(1_000_000, 5);

/** A new folder, with the content of standard input recorded into it: 16 segments of 64 KiB. */
async function recorded(
  name: string,
  options: readonly string[] = notaryArgs,
): Promise<{ folder: string; file: string; code: number | null }> {
  const folder = join(home, name);
  const args = ["record", "-", "--name", name, "--segment", "64k", "--out", folder, ...options];
  const { code, stderr } = await run(args, { home, input: content });
  const files = readdirSync(folder).filter((file) => !file.startsWith("."));
  assert.equal(files.length, 2, stderr);
  return { folder, file: join(folder, files.find((file) => !file.endsWith(".proof")) ?? ""), code };
}

/** One packet of 16 bytes a second: MAVLink 1, without a payload. */
function flightLog(seconds: number): Buffer {
  const packets = Array.from({ length: seconds }, (_, second) => {
    const packet = Buffer.alloc(16);
    packet.writeBigUInt64BE(BigInt(second) * 1_000_000n);
    return packet.fill(0xfe, 8, 9);
  });
  return Buffer.concat(packets);
}

async function verified(file: string, ...options: string[]): Promise<Json> {
  const { values } = await runJson(["verify", file, "--offline", "--data", notary.data, ...options], { home });
  return values[0];
}

test("standard input is stored unchanged, and verifies with all of its segments", async () => {
  const { file, code } = await recorded("whole");
  assert.equal(code, 0);
  assert.deepEqual(readFileSync(file), Buffer.from(content));
  const { verdict, segments, statement, notBefore } = await verified(file);
  assert.equal(verdict, "verified");
  const nothing = { missing: [], altered: [], moved: [], repeated: [], added: [], gaps: [] };
  assert.deepEqual(segments, { unit: "bytes", total: 16, isIntact: true, ...nothing });
  assert.equal(statement.contentType, undefined);
  assert.ok(notBefore === undefined || Date.parse(notBefore.time) <= Date.now());
});

test("a recorder's folder verifies, although it holds the recorder's own notes", async () => {
  const { folder } = await recorded("noted");
  await run(["record", "--name", "noted", "--out", folder, ...notaryArgs], { home });
  const { code, stdout } = await run(["verify", folder, ...notaryArgs], { home });
  assert.equal(code, 0, stdout);
});

test("removed or changed content is reported with its position, in JSON and in a sentence", async () => {
  const { file } = await recorded("cut");
  const cut = join(home, "cut.bin");
  writeFileSync(cut, Buffer.concat([content.subarray(0, 3 * 65536), content.subarray(5 * 65536)]));
  const found = await verified(cut, "--proof", `${file}.proof`);
  assert.equal(found.verdict, "altered");
  assert.deepEqual(found.segments.missing, [{ from: 3 * 65536, to: 5 * 65536 }]);
  const changed = join(home, "changed.bin");
  writeFileSync(
    changed,
    content.map((byte, at) => (at === 400_000 ? byte ^ 1 : byte)),
  );
  const { stdout, code } = await run(
    ["verify", changed, "--proof", `${file}.proof`, "--offline", "--data", notary.data],
    { home },
  );
  assert.equal(code, 1);
  assert.match(stdout, /ALTERED\. This is not the recording as it was signed\. Altered: byte 393216 to byte 458752\./);
});

test("an excerpt verifies and gives its position, and a change in it is reported", async () => {
  const { file } = await recorded("clip");
  const part = join(home, "part.bin");
  const { values, code } = await runJson(["clip", file, "--from", "130k", "--to", "256k", "--out", part], { home });
  assert.equal(code, 0);
  assert.deepEqual({ from: values[0].from, to: values[0].to }, { from: 131072, to: 262144 });
  const good = await verified(part);
  assert.equal(good.verdict, "verified");
  assert.match(good.summary, /It is byte 131072 to byte 262144 of clip-\d+T\d+Z\.$/);
  assert.deepEqual([good.segments.total, good.segments.parts], [2, [{ from: 131072, to: 262144 }]]);
  const bytes = readFileSync(part);
  bytes[70_000] = (bytes[70_000] ?? 0) ^ 1;
  writeFileSync(part, bytes);
  const bad = await verified(part);
  assert.deepEqual([bad.verdict, bad.segments.altered], ["altered", [{ from: 196608, to: 262144 }]]);
  const again = await run(["clip", file, "--out", part], { home });
  assert.deepEqual([again.code, /already exists/.test(again.stderr)], [2, true]);
});

test("for an existing file only the proof is written, and no excerpt is cut from a changed recording", async () => {
  const file = join(home, "dashcam.bin");
  writeFileSync(file, content);
  const folder = join(home, "proofs");
  const args = ["record", file, "--name", "car-3", "--segment", "64k", "--out", folder, ...notaryArgs];
  assert.equal((await run(args, { home })).code, 0);
  assert.deepEqual(
    readdirSync(folder).filter((name) => !name.startsWith(".")),
    ["dashcam.bin.proof"],
  );
  assert.equal((await verified(file, "--proof", folder)).verdict, "verified");
  writeFileSync(
    file,
    content.map((byte, at) => (at === 10 ? byte ^ 1 : byte)),
  );
  const clip = [
    "clip",
    file,
    "--proof",
    join(folder, "dashcam.bin.proof"),
    "--to",
    "64k",
    "--out",
    join(home, "no.bin"),
  ];
  const { code, stderr } = await run(clip, { home });
  assert.deepEqual([code, existsSync(join(home, "no.bin"))], [1, false]);
  assert.match(stderr, /was changed in this part/);
});

test("two cards' files of one name get different record numbers, and the first proof stays", async () => {
  const proofs = join(home, "drone-proofs");
  const [first = "", second = ""] = [1, 2].map((card) => {
    mkdirSync(join(home, `card-${card}`));
    writeFileSync(join(home, `card-${card}/DJI_0001.MP4`), videoOf(framesOf(4, card)));
    return join(home, `card-${card}/DJI_0001.MP4`);
  });
  async function record(file: string): Promise<string> {
    const { code, stderr } = await run(["record", file, "--name", "drone-3", "--out", proofs, ...notaryArgs], { home });
    assert.equal(code, 0, stderr);
    return stderr;
  }
  async function recordNumberOf(file: string): Promise<string> {
    const { verdict, statement } = await verified(file, "--proof", proofs);
    assert.equal(verdict, "verified");
    return statement.subject;
  }

  await record(first);
  const firstProof = readFileSync(join(proofs, "DJI_0001.MP4.proof"));
  const notes = await record(second);
  assert.deepEqual(readFileSync(join(proofs, "DJI_0001.MP4.proof")), firstProof);
  const recordNumbers = [await recordNumberOf(first), await recordNumberOf(second)];
  assert.notEqual(recordNumbers[0], recordNumbers[1]);
  assert.match(notes, /any earlier proof stays/);

  // Only the second card has subtitles, and they belong to its video.
  const subtitles = second.replace(/MP4$/, "SRT");
  writeFileSync(subtitles, "1\n00:00:00,000 --> 00:00:01,000\n");
  await record(subtitles);
  assert.equal(await recordNumberOf(subtitles), recordNumbers[1]?.replace(/MP4$/, "SRT"));

  // Recording a file again keeps its record number and the other file's proof.
  await record(first);
  await record(second);
  assert.deepEqual([await recordNumberOf(first), await recordNumberOf(second)], recordNumbers);
});

test("a file that has grown keeps its record number, and its proof keeps its name", async () => {
  const [file, proofs] = [join(home, "growing.log"), join(home, "growing-proofs")];
  const recordNumbers = new Set<string>();
  for (const lineCount of [1, 2, 3]) {
    writeFileSync(file, "position\n".repeat(lineCount));
    assert.equal((await run(["record", file, "--name", "bus-3", "--out", proofs, ...notaryArgs], { home })).code, 0);
    const { verdict, statement } = await verified(file, "--proof", join(proofs, "growing.log.proof"));
    assert.equal(verdict, "verified");
    recordNumbers.add(statement.subject);
  }
  assert.equal(recordNumbers.size, 1);
});

test("an ordinary MP4 is signed by its frames and clipped without ffmpeg; a truncated one is signed as bytes", async () => {
  const frames = framesOf(10).filter(({ track }) => track === 0);
  const at = (name: string): string => join(home, name);
  const record = (name: string) =>
    run(["record", at(name), "--name", "unit-3", "--out", home, ...notaryArgs], { home });
  writeFileSync(at("body.mp4"), videoOf(frames));
  assert.equal((await record("body.mp4")).stderr, "");
  const clipped = await run(["clip", "body.mp4", "--from", "3s", "--to", "6s", "--out", "body-part.mp4"], { home });
  assert.match(clipped.stderr, /widened to whole groups of frames, from a key frame on: it is 0:02 to 0:06\./);
  assert.match(
    (await verified(at("body-part.mp4"))).summary,
    /nothing in it was changed\. It is 0:02 to 0:06 of unit-3\/file-\w{16}\.mp4/,
  );
  for (const [args, message] of [
    [["body.mp4", "--without", "8:00-9:00"], /8:00-9:00 would cut nothing: the recording ends at 0:10/],
    [["body.mp4", "--from", "4s", "--without", "1s-2s"], /1s-2s would cut nothing: it is outside the released part/],
    [["body-part.mp4", "--without", "0s-1s"], /0s-1s would cut nothing/],
  ] as const) {
    const mistyped = await run(["clip", ...args, "--out", "body-cut.mp4"], { home });
    assert.match(mistyped.stderr, message);
    assert.deepEqual([mistyped.code, existsSync(at("body-cut.mp4"))], [2, false]);
  }
  writeFileSync(at("body.ts"), videoOf(frames, "transport"));
  const remux = await run(["verify", "body.ts", "--proof", "body.mp4.proof", ...notaryArgs], { home });
  assert.match(
    remux.stdout,
    /ANOTHER CONTAINER\. This is not the file that was signed\. It has the same pictures and sound/,
  );
  assert.equal(remux.code, 1);
  const mirrored = Buffer.from(videoOf(frames));
  mirrored.writeInt16BE(-1, mirrored.indexOf("tkhd") + 56);
  writeFileSync(at("mirrored.mp4"), mirrored);
  assert.match(
    (await verified(at("mirrored.mp4"), "--proof", at("body.mp4.proof"))).summary,
    /^This is not the recording as it was signed\. The picture is turned or mirrored\.$/,
  );
  writeFileSync(at("short.mp4"), videoOf(frames).subarray(0, -100));
  assert.match(
    (await record("short.mp4")).stderr,
    /short\.mp4 is damaged, cut short, .* signed as bytes, not by frames\./,
  );
  const { verdict, segments, summary } = await verified(at("short.mp4"));
  assert.match(summary, /All that was signed is here\. The video was signed as bytes, .* cut short before\.$/);
  assert.deepEqual([verdict, segments.unit], ["verified", "bytes"]);
});

test("a file that is copied into the folder is timed by its own timestamps, not by the time of copying", async (t) => {
  const [camera, out] = [join(home, "camera"), join(home, "camera-proofs")];
  mkdirSync(camera);
  const child = start(["record", camera, "--name", "drone", "--out", out, ...notaryArgs], { home });
  t.after(() => child.kill("SIGKILL"));
  await once(child.stderr as Readable, "data"); // the recorder has started watching
  const log = join(camera, "flight.tlog");
  writeFileSync(log, flightLog(60));
  await once(child.stdout as Readable, "data");
  child.kill("SIGINT");
  assert.equal((await once(child, "exit"))[0], 0);
  writeFileSync(log, flightLog(60).fill(7, 30 * 16 + 9, 31 * 16));
  const { segments } = await verified(log, "--proof", join(out, "flight.tlog.proof"));
  assert.deepEqual([segments.unit, segments.altered], ["seconds", [{ from: 30, to: 32 }]]);
});

test("a watched folder signs each complete file once, even under a reused name, but never an edited one", async (t) => {
  const [card, out] = [join(home, "card"), join(home, "card-proofs")];
  const at = (name: string): string => join(card, "DCIM/100MEDIA", name);
  const proofOf = (name: string): string => join(out, "DCIM/100MEDIA", `${name}.proof`);
  const box = (type: string, body: Uint8Array): Buffer => {
    const header = Buffer.from(`....${type}`);
    header.writeUInt32BE(8 + body.length);
    return Buffer.concat([header, body]);
  };
  const video = (seed: number): Buffer =>
    Buffer.concat([box("ftyp", noise(8, 1)), box("mdat", noise(3_500_000, seed)), box("moov", noise(100, seed))]);
  mkdirSync(at(""), { recursive: true });
  writeFileSync(at("EDITED.MP4"), video(1));
  writeFileSync(at("REUSED.MP4"), video(2));
  writeFileSync(at("REUSED.SRT"), "1\n00:00:00,000 --> 00:00:01,000\n");
  writeFileSync(at("SLOW.tlog"), flightLog(2));
  writeFileSync(at("CUT.MP4"), video(3).subarray(0, 2_000_000));
  const stream = videoOf(
    framesOf(10).filter(({ track }) => track === 0),
    "transport",
  );
  writeFileSync(at("SLOW.ts"), stream.subarray(0, 1000));
  writeFileSync(at("STALLED.ts"), stream.subarray(0, 20 * 188));
  writeFileSync(at("NEXT.MP4.part"), video(4));
  mkdirSync(join(card, "System Volume Information"));
  writeFileSync(join(card, "System Volume Information/WPSettings.dat"), "written by Windows");
  const child = start(["record", card, "--name", "unit-12", "--out", out, ...notaryArgs], { home });
  t.after(() => child.kill("SIGKILL"));
  let said = "";
  const hears = async (...all: readonly RegExp[]): Promise<void> => {
    while (!all.every((one) => one.test(said))) await once(child, "said");
  };
  for (const stream of [child.stdout, child.stderr])
    stream?.on("data", (text) => {
      said += text;
      child.emit("said");
    });
  await hears(/NEXT\.MP4\.part is skipped/);
  appendFileSync(at("SLOW.tlog"), flightLog(4).subarray(32));
  appendFileSync(at("SLOW.ts"), stream.subarray(1000));
  utimesSync(at("SLOW.ts"), 1e9, 1e9); // like a finished copy that restores the camera's file date
  await hears(/EDITED\.MP4\.proof/, /REUSED\.MP4\.proof/, /REUSED\.SRT\.proof/, /SLOW\.tlog\.proof/, /SLOW\.ts\.proof/);
  assert.deepEqual([existsSync(proofOf("CUT.MP4")), existsSync(proofOf("STALLED.ts"))], [false, false]);
  appendFileSync(at("STALLED.ts"), stream.subarray(20 * 188));
  utimesSync(at("STALLED.ts"), 1e9, 1e9);

  const firstProofs = ["EDITED.MP4", "REUSED.MP4"].map((name) => readFileSync(proofOf(name)));
  appendFileSync(at("CUT.MP4"), video(3).subarray(2_000_000));
  writeFileSync(at("EDITED.MP4"), video(1).fill(0, 300_000, 300_004));
  writeFileSync(at("REUSED.MP4"), video(5));
  for (const name of ["EDITED.MP4", "REUSED.MP4"]) utimesSync(at(name), 1e9, 1e9); // like a copy that keeps the camera's file date
  await hears(/EDITED\.MP4 was changed after it was signed/, /REUSED\.MP4\.proof\.1/, /CUT\.MP4\.proof/);
  await hears(/STALLED\.ts\.proof/);
  assert.doesNotMatch(said, /STALLED\.ts (has grown|is signed as it is)/);
  child.kill("SIGINT");
  assert.equal((await once(child, "close"))[0], 1);
  assert.match(said, /Files that are edited, incomplete or unreadable: 1\.\n.*Files that are skipped: 2\./);
  assert.deepEqual(
    ["EDITED.MP4", "REUSED.MP4"].map((name) => readFileSync(proofOf(name))),
    firstProofs,
  );

  const { values } = await runJson(["verify", card, "--proof", out, "--exclude", "*.part", ...notaryArgs], { home });
  const verdicts = values.map(({ file, verdict }) => `${file.split("/").at(-1)} ${verdict}`);
  const others = ["REUSED.MP4", "REUSED.SRT", "SLOW.tlog", "SLOW.ts", "STALLED.ts"].map((name) => `${name} verified`);
  assert.deepEqual(verdicts.sort(), ["CUT.MP4 verified", "EDITED.MP4 altered", ...others]);
  const slow = values.find(({ file }) => file === at("SLOW.ts"));
  assert.deepEqual([slow.segments.unit, /as bytes/.test(slow.summary)], ["seconds", false]);
  const reused = values.find(({ file }) => file === at("REUSED.MP4"));
  assert.match(reused.summary, /other content under this file name: earlier, as unit-12\/file-\w{16}\.MP4\./);
  const clip = ["clip", at("REUSED.MP4"), "--to", "1M", "--out", "reused-part.bin"];
  assert.match((await run(clip, { home })).stderr, /There is no proof .* the device's folder of proofs, with --proof/);
  assert.equal((await run([...clip, "--proof", out], { home })).stderr, "");
  assert.match((await verified(join(home, "reused-part.bin"))).summary, /It is .* of unit-12#2\/file-/);
  const first = join(home, "first.mp4");
  writeFileSync(first, video(2));
  writeFileSync(`${first}.proof`, firstProofs[1] as Buffer);
  const [alone] = (await runJson(["verify", first, ...notaryArgs], { home })).values;
  assert.match(alone.summary, /later, as unit-12#2\/file-\w{16}\.MP4\./);
  writeFileSync(join(home, "emptied.mp4"), "");
  const [found, emptied] = (
    await runJson(["verify", at("REUSED.MP4"), join(home, "emptied.mp4"), ...notaryArgs], { home })
  ).values;
  assert.match(found.summary, /whether more followed\..*earlier, as unit-12\//, "without its proof");
  assert.deepEqual([emptied.verdict, emptied.issuedBy], ["not_found", undefined]);
  writeFileSync(at("SLOW.tlog"), flightLog(4).fill(7, 60));
  const { segments } = await verified(at("SLOW.tlog"), "--proof", out);
  assert.deepEqual(segments.altered, [{ from: 2, to: 3 }]);
});

test("the recorder works while offline, and the next run registers the recording", async (t) => {
  const cut = createServer((line) => line.destroy());
  await once(cut.listen(0, "127.0.0.1"), "listening");
  t.after(() => cut.close());
  const away = ["--server", `http://127.0.0.1:${(cut.address() as AddressInfo).port}`, "--data", notary.data];
  const { file, folder, code } = await recorded("offline", away);
  assert.equal(code, 3);
  const open = (await runJson(["verify", file, ...notaryArgs], { home })).values[0];
  assert.equal(open.verdict, "incomplete");
  assert.doesNotMatch(JSON.stringify(open.checks), /serves another log/);
  const early = await run(["clip", file, "--to", "64k", "--out", "early.bin"], { home });
  assert.deepEqual([early.code, /has no receipt yet, so early\.bin cannot be verified/.test(early.stderr)], [0, true]);
  const { code: later, values } = await runJson(["record", "--name", "offline", "--out", folder, ...notaryArgs], {
    home,
  });
  assert.deepEqual([later, values[0].status], [0, "registered"]);
  assert.equal((await verified(file)).verdict, "verified");
});

test("after a power cut the next run proves what is on the disk, and says that it was cut short", async (t) => {
  const folder = join(home, "killed");
  mkdirSync(folder);
  const changes = watch(folder);
  const common = ["--name", "killed", "--out", folder, ...notaryArgs];
  const child = start(["record", "-", "--segment", "64k", ...common], { home });
  t.after(() => child.kill("SIGKILL"));
  child.stdin?.write(content);
  const files = (): string[] => readdirSync(folder).filter((name) => /^killed-\d+T\d+Z$/.test(name));
  const size = (): number => files().reduce((sum, name) => sum + statSync(join(folder, name)).size, 0);
  if (size() < content.length) for await (const _ of changes) if (size() >= content.length) break;
  child.kill("SIGKILL");
  await once(child, "exit");
  writeFileSync(join(folder, "killed-now"), "what is not signed yet");
  const open = await run(["verify", join(folder, "killed-now"), ...notaryArgs], { home });
  assert.match(open.stderr, /is still being recorded, or was interrupted/);
  assert.equal(open.code, 1);
  assert.equal((await run(["record", ...common], { home })).code, 0);
  const file = join(folder, files()[0] ?? "");
  const { verdict, segments, summary, notBefore } = await verified(file);
  assert.equal(verdict, "verified");
  assert.ok(notBefore !== undefined, "the checkpoint that the start quotes is lost");
  assert.equal(segments.gaps[0].reason, "interrupted");
  assert.match(summary, /Nothing was recorded at byte \d+ for up to [\d.]+ s \(the device was not recording\)\.$/);
});

test("invalid settings are reported before anything is recorded", async () => {
  const out = ["--name", "x", "--out", join(home, "none")];
  const wrong: [string[], RegExp][] = [
    [["record", "nowhere", ...out, ...notaryArgs], /nowhere cannot be recorded: the file does not exist/],
    [["record", "-", "--name", "a/b", "--out", "o"], /--name takes 1 to 64 letters/],
    [["record", "-", ...out, "--segment", "2x"], /--segment takes seconds from 0.1s to 60s, or bytes/],
    [["record", "-"], /required option '--name/],
    [["clip", "x", "--out", "y", "--from", "soon"], /--from takes a time like 10s/],
  ];
  for (const [args, expected] of wrong) {
    const { code, stderr } = await run(args, { home });
    assert.match(stderr, expected);
    assert.equal(code, 2);
  }
});
