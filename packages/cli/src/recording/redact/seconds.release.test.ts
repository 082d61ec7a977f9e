/** Decodes releases of a checkered video with a tone, and looks for what was to be hidden. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { ffmpeg, withoutFfmpeg } from "../../../../agent/test-kit/videos.ts";
import { run, runJson, startSuite } from "../../../test-kit/program.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const at = (name: string): string => join(home, name);
const side = 64;

async function record(name: string, rate: number, keySeconds: number, ...more: string[]): Promise<void> {
  const squares = `color=s=${side}x${side}:r=${rate}:d=20,geq=lum='255*mod(floor(X/4)+floor(Y/4)+N,2)':cb=128:cr=128`;
  const inputs = ["-f", "lavfi", "-i", squares, "-f", "lavfi", "-i", "sine=d=20:r=16000", ...more];
  const keys = ["-g", `${rate * keySeconds}`, "-sc_threshold", "0"];
  ffmpeg(...inputs, "-c:v", "libx264", "-preset", "veryfast", ...keys, "-pix_fmt", "yuv420p", "-c:a", "aac", at(name));
  const { code, stderr } = await run(["record", name, "--name", "unit-2", "--out", home, ...notaryArgs], { home });
  assert.equal(code, 0, stderr);
}

async function release(name: string, out: string, ...options: string[]): Promise<string> {
  const args = ["clip", name, ...options, "--reason", "a minor", "--out", out, ...notaryArgs];
  const { code, stderr } = await run(args, { home });
  assert.equal(code, 0, stderr);
  return stderr;
}

/** One character for each picture: "#" if the squares can be seen, "_" if not. */
function squares(name: string): string {
  ffmpeg("-i", at(name), "-map", "0:v", "-pix_fmt", "gray", "-f", "rawvideo", at("pictures.raw"));
  const bytes = readFileSync(at("pictures.raw"));
  return Array.from({ length: bytes.length / side ** 2 }, (_, number) => {
    const picture = bytes.subarray(number * side ** 2, (number + 1) * side ** 2);
    return Math.max(...picture) - Math.min(...picture) > 100 ? "#" : "_";
  }).join("");
}

/** One character for each of the first half seconds: "#" if the tone can be heard, "_" if not. */
function tone(name: string, length: number): string {
  ffmpeg("-i", at(name), "-map", "0:a", "-ar", "8000", "-f", "s16le", at("sound.raw"));
  const samples = new Int16Array(new Uint8Array(readFileSync(at("sound.raw"))).buffer);
  return Array.from({ length }, (_, half) =>
    samples.subarray(4000 * half + 800, 4000 * half + 3200).some((one) => Math.abs(one) > 50) ? "#" : "_",
  ).join("");
}

describe("a release", { skip: withoutFfmpeg }, () => {
  test("hides the seconds that widening adds before and after it", async () => {
    await record("body.mp4", 2, 4);
    const said = await release("body.mp4", "a.mp4", "--from", "10s", "--to", "13.5s", "--mute", "11s-12s");
    assert.deepEqual([squares("a.mp4").replace(/_+$/, "_"), tone("a.mp4", 12)], ["____#######_", "____##__###_"]);
    assert.match(said, /Blurred and muted, since you did not ask for it: 0:08 to 0:10, 0:13\.5 to /);
  });

  test("hides them also where the editor's video shows them", async () => {
    ffmpeg("-i", at("body.mp4"), "-vf", "boxblur=8:3:enable='between(t,10,10.9)'", "-c:a", "copy", at("edited.mp4"));
    await release("body.mp4", "b.mp4", "--from", "10s", "--redacted", "edited.mp4", "--blur", "10s-11s");
    assert.deepEqual([squares("b.mp4"), tone("b.mp4", 6)], ["______".padEnd(24, "#"), "____##"]);
    const { values } = await runJson(["verify", "b.mp4", "--offline", "--data", notary.data], { home });
    assert.equal(values[0].verdict, "verified");
  });

  test("hides a single picture that widening adds", async () => {
    await record("fast.mp4", 30, 2);
    await release("fast.mp4", "f.mp4", "--from", "8.04s", "--to", "10s", "--blur", "8.04s-9s");
    assert.equal(squares("f.mp4"), "_".repeat(30) + "#".repeat(30));
  });

  test("blurs every picture that is on screen in a range, at one picture a second", async () => {
    await record("cctv.mp4", 1, 4);
    await release("cctv.mp4", "c.mp4", "--blur", "5.5s-8s", "--blur", "13.2s-13.9s");
    assert.equal(squares("c.mp4"), "#####___#####_######");
  });

  test("has subtitles only if their channel was chosen", async () => {
    writeFileSync(at("words.srt"), "1\n00:00:02,000 --> 00:00:04,000\nHer name is Dana\n");
    await record("talk.mp4", 2, 2, "-i", at("words.srt"), "-c:s", "mov_text");
    assert.match(await release("talk.mp4", "d.mp4", "--mute", "2s-4s"), /Channel 3 is left out/);
    assert.equal(readFileSync(at("d.mp4")).includes("Dana"), false);
    const said = await release("talk.mp4", "e.mp4", "--mute", "2s-4s", "--channels", "1,2,3");
    assert.match(said, /Channel 3 is not redacted/);
    assert.equal(readFileSync(at("e.mp4")).includes("Dana"), true);
  });
});
