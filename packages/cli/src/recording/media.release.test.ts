import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { createReadStream, mkdirSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { pathToFileURL } from "node:url";
import { peekStream } from "@attestry/agent";
import { run, runJson, startSuite } from "../../test-kit/program.ts";
import { splitIntoFragments } from "./source-context.ts";

const hasFfmpeg = spawnSync("ffmpeg", ["-version"]).status === 0;
const skip = hasFfmpeg ? false : "ffmpeg is not installed";
const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);

function ffmpeg(...args: readonly string[]): string {
  return execFileSync("ffmpeg", ["-loglevel", "error", "-nostdin", ...args], { cwd: home, encoding: "utf8" });
}

describe("video", { skip }, () => {
  test("an excerpt of a video plays, and its proof gives its time range", async () => {
    const picture = [
      "-f",
      "lavfi",
      "-i",
      "testsrc=size=160x120:rate=10",
      "-t",
      "12",
      "-c:v",
      "libx264",
      "-preset",
      "ultrafast",
    ];
    ffmpeg(...picture, "-g", "10", "-movflags", "+frag_keyframe+empty_moov+default_base_moof", "drive.mp4");
    const recorded = await run(
      ["record", "drive.mp4", "--name", "car", "--out", home, "--segment", "1s", ...notaryArgs],
      {
        home,
      },
    );
    assert.equal(recorded.code, 0, recorded.stderr);
    const clip = ["clip", "drive.mp4", "--from", "4s", "--to", "7s", "--out", "part.mp4"];
    const { values } = await runJson(clip, { home });
    assert.deepEqual([values[0].from, values[0].to], [4, 7]);
    const verified = await runJson(["verify", "part.mp4", "--offline", "--data", notary.data], { home });
    assert.deepEqual(
      [verified.values[0].verdict, verified.values[0].segments.parts],
      ["verified", [{ from: 4, to: 7 }]],
    );
    ffmpeg("-xerror", "-i", "part.mp4", "-f", "framemd5", "part.txt");
    ffmpeg("-ss", "4", "-t", "3", "-i", "drive.mp4", "-f", "framemd5", "original.txt");
    const frames = (file: string): string[] =>
      execFileSync("tail", ["-n", "30", join(home, file)], { encoding: "utf8" }).match(/[0-9a-f]{32}/g) ?? [];
    assert.equal(frames("part.txt").length, 30);
    assert.deepEqual(frames("part.txt"), frames("original.txt"));
  });

  test("video that arrives faster than it plays is timed by its own timestamps", async () => {
    const picture = ["-f", "lavfi", "-i", "testsrc=size=160x120:rate=10", "-t", "20", "-c:v", "libx264"];
    const flags = ["-preset", "ultrafast", "-g", "10", "-movflags", "+frag_keyframe+empty_moov+default_base_moof"];
    ffmpeg(...picture, ...flags, "made.mp4");
    const folder = join(home, "piped");
    const input = readFileSync(join(home, "made.mp4"));
    const args = ["record", "-", "--name", "cam", "--out", folder, ...notaryArgs];
    assert.equal((await run(args, { home, input })).code, 0);
    const [name = ""] = readdirSync(folder).filter((file) => file.endsWith("Z.mp4"));
    const clip = ["clip", join(folder, name), "--from", "10s", "--to", "14s", "--out", "piped.mp4"];
    const { values, stderr } = await runJson(clip, { home });
    assert.deepEqual([values[0]?.from, values[0]?.to], [10, 14], stderr);
  });

  test("an excerpt without one of three cameras and without two seconds verifies and plays", async () => {
    const pictures = [1, 2, 3].flatMap((size) => ["-f", "lavfi", "-i", `testsrc=size=${size * 64}x48:rate=10`]);
    const tracks = [0, 1, 2].flatMap((input) => ["-map", `${input}:v`]);
    const encoder = ["-t", "8", "-c:v", "libx264", "-preset", "ultrafast", "-g", "10"];
    const flags = ["-movflags", "+frag_keyframe+empty_moov+default_base_moof+separate_moof"];
    ffmpeg(...pictures, ...tracks, ...encoder, ...flags, "bus.mp4");
    const args = ["record", "bus.mp4", "--name", "bus", "--out", home, "--channels", ...notaryArgs];
    const recorded = await run(args, { home });
    assert.equal(recorded.code, 0, recorded.stderr);
    const clip = ["clip", "bus.mp4", "--channels", "1,3", "--without", "4s-6s", "--out", "release.mp4"];
    assert.equal((await run(clip, { home })).code, 0);
    const { values } = await runJson(["verify", "release.mp4", "--offline", "--data", notary.data], { home });
    assert.equal(values[0].verdict, "verified");
    assert.deepEqual(values[0].segments.parts, [
      { from: 0, to: 4, channel: 1 },
      { from: 6, to: 8, channel: 1 },
      { from: 0, to: 4, channel: 3 },
      { from: 6, to: 8, channel: 3 },
    ]);
    assert.match(values[0].summary, /It is picture of channel 1 0:00 to 0:04, /);
    ffmpeg("-xerror", "-i", "release.mp4", "-map", "0:1", "-f", "framemd5", "third.txt");
    const frames = readFileSync(join(home, "third.txt"), "utf8").match(/[0-9a-f]{32}/g) ?? [];
    assert.equal(frames.length, 60);
  });

  test("tracks that cannot be signed separately cause a warning", async () => {
    const pictures = ["-f", "lavfi", "-i", "testsrc=s=64x48:r=10", "-map", "0", "-map", "0", "-t", "1"];
    const flags = "+frag_keyframe+empty_moov+default_base_moof";
    ffmpeg(...pictures, "-c:v", "libx264", "-movflags", flags, "together.mp4");
    ffmpeg("-i", "together.mp4", "-map", "0", "-c", "copy", "-movflags", `${flags}+separate_moof`, "apart.mp4");
    const notes: string[] = [];
    for (const name of ["apart.mp4", "together.mp4"]) {
      assert.equal(notes.length, 0);
      const { pieces } = await peekStream(createReadStream(join(home, name)), new AbortController().signal);
      const parts = splitIntoFragments(pieces, true, { separateTracks: true, note: (text) => notes.push(text) });
      for await (const _ of parts);
    }
    assert.match(notes.join("\n"), /^The tracks are not in separate fragments.*$/);
  });

  test("a file with one blurred channel among original ones has one proof that distinguishes them", async () => {
    const pictures = ["testsrc", "testsrc2", "mandelbrot"].flatMap((name) => [
      "-f",
      "lavfi",
      "-i",
      `${name}=s=160x120:r=10`,
    ]);
    const tracks = [0, 1, 2].flatMap((input) => ["-map", `${input}:v`]);
    const encoder = ["-t", "6", "-c:v", "libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p", "-g", "10"];
    const flags = ["-movflags", "+frag_keyframe+empty_moov+default_base_moof+separate_moof"];
    ffmpeg(...pictures, ...tracks, ...encoder, ...flags, "tram.mp4");
    const args = ["record", "tram.mp4", "--name", "tram", "--out", home, "--channels", ...notaryArgs];
    assert.equal((await run(args, { home })).code, 0);
    ffmpeg("-i", "tram.mp4", "-map", "0", "-c", "copy", "-c:v:1", "libx264", "-filter:v:1", "boxblur=8", "blurred.mp4");
    const clip = ["clip", "tram.mp4", "--redacted", "blurred.mp4", "--out", "handed-out.mp4", ...notaryArgs];
    const clipped = await run(clip, { home });
    assert.equal(clipped.code, 0, clipped.stderr);
    const { values } = await runJson(["verify", "handed-out.mp4", "--offline", "--data", notary.data], { home });
    const [{ verdict, segments, source, summary }] = values;
    assert.equal(verdict, "verified");
    const channels = (spans: { channel: number }[]): number[] => spans.map(({ channel }) => channel);
    assert.deepEqual([channels(segments.parts), channels(segments.altered), segments.added], [[1, 3], [2], []]);
    assert.deepEqual([segments.parts[0].from, segments.parts[0].to], [0, 6]);
    assert.match(source.statement.subject, /^tram\/file-\w{16}\.mp4$/);
    assert.match(
      summary,
      /Original, from tram.*: picture of channel 1 0:00 to 0:06, picture of channel 3 .*Changed by .*: picture of channel 2 /,
    );
    ffmpeg("-xerror", "-i", "handed-out.mp4", "-map", "0", "-f", "null", "-");
    ffmpeg("-i", "tram.mp4", "-map", "0:1", "-c:v", "libx264", "-g", "10", "-filter:v", "boxblur=8", "second.mp4");
    const alone = ["clip", "tram.mp4", "--redacted", "second.mp4", "--out", "cut.mp4", "--from", "2s", "--to", "4s"];
    assert.match((await run([...alone, ...notaryArgs], { home })).stderr, /Name the channels .* --changed 2/);
    const cut = await runJson([...alone, "--changed", "2", ...notaryArgs], { home });
    assert.deepEqual(cut.values[0].changed, [{ from: 2, to: 4, channel: 2 }]);
    const hashes = (file: string): string[] =>
      ffmpeg("-i", file, "-map", "0", "-c", "copy", "-f", "streamhash", "-").trim().split("\n");
    assert.deepEqual(hashes("handed-out.mp4"), hashes("blurred.mp4"));
  });

  test("an address is read through ffmpeg until it ends, and H.265 is tagged hvc1 for Apple's players", async () => {
    const encoder = ["-c:v", "libx265", "-preset", "ultrafast", "-x265-params", "log-level=none"];
    ffmpeg("-f", "lavfi", "-i", "testsrc=size=64x64:rate=10", "-t", "2", ...encoder, "camera.mkv");
    const address = pathToFileURL(join(home, "camera.mkv")).href;
    const folder = join(home, "streamed");
    const { code, stderr } = await run(["record", address, "--name", "cam", "--out", folder, ...notaryArgs], { home });
    assert.equal(code, 0, stderr);
    const [name = ""] = readdirSync(folder).filter((file) => file.endsWith("Z.mp4"));
    const { values } = await runJson(["verify", join(folder, name), "--offline", "--data", notary.data], { home });
    assert.equal(values[0].verdict, "verified");
    assert.deepEqual(readFileSync(join(folder, name), "latin1").match(/hvc1|hev1/g), ["hvc1"]);
    assert.equal(ffmpeg("-i", join(folder, name), "-f", "framemd5", "-").match(/^0,/gm)?.length, 20);
  });
});

test("without ffmpeg an address is refused with what to do", async () => {
  const args = ["record", "rtsp://camera.invalid/main", "--name", "cam", "--out", home, ...notaryArgs];
  const tools = join(home, "tools"); // a PATH without ffmpeg: only the tools that start the program
  mkdirSync(tools);
  symlinkSync(execFileSync("sh", ["-c", "command -v readlink"], { encoding: "utf8" }).trim(), join(tools, "readlink"));
  const { code, stderr } = await run(args, { home, env: { PATH: tools } });
  assert.equal(code, 2);
  assert.match(stderr, /read through ffmpeg, and it is not installed here\. Install it/);
});
