/** Tests the commands on a camera's own file, from signing it to releasing a redacted copy. */
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { before, describe, test } from "node:test";
import { parseProofFile, type RecordingSpan } from "@attestry/core";
import { proofOfPart } from "@attestry/core/frames";
import { type Camera, decode, ffmpeg, film, withoutFfmpeg } from "../../../agent/test-kit/videos.ts";
import { run, runJson, startSuite } from "../../test-kit/program.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const at = (name: string): string => join(home, name);
const camera: Camera = { container: "mp4", codec: "h264", keys: 1, hasBFrames: true, isVariable: false, sound: "aac" };
const reason = ["--reason", "a minor, and a medical detail"];

async function record(name: string, ...options: string[]): Promise<void> {
  const { code, stderr } = await run(
    ["record", name, "--name", "unit-12", "--public-names", "--out", home, ...options, ...notaryArgs],
    {
      home,
    },
  );
  assert.deepEqual([code, stderr], [0, ""]);
}

async function verify(name: string, ...more: string[]) {
  return (await runJson(["verify", name, ...more, "--offline", "--data", notary.data], { home })).values[0];
}

async function release(name: string, out: string, ...options: string[]): Promise<string> {
  const { code, stderr } = await run(["clip", name, ...options, "--out", out, ...notaryArgs], { home });
  assert.equal(code, 0, stderr);
  return stderr;
}

/** The times, in seconds, of the frames that differ from the original's. */
function differing(name: string, original: string): number[] {
  const [pictures, before] = [decode(at(name)), decode(at(original))];
  assert.equal(pictures.length, before.length);
  return before.flatMap(({ time, hash }, position) => (pictures[position]?.hash === hash ? [] : [time]));
}

/** One character for each second of the file: "_" if it is silent, "#" if not. */
function silence(name: string): string {
  ffmpeg("-i", at(name), "-map", "0:a", "-ar", "8000", "-f", "s16le", at("sound.raw"));
  const samples = new Int16Array(new Uint8Array(readFileSync(at("sound.raw"))).buffer);
  const isSilent = (second: number): boolean =>
    samples.subarray(8000 * second + 800, 8000 * second + 7200).every((one) => Math.abs(one) < 20);
  return Array.from({ length: 12 }, (_, second) => (isSilent(second) ? "_" : "#")).join("");
}

const rounded = (spans: readonly RecordingSpan[]): string[] =>
  spans.map(({ channel, from, to }) => `${channel} ${Math.round(from)}-${Math.round(to)}`);

describe("a camera's own file", { skip: withoutFfmpeg }, () => {
  before(async () => {
    film(at("body.mp4"), camera, 12);
    film(at("long.mp4"), { ...camera, keys: 5 }, 12);
    await record("body.mp4");
    const blur = "boxblur=8:enable='between(t,2,4.95)'";
    ffmpeg("-i", at("body.mp4"), "-vf", blur, "-preset", "ultrafast", "-c:a", "copy", at("edited.mp4"));
    ffmpeg(
      "-f",
      "lavfi",
      "-i",
      "mandelbrot=s=64x64:r=10",
      "-i",
      at("body.mp4"),
      "-map",
      "0",
      "-map",
      "1:a",
      "-t",
      "12.1",
      "-c:a",
      "copy",
      "-preset",
      "ultrafast",
      at("unrelated.mp4"),
    );
  });

  test("the verdict says which seconds were blurred or muted, by whom and why; the rest is original", async () => {
    await release(
      "body.mp4",
      "release.mp4",
      "--redacted",
      "edited.mp4",
      "--blur",
      "2s-5s",
      "--mute",
      "6s-11s",
      ...reason,
    );
    const { verdict, segments, summary, statement, source } = await verify("release.mp4");
    assert.equal(verdict, "verified");
    assert.deepEqual(rounded(segments.altered), ["1 2-5", "2 5-11"]);
    assert.deepEqual(rounded(segments.parts), ["1 0-2", "1 5-12", "2 0-5", "2 11-12"]);
    assert.match(
      summary,
      /Original, from unit-12\/body\.mp4: picture 0:00 to 0:02, .* Changed by .+: picture 0:02 to 0:05, sound .* Reason: a minor, and a medical detail\.$/,
    );
    assert.deepEqual(statement.redaction, {
      source: source.entry.leafHash,
      subject: "unit-12/body.mp4",
      reason: reason[1],
    });
    const changed = differing("release.mp4", "body.mp4");
    assert.deepEqual([changed[0], changed.at(-1), changed.length], [2, 4.9, 30]);
    assert.equal(silence("release.mp4"), "######_____#");
    assert.deepEqual(
      readdirSync(home).filter((name) => name.startsWith(".redacting")),
      [],
    );
  });

  test("without its proof, a redacted file is still traced to its source", async () => {
    writeFileSync(at("alone.mp4"), readFileSync(at("release.mp4")));
    const { values } = await runJson(["verify", "alone.mp4", ...notaryArgs], { home });
    assert.match(values[0].summary, /as a redaction of unit-12\/body\.mp4\. Only the proof that came with it/);
  });

  test("muted sound can be clipped", async () => {
    await release("body.mp4", "muted.mp4", "--mute", "5.5s-7s", "--from", "4s", "--without", "9s-10s", ...reason);
    const { verdict, segments } = await verify("muted.mp4");
    assert.deepEqual([verdict, rounded(segments.altered)], ["verified", ["2 5-7", "2 8-9"]]); // the last frame of sound reaches into the cut
    assert.deepEqual(rounded(segments.parts), ["1 4-9", "1 10-12", "2 4-5", "2 7-8", "2 10-12"]);
    assert.equal(decode(at("muted.mp4")).length, 70);
  });

  test("an unrelated video is refused as a partial redaction, and is not verified as a full one", async () => {
    const args = ["clip", "body.mp4", "--redacted", "unrelated.mp4", "--out", "wrong.mp4", ...notaryArgs];
    const refused = await run([...args, "--blur", "2s-5s", ...reason], { home });
    assert.match(refused.stderr, /unrelated\.mp4 does not show this recording/);
    assert.deepEqual([refused.code, existsSync(at("wrong.mp4"))], [2, false]);
    assert.match(await release("body.mp4", "wrong.mp4", "--redacted", "unrelated.mp4"), /No picture in it is original/);
    const { verdict, summary } = await verify("wrong.mp4");
    assert.equal(verdict, "incomplete");
    assert.match(
      summary,
      /None of its pictures can be shown to be from the recording.* Original, from unit-12\/body\.mp4: sound /,
    );
  });

  for (const other of [
    { ...camera, container: "mov", codec: "h265", sound: "other" },
    { ...camera, container: "ts", keys: 2, hasBFrames: false },
  ] as const) {
    test(`seconds of ${other.codec} in ${other.container} are blurred and muted without an editor`, async () => {
      const [name, out] = [`drone.${other.container}`, `blurred.${other.container}`];
      film(at(name), other, 12);
      await record(name);
      await release(name, out, "--blur", "3s-5.5s", "--mute", "8s-10s", ...reason);
      const { verdict, segments } = await verify(out);
      assert.equal(verdict, "verified");
      assert.equal(rounded(segments.altered)[0], "1 3-6");
      const [pictures, before] = [decode(at(out)), decode(at(name))];
      const isOriginal = (time: number): boolean =>
        segments.parts.some((one: RecordingSpan) => one.channel === 1 && time >= one.from && time < one.to);
      const hashes = new Set(before.map(({ hash }) => hash));
      assert.deepEqual(
        pictures.filter(({ hash }) => hashes.has(hash)),
        before.filter(({ time }) => isOriginal(time)),
      );
      assert.equal(silence(out), "########__##");
    });
  }

  test("a remux of a fragmented file or a stream is recognized, and their clips begin at key frames", async () => {
    const fragments = ["-movflags", "frag_keyframe+empty_moov+default_base_moof", "-frag_duration", "700000"];
    ffmpeg("-i", at("long.mp4"), "-c", "copy", ...fragments, at("stream.mp4"), "-c", "copy", at("stream.ts"));
    for (const name of ["stream.mp4", "stream.ts"]) {
      const out = at(`of-${name}`);
      mkdirSync(out);
      await run(["record", "-", "--name", "cam", "--out", out, ...notaryArgs], { home, input: readFileSync(at(name)) });
      const file = join(out, readdirSync(out).find((one) => /Z\.\w+$/.test(one)) ?? "");
      assert.match((await verify("long.mp4", "--proof", `${file}.proof`)).summary, /same pictures and sound/);
      const end = parseProofFile(readFileSync(`${file}.proof`)).recording?.marks.at(-1)?.mark;
      assert.ok(end?.kind === "end" && end.from > 11_000, "its segments have the stream's own times");
      const clipped = await run(["clip", file, "--from", "7s", "--to", "9s", "--out", `part-${name}`], { home });
      assert.match(clipped.stderr, /widened .* it is 0:05 to 0:(09|10)/);
      assert.equal((await verify(`part-${name}`)).verdict, "verified");
      assert.equal(decode(at(`part-${name}`))[0]?.hash, decode(at(name))[50]?.hash);
    }
  });

  test("a recording of an earlier version, without frames, is clipped at key frames, also with muted sound", async () => {
    const flags = "frag_keyframe+empty_moov+default_base_moof+separate_moof";
    ffmpeg("-i", at("long.mp4"), "-c", "copy", "-movflags", flags, "-frag_duration", "1000000", at("apart.mp4"));
    await record("apart.mp4", "--channels");
    const proof = parseProofFile(readFileSync(at("apart.mp4.proof")));
    writeFileSync(at("apart.mp4.proof"), proofOfPart(proof, { recording: proof.recording }));
    await release("apart.mp4", "old-part.mp4", "--from", "2s", "--without", "3.5s-4s");
    const pictures = decode(at("apart.mp4")).map(({ hash }) => hash);
    const shown = decode(at("old-part.mp4")).map(({ hash }) => pictures.indexOf(hash));
    assert.deepEqual([shown[0], shown.includes(-1), shown.find((position) => position >= 35)], [0, false, 50]);
    ffmpeg("-i", at("apart.mp4"), "-c:v", "copy", "-af", "volume=0", at("silent.mp4"));
    await release("apart.mp4", "old-muted.mp4", "--redacted", "silent.mp4", "--from", "5.5s", "--to", "9s");
    const { verdict, segments } = await verify("old-muted.mp4");
    assert.deepEqual([verdict, segments.channels, segments.altered.length], ["verified", ["picture", "sound"], 1]);
    assert.ok(segments.altered[0].from > 4.4 && segments.altered[0].to < 10.1, JSON.stringify(segments.altered));
  });
});
