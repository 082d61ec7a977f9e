import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { watch } from "node:fs/promises";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { test } from "node:test";
import { noise } from "../../../core/test-kit/recording.ts";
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
  assert.deepEqual([again.code, /is there already/.test(again.stderr)], [2, true]);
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

test("a file that is copied into the folder is timed by its own timestamps, not by the time of copying", async (t) => {
  const [camera, out] = [join(home, "camera"), join(home, "camera-proofs")];
  mkdirSync(camera);
  const child = start(["record", camera, "--name", "drone", "--out", out, ...notaryArgs], { home });
  t.after(() => child.kill("SIGKILL"));
  await once(child.stderr as Readable, "data"); // it has started watching
  const packets = Array.from({ length: 60 }, (_, second) => {
    const packet = Buffer.alloc(16); // MAVLink 1, without a payload
    packet.writeBigUInt64BE(BigInt(second) * 1_000_000n);
    return packet.fill(0xfe, 8, 9);
  });
  const log = join(camera, "flight.tlog");
  writeFileSync(log, Buffer.concat(packets));
  await once(child.stdout as Readable, "data");
  child.kill("SIGINT");
  assert.equal((await once(child, "exit"))[0], 0);
  packets[30]?.fill(7, 9);
  writeFileSync(log, Buffer.concat(packets));
  const { segments } = await verified(log, "--proof", join(out, "flight.tlog.proof"));
  assert.deepEqual([segments.unit, segments.altered], ["seconds", [{ from: 30, to: 32 }]]);
});

test("it records while offline, and the next run registers it", async (t) => {
  const cut = createServer((line) => line.destroy());
  await once(cut.listen(0, "127.0.0.1"), "listening");
  t.after(() => cut.close());
  const away = ["--server", `http://127.0.0.1:${(cut.address() as AddressInfo).port}`, "--data", notary.data];
  const { file, folder, code } = await recorded("offline", away);
  assert.equal(code, 3);
  const open = (await runJson(["verify", file, ...notaryArgs], { home })).values[0];
  assert.equal(open.verdict, "incomplete");
  assert.doesNotMatch(JSON.stringify(open.checks), /serves another log/);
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
  assert.match(summary, /Nothing was recorded at byte \d+ for up to [\d.]+ s \(the recorder did not run\)\.$/);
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
