/** Lossless copies made by the real ffmpeg and mkvmerge must count as remuxes, and tampered copies must not. */
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, type TestContext, test } from "node:test";
import type { ProofFile } from "@attestry/core";
import { hashFrames } from "../../../core/src/frames/frame-hashes.ts";
import { boundedReaderOf, parseVideo } from "../../../core/src/media/open-video.ts";
import { contentOf } from "../../../core/test-kit/recording.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { clipFile, compareFile, decode, ffmpeg, signFile, trimmed, withoutFfmpeg } from "../../test-kit/videos.ts";

const withoutMkvmerge = spawnSync("mkvmerge", ["--version"]).status !== 0 && "mkvmerge is not installed";
const pictures = {
  closed: "-c:v libx264 -g 10",
  "H.264": "-c:v libx264 -g 10 -x264-params open-gop=1:bframes=3:b-adapt=0:scenecut=0",
  "H.265": "-c:v libx265 -x265-params log-level=none:pools=none:keyint=10:min-keyint=10:bframes=3:b-adapt=0:scenecut=0",
};

/** Films eight seconds into a new folder. `at` gives the path of another file there. */
function filmed(t: TestContext, extension: string, sound: string, picture: string = pictures.closed) {
  const folder = temporaryFolder(t);
  const at = (name: string): string => join(folder, name);
  const inputs = "-f lavfi -i testsrc2=s=64x64:r=10:d=8 -f lavfi -i anoisesrc=d=8:r=48000:a=0.3:seed=1";
  const original = at(`original.${extension}`);
  ffmpeg(...`${inputs} ${picture} -preset superfast -threads 1 -pix_fmt yuv420p -c:a ${sound}`.split(" "), original);
  return { original, at };
}

/** "remux", or each difference as its kind, its channel and its nearest whole seconds. */
async function verdict(proof: ProofFile, path: string): Promise<string> {
  const report = (await compareFile(proof, path)) ?? assert.fail();
  const differences = (["missing", "altered", "moved", "repeated", "added"] as const).flatMap((kind) =>
    report[kind].map(({ channel, from, to }) => `${kind} ${channel} ${Math.round(from)}-${Math.round(to)}`),
  );
  return [...(report.isRemux ? ["remux"] : []), ...differences].join();
}

/** Flips a bit near the end of one frame. `share` is the frame's position in the track, from 0 to 1. */
async function changeBit(path: string, track: number, share: number): Promise<void> {
  const content = contentOf(readFileSync(path));
  const { endOffsets = [] } =
    (await hashFrames((await parseVideo(boundedReaderOf(content))) ?? assert.fail()))[track] ?? {};
  const at = (endOffsets[Math.floor(share * (endOffsets.length - 1))] ?? assert.fail()) - 2;
  writeFileSync(path, content.bytes.with(at, (content.bytes[at] as number) ^ 16));
}

describe("sound of which a transport stream packs several frames into one packet", { skip: withoutFfmpeg }, () => {
  for (const [extension, sound, others] of [
    ["m2ts", "ac3 -ac 6", ["mp4", "mov", "mkv"]],
    ["ts", "ac3 -ac 2 -mpegts_flags system_b", ["mkv", "ts"]],
    ["ts", "mp2 -b:a 64k -af volume=0:enable='not(between(t,3,6))'", ["mp4", "mkv"]],
    ["ts", "libmp3lame -q:a 6 -ar 22050", ["mov", "mkv"]],
    ["mp4", "ac3 -ar 44100", ["ts", "mkv"]],
    ["mp4", "libmp3lame -ar 44100", ["ts", "m2ts"]],
  ] as const) {
    test(`${sound} in ${extension} is a remux in ${others.join(", ")}, unless it was changed`, async (t) => {
      const { original, at } = filmed(t, extension, sound);
      const proof = await signFile(original);
      const [first] = others;
      const twins = {
        dropped: "noise=drop='eq(n,140)'",
        late: "setts=ts=TS+0.5/TB",
        paused: "setts=ts='TS+gte(N,140)*0.2/TB'",
      };
      ffmpeg(
        ...["-i", original, ...others.flatMap((other) => ["-c", "copy", at(`remux.${other}`)])],
        ...Object.entries(twins).flatMap(([name, filter]) => ["-c", "copy", "-bsf:a", filter, at(`${name}.mkv`)]),
        ...["-c", "copy", "-an", at(`mute.${first}`)],
      );
      for (const other of others) {
        assert.equal(await verdict(proof, at(`remux.${other}`)), "remux", other);
        await changeBit(at(`remux.${other}`), 1, 0.56);
        assert.match(await verdict(proof, at(`remux.${other}`)), /^altered 2 4-5$/, other);
      }
      for (const name of Object.keys(twins))
        assert.match(await verdict(proof, at(`${name}.mkv`)), /^(missing|altered|moved) 2 /, name);
      assert.equal(await verdict(proof, at(`mute.${first}`)), "missing 2 0-8");
    });
  }

  test("is not a remux if the MP4 declares another channel layout than its AC-3 frames have", async (t) => {
    const { original, at } = filmed(t, "ts", "ac3 -ac 2");
    ffmpeg("-i", original, "-c", "copy", at("remux.mp4"));
    const bytes = readFileSync(at("remux.mp4"));
    const modes = bytes.lastIndexOf("dac3") + 5;
    writeFileSync(at("remux.mp4"), bytes.with(modes, (bytes[modes] as number) ^ 0x18));
    assert.equal(await verdict(await signFile(original), at("remux.mp4")), "altered 2 0-8");
  });
});

describe("mkvmerge's copy", { skip: withoutFfmpeg || withoutMkvmerge }, () => {
  for (const [extension, sound] of [
    ["mp4", "aac -aac_coder fast"],
    ["m2ts", "ac3"],
    ["mov", "pcm_s16le"],
  ] as const) {
    test(`of ${sound} in ${extension} is a remux, unless it was changed`, async (t) => {
      const { original, at } = filmed(t, extension, sound);
      const [proof, copy] = [await signFile(original), at("copy.mkv")];
      execFileSync("mkvmerge", ["-o", copy, "--sync", "1:0,1.1", original]);
      assert.match(await verdict(proof, copy), /^(missing|altered|moved) 2 /);
      execFileSync("mkvmerge", ["-o", copy, original]);
      assert.equal(await verdict(proof, copy), "remux");
      await changeBit(copy, 1, 0.56);
      assert.equal(await verdict(proof, copy), "altered 2 4-5");
    });
  }
});

describe("a video with open groups of pictures", { skip: withoutFfmpeg }, () => {
  for (const codec of ["H.264", "H.265"] as const) {
    test(`in ${codec}, trimmed by an edit list, is a remux after ffmpeg -c copy, unless it was changed`, async (t) => {
      const { original, at } = filmed(t, "mp4", "aac -aac_coder fast", pictures[codec]);
      writeFileSync(original, trimmed(readFileSync(original), 2.53, 2.315));
      const proof = await signFile(original);
      const outputs = [[at("remux.mp4")], [at("remux.mkv")], ["-t", "1.5", at("shorter.mp4")]];
      ffmpeg("-i", original, ...outputs.flatMap((output) => ["-c", "copy", ...output]));
      for (const path of [at("remux.mp4"), at("remux.mkv")]) {
        assert.equal(await verdict(proof, path), "remux", path);
        await changeBit(path, 0, 1);
        assert.match(await verdict(proof, path), /^(missing|altered) 1 /, "its last key frame is compared too");
      }
      assert.match(await verdict(proof, at("shorter.mp4")), /^missing 1 1-/);
      const clip = await clipFile(proof, original, { from: 1 }, at("clip.mp4"));
      assert.equal((await compareFile(clip.parsed, at("clip.mp4")))?.isIntact, true);
    });

    test(`in ${codec} has missing but no altered seconds after ffmpeg -ss -c copy`, async (t) => {
      const { original, at } = filmed(t, "mp4", "aac -aac_coder fast", pictures[codec]);
      const [proof, copy] = [await signFile(original), at("copy.mp4")];
      ffmpeg("-ss", "0.5", "-i", original, "-t", "5", "-c", "copy", copy);
      assert.equal(await verdict(proof, copy), "missing 1 0-1,missing 1 5-8,missing 2 0-1,missing 2 5-8");
      await changeBit(copy, 0, 0.45);
      assert.match(await verdict(proof, copy), /altered 1 2-3$/);
    });
  }
});

/** The samples of each block. A newer ffmpeg cuts the last block at the track's end, so hashes of blocks would differ. */
function decodeSoundBlocks(path: string): Buffer[] {
  const listing = ffmpeg("-i", path, "-vn", "-f", "s16le", `${path}.pcm`, "-vn", "-f", "framemd5", "-");
  const samples = readFileSync(`${path}.pcm`);
  let end = 0;
  return Array.from(listing.matchAll(/(\d+), [0-9a-f]{32}$/gm), ([, length]) => {
    const start = end;
    end += Number(length);
    assert.ok(end <= samples.length);
    return samples.subarray(start, end);
  });
}

describe("ADPCM in QuickTime", { skip: withoutFfmpeg }, () => {
  for (const sound of ["adpcm_ima_wav -ac 2", "adpcm_ms", "adpcm_ima_qt"]) {
    test(`${sound} is signed by its frames, and its clips play`, async (t) => {
      const { original, at } = filmed(t, "mov", sound);
      const proof = await signFile(original);
      const clip = await clipFile(proof, original, { from: 1, without: [{ from: 3, to: 5 }] }, at("clip.mov"));
      assert.equal((await compareFile(clip.parsed, at("clip.mov")))?.isIntact, true);
      assert.equal(decode(at("clip.mov")).length, 50);
      const all = Buffer.concat(decodeSoundBlocks(original));
      const kept = decodeSoundBlocks(at("clip.mov"));
      // Apple's format is not compared: ffmpeg's decoder carries state from block to block, so a clip decodes to
      // slightly different samples.
      if (sound !== "adpcm_ima_qt") assert.ok(kept.length > 100 && kept.every((block) => all.includes(block)));
      await changeBit(original, 1, 0.56);
      assert.equal(await verdict(proof, original), "altered 2 4-5");
    });
  }

  test("is altered if its description is changed", async (t) => {
    const { original } = filmed(t, "mov", "adpcm_ms");
    const [proof, bytes] = [await signFile(original), readFileSync(original)];
    bytes.writeUInt16BE(2, bytes.indexOf("ms\0\x02", bytes.lastIndexOf("stsd")) + 20); // the number of channels
    writeFileSync(original, bytes);
    assert.equal(await verdict(proof, original), "altered 2 0-8");
  });
});
