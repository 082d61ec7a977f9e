/** Releases of interviews, photos and videos by a recipe, their verdicts, and the check against the original. */
import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { parseProofFile } from "@attestry/core";
import { compareWithOriginal, openScratchFile } from "@attestry/evidence/internal/render";
import { ffmpeg, withoutFfmpeg } from "../../../../agent/test-kit/videos.ts";
import { contentOf } from "../../../../core/test-kit/recording.ts";
import { run, runJson, startSuite } from "../../../test-kit/program.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const at = (name: string): string => join(home, name);
const offline = ["--offline", "--data", notary.data];
const reason = ["--reason", "a minor"];

async function succeed(...args: string[]): Promise<string> {
  const { code, stderr } = await run([...args, ...notaryArgs], { home });
  assert.equal(code, 0, stderr);
  return stderr;
}
const record = (name: string) => succeed("record", name, "--name", "room-1", "--out", home);
const verify = async (name: string, ...more: string[]) => runJson(["verify", name, ...more, ...offline], { home });

function decode(name: string, ...options: string[]): Buffer {
  ffmpeg("-i", at(name), ...options, at("decoded"));
  return readFileSync(at("decoded"));
}

describe("a release by a recipe", { skip: withoutFfmpeg }, () => {
  for (const format of ["wav", "mp3"]) {
    test(`of an interview in ${format} is cut and muted, and has no tags`, async () => {
      const [name, out] = [`talk.${format}`, `part.${format}`];
      ffmpeg("-f", "lavfi", "-i", "sine=d=6:r=22050", "-metadata", "title=Dana", at(name));
      await record(name);
      await succeed(
        "clip",
        name,
        "--from",
        "1s",
        "--to",
        "5s",
        "--without",
        "3s-4s",
        "--mute",
        "1.5s-2s",
        ...reason,
        "--out",
        out,
      );
      const samples = new Int16Array(new Uint8Array(decode(out, "-ar", "8000", "-f", "s16le")).buffer);
      const halves = Array.from({ length: Math.round(samples.length / 4000) }, (_, half) =>
        samples.subarray(4000 * half + 800, 4000 * half + 3600).some((one) => Math.abs(one) > 50) ? "#" : "_",
      );
      assert.equal(halves.join(""), "#_####");
      assert.equal(readFileSync(at(out)).includes("Dana"), false);
      const [verdict, compared] = (await verify(out, "--original", name)).values;
      assert.deepEqual([verdict.verdict, compared.result], ["verified", "same"]);
      assert.match(
        verdict.summary,
        /Released: 0:01 to 0:05\. Cut out: 0:03 to 0:04\. Muted: 0:01\.5 to 0:02 \("a minor"\)\. No part/,
      );
    });
  }

  test("refuses seconds that an interview does not have, and clips one without a reason", async () => {
    const late = await run(["clip", "talk.wav", "--mute", "7s-8s", ...reason, "--out", "x.wav", ...notaryArgs], {
      home,
    });
    assert.match(late.stderr, /nothing to mute at 0:07: this file, which is 0:00 to 0:06, has no sound then/);
    assert.deepEqual([late.code, existsSync(at("x.wav"))], [2, false]);
    await succeed("clip", "talk.wav", "--from", "1.45s", "--to", "2.45s", "--out", "x.wav");
    assert.ok(Math.abs(decode("x.wav", "-f", "s16le").length / 2 - 22_050) <= 2);
  });

  test("of a photo is upright and covered, without Exif and thumbnail", async () => {
    // The stored picture is white at its upper left. Turned clockwise, as its Exif says, that is at its upper right.
    ffmpeg("-f", "lavfi", "-i", "color=gray:s=64x32,drawbox=0:0:16:16:white:fill", "-frames:v", "1", at("plain.jpg"));
    const plain = readFileSync(at("plain.jpg"));
    const tiff = Buffer.from("4d4d002a00000008000101120003000000010006000000000000", "hex");
    const exif = Buffer.concat([Buffer.from("\xff\xe1..Exif\0\0", "latin1"), tiff, Buffer.from("47.61N"), plain]);
    exif.writeUInt16BE(exif.length - 2, 2);
    writeFileSync(at("scene.jpg"), Buffer.concat([plain.subarray(0, 2), exif, plain.subarray(2)]));
    await succeed("notarize", "scene.jpg");
    await succeed("clip", "scene.jpg", "--box", "50,0,50,25", ...reason, "--out", "covered.jpg");
    const pixels = decode("covered.jpg", "-pix_fmt", "gray", "-f", "rawvideo");
    assert.deepEqual(
      [pixels.some((one) => one > 160), (pixels[8 * 32 + 24] ?? 9) < 5, (pixels[8 * 32 + 8] ?? 0) > 100],
      [false, true, true],
    );
    const file = readFileSync(at("covered.jpg"), "latin1");
    assert.deepEqual([/Exif|47\.61N/.test(file), file.split("\xff\xd8\xff").length], [false, 2]);
    assert.equal((await verify("covered.jpg")).values[0].verdict, "verified");
  });

  test("of another format is converted, and the verdict says so", async () => {
    ffmpeg("-f", "lavfi", "-i", "testsrc2=s=64x64:r=5:d=3", at("cctv.avi"));
    await record("cctv.avi");
    for (const [out = "", ...options] of [
      ["cctv-part.mp4", "--from", "1s"],
      ["cctv-blurred.mp4", "--blur", "1s-2s", ...reason],
    ]) {
      const { code, stderr } = await run(["clip", "cctv.avi", ...options, "--out", out, ...notaryArgs], { home });
      assert.equal(code, 0, stderr);
      const [{ verdict, summary }] = (await verify(out)).values;
      assert.equal(verdict, "verified");
      assert.match(summary, /Fully re-encoded: the file\. No part of it is proven to be original/);
    }
  });

  const moments = [0, 0.5].map((x) => ({ at: 6 * x, x, y: 0.25, width: 0.5, height: 0.5 }));

  test("with a face covered throughout says who made it, from what, what is covered, and whose word the rest is", async () => {
    ffmpeg("-f", "lavfi", "-i", "testsrc2=s=64x64:r=5:d=3", "-g", "5", at("cam.mp4"));
    await record("cam.mp4");
    writeFileSync(at("face.json"), JSON.stringify({ boxes: [{ reason: "a victim", moments }] }));
    await succeed("clip", "cam.mp4", "--recipe", "face.json", "--out", "face.mp4");
    const [{ verdict, summary, statement }, compared] = (await verify("face.mp4", "--original", "cam.mp4")).values;
    assert.deepEqual(
      [verdict, compared.result, statement.recipe.boxes],
      ["verified", "same", [{ reason: "a victim", fill: "solid", moments }]],
    );
    assert.match(
      summary,
      /redacted copy of room-1\/file-\w{16}\.mp4, made by (.+)\. That nothing else was changed in it is the word of \1; .* Covered: a box, solid, throughout \("a victim"\)\. No part of it is proven/,
    );
    const other = await run(["verify", "face.mp4", "--original", "talk.wav", ...offline], { home });
    assert.deepEqual([other.code, /talk\.wav is not the original/.test(other.stderr)], [1, true]);
  });

  test("is refused if a box or a muted range would hide nothing", async () => {
    const inputs = ["-f", "lavfi", "-i", "testsrc2=s=64x64:r=5:d=3", "-f", "lavfi", "-i", "sine=d=3:r=16000"];
    for (const name of ["door.mp4", "door.avi"]) {
      ffmpeg(...inputs, "-g", "5", at(name));
      await record(name);
    }
    await succeed("clip", "door.mp4", "--from", "2s", "--out", "door-end.mp4");
    writeFileSync(at("late.json"), JSON.stringify({ boxes: [{ reason: "a victim", from: 8, to: 9, moments }] }));

    const blur = ["--blur", "1s-2s"];
    const cases: readonly (readonly [args: readonly string[], message: RegExp])[] = [
      [["door.mp4", "--box", "0.1,0.1,0.5,0.5"], /in percent.* --box 10,10,50,50$/m],
      [["scene.jpg", "--box", "0,0,1,1"], /in percent.* --box 0,0,100,100$/m],
      [["door.mp4", "--box", "100,10,20,20"], /lies within the picture/],
      [["door.mp4", "--box", "40,10,0,20"], /has a width and a height/],
      [["door.mp4", ...blur, "--mute", "8s-9s"], /nothing to mute at 0:08/],
      [["door.mp4", ...blur, "--recipe", "late.json"], /nothing to cover at 0:08/],
      [["door.mp4", "--to", "2s", "--blur", "2s-3s"], /cover at 0:02: those seconds are outside the released part/],
      [["door.avi", "--from", "2s", "--mute", "0s-1s"], /mute at 0:00: those seconds are outside the released part/],
      [["door.mp4", "--without", "0.5s-2s", ...blur], /cover at 0:01: those seconds are outside the released part/],
      [["door.avi", "--without", "8s-9s", ...blur], /nothing to cut at 0:08/],
      [["door-end.mp4", "--blur", "0s-1s"], /cover at 0:00: this file, which is 0:02 to 0:03, has no picture then/],
      [["door.avi", "--mute", "8s-9s"], /nothing to mute at 0:08/],
      [["door.avi", "--recipe", "late.json"], /nothing to cover at 0:08/],
    ];
    const outcomes = await Array.fromAsync(cases.entries(), async ([index, [args, message]]) => {
      const out = `refused-${index}.mp4`;
      const { code, stderr } = await run(["clip", ...args, ...reason, "--out", out, ...notaryArgs], { home });
      return code === 2 && message.test(stderr) && !existsSync(at(out)) ? [] : [`${args.join(" ")}: ${code} ${stderr}`];
    });
    assert.deepEqual(outcomes.flat(), []);
  });

  test("may have a small box, and a range that runs past the end", async () => {
    for (const name of ["door.mp4", "door.avi"]) {
      await succeed("clip", name, "--box", "40,10,0.5,0.5", "--mute", "2.9s-9s", ...reason, "--out", `end-${name}.mp4`);
    }
    // The last picture begins at 2.8 seconds, and this video has no sound.
    await succeed("clip", "cctv.avi", "--blur", "2.9s-3s", ...reason, "--out", "last-picture.mp4");
  });

  test("that an earlier version signed with a range after the end can still be compared with its original", async () => {
    for (const name of ["door.mp4", "door.avi"]) {
      const signed = parseProofFile(readFileSync(at(`end-${name}.mp4.proof`)));
      const { recipe = assert.fail("no recipe") } = signed.statement;
      const mutes = [...recipe.mutes, { reason: "a name", from: 8, to: 9 }];
      const proof = { ...signed, statement: { ...signed.statement, recipe: { ...recipe, mutes } } };
      await using scratch = await openScratchFile(home);
      const original = { content: contentOf(readFileSync(at(name))), scratch, onProgress() {} };
      const copy = { content: contentOf(readFileSync(at(`end-${name}.mp4`))), proof };
      assert.deepEqual(await compareWithOriginal(copy, original), { result: "same" });
    }
  });

  test("is told from one in which more was changed, whatever encoded it", async () => {
    const signed = parseProofFile(readFileSync(at("face.mp4.proof")));
    const compare = async (filter: string) => {
      ffmpeg("-i", at("face.mp4"), "-vf", filter, "-crf", "15", "-movflags", "faststart", at("other.mp4"));
      const proof = { ...signed, statement: { ...signed.statement, digest: new Uint8Array(32) } };
      await using scratch = await openScratchFile(home);
      const original = { content: contentOf(readFileSync(at("cam.mp4"))), scratch, onProgress() {} };
      return await compareWithOriginal({ content: contentOf(readFileSync(at("other.mp4"))), proof }, original);
    };
    assert.deepEqual(await compare("null"), { result: "alike" });
    assert.deepEqual(await compare("drawbox=2:2:6:6:white:fill:enable='gte(t,2)'"), {
      result: "differs",
      what: "picture",
      at: 2,
    });
  });
});
