/** `clip --redacted` either hides all that another editor hid, or stops and writes nothing. */
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { before, describe, test } from "node:test";
import { ffmpeg, withoutFfmpeg } from "../../../../agent/test-kit/videos.ts";
import { sampleCases } from "../../../../core/test-kit/runs.ts";
import { run, startSuite } from "../../../test-kit/program.ts";

const { home, notaryArgs } = await startSuite(["--no-ledger"]);
const at = (name: string): string => join(home, name);
const black = (from: number, to: number, area = "0:0:iw:ih"): string =>
  `drawbox=${area}:black:fill:enable='between(t,${from},${to})'`;
const silent = (from: number, to: number): string => `volume=0:enable='between(t,${from},${to})'`;
let count = 0;

/** Edits the source with ffmpeg's arguments, and releases it with the command's. */
async function release(editArgs: readonly string[], clipArgs: readonly string[], source = "cam.mp4") {
  const [edited, out] = [`edited-${++count}.mp4`, `release-${count}.mp4`];
  ffmpeg("-i", at(source), ...editArgs, "-preset", "veryfast", at(edited));
  const args = ["clip", source, "--redacted", edited, ...clipArgs, "--reason", "a minor", "--out", out];
  const { code, stdout, stderr } = await run([...args, ...notaryArgs], { home });
  assert.deepEqual([existsSync(at(out)), existsSync(at(`${out}.proof`))], [code === 0, code === 0], stderr);
  return { code, stdout, stderr, out };
}

/** The numbers of the black pictures. */
function findBlackPictures(name: string): number[] {
  ffmpeg("-i", at(name), "-vf", "scale=1:1:flags=area", "-pix_fmt", "gray", "-f", "rawvideo", at("pictures.raw"));
  return [...readFileSync(at("pictures.raw"))].flatMap((brightness, number) => (brightness < 20 ? number : []));
}

describe("another editor's video", { skip: withoutFfmpeg }, () => {
  before(async () => {
    const inputs = [
      "-f",
      "lavfi",
      "-i",
      "testsrc2=s=320x180:r=5:d=9",
      "-f",
      "lavfi",
      "-i",
      "anoisesrc=d=9:r=16000:a=0.3:seed=1",
    ];
    const flags = ["-movflags", "frag_keyframe+delay_moov+default_base_moof+separate_moof"];
    ffmpeg(...inputs, "-g", "5", "-preset", "ultrafast", at("cam.mp4"));
    const faintSquares = "color=s=96x96:r=5:d=9,geq='30+10*mod(floor(X/8)+floor(Y/8),2)':128:128";
    ffmpeg("-f", "lavfi", "-i", faintSquares, "-g", "5", "-crf", "12", at("night.mp4"));
    ffmpeg("-i", at("cam.mp4"), "-c", "copy", ...flags, at("apart.mp4"));
    for (const args of [
      ["record", "cam.mp4", "--name", "unit-2", "--out", home],
      ["record", "night.mp4", "--name", "unit-2", "--out", home],
      ["record", "apart.mp4", "--name", "unit-2", "--out", home, "--channels"],
      ["clip", "cam.mp4", "--from", "4s", "--out", "part.mp4"],
    ]) {
      const { code, stderr } = await run([...args, ...notaryArgs], { home });
      assert.equal(code, 0, stderr);
    }
  });

  const first = black(1, 2);
  const blur = ["--blur", "1s-2s"];
  const refusals: Record<string, readonly [edit: string[], clip: string[], message: RegExp, source?: string]> = {
    "a second range": [["-vf", `${first},${black(5, 7)}`], blur, /add --blur 5s-7\.2s\./],
    "a small box in one picture": [["-vf", `${first},${black(6, 6.1, "200:20:10:10")}`], blur, /add --blur 6s-6\.2s\./],
    "a blurred place in a dark picture": [
      ["-vf", "drawbox=c=white:t=fill:enable='between(t,1,2)',gblur=8:enable='between(t,5,6)'"],
      blur,
      /add --blur 5s-6\.2s\./,
      "night.mp4",
    ],
    "muted sound": [["-vf", first, "-af", silent(5, 5.5)], blur, /add --mute 5(\.1)?s-5\.[56]s\./],
    "a beep over a word": [
      ["-vf", first, "-af", "aeval='if(between(t,5,6),0.25*sin(6283*t),val(0))':c=same"],
      blur,
      /--mute 5s/,
    ],
    "a removed sound track": [["-vf", first, "-an"], blur, /has no track for channel 2/],
    "a removed end": [["-vf", first, "-t", "7"], blur, /--blur 7(\.2)?s-9s --mute 7s-9s/],
    "a picture, when only sound is named": [["-vf", first], ["--mute", "3s-4s"], /add --blur 1s-2\.2s\./],
    "a channel that is not named": [["-vf", first, "-af", silent(5, 6)], ["--changed", "1"], /to --changed/],
    "a separately signed channel that is not named": [
      ["-vf", first, "-af", silent(5, 6)],
      ["--changed", "1"],
      /to --changed/,
      "apart.mp4",
    ],
    "nothing in a named range": [["-vf", first], [...blur, "--blur", "5s-6s"], /looks the same .* 0:05 to 0:06/],
    "seconds of a clip, named by the clip's own time": [["-vf", first], blur, /add --blur 5s-6\.2s\./, "part.mp4"],
  };
  for (const [name, [editArgs, clipArgs, message, source]] of sampleCases(Object.entries(refusals), 4))
    test(`is refused if it hides ${name}`, async () => {
      const { code, stderr } = await release(editArgs, clipArgs, source);
      assert.match(stderr, message);
      assert.equal(code, 2);
    });

  test("is followed where it reaches a little beyond the named seconds, and the rest stays original", async () => {
    const editArgs = ["-vf", first, "-af", `${silent(5, 6.4)},adelay=30`, "-ar", "44100", "-ac", "2"];
    const { stdout, stderr, out } = await release(editArgs, [...blur, "--mute", "5s-6s"]);
    assert.match(stdout, /Original, .*picture 0:03 to 0:09, sound 0:00 to 0:04/, stderr);
    assert.deepEqual(findBlackPictures(out), [5, 6, 7, 8, 9, 10]);

    ffmpeg("-i", at(out), "-ss", "6.05", "-t", "0.3", "-f", "s16le", at("sound.raw"));
    const samples = new Int16Array(new Uint8Array(readFileSync(at("sound.raw"))).buffer);
    assert.ok(samples.length > 0 && samples.every((sample) => Math.abs(sample) < 50));
  });

  test("may differ in seconds and channels that are not released", async () => {
    const editArgs = ["-vf", `${first},${black(6, 7)}`, "-an"];
    assert.equal((await release(editArgs, [...blur, "--to", "5s", "--channels", "1"])).code, 0);
  });

  test("may have only the changed channel, if that is named", async () => {
    assert.equal((await release(["-vf", first, "-an"], [...blur, "--changed", "1"])).code, 0);
  });
});
