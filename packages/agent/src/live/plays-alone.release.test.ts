/** Each file of a live video plays alone, in every container that the recorder cuts. */
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { appendFileSync, cpSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { clipRecording } from "@attestry/core/frames";
import { contentOf } from "../../../core/test-kit/recording.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { piecesOf } from "../../test-kit/device.ts";
import { type LiveFile, stageLive } from "../../test-kit/live.ts";
import { containers, countSound, film, play, record, running, segment, summaryOf } from "../../test-kit/live-video.ts";
import { withoutFfmpeg } from "../../test-kit/videos.ts";
import type { SourceChunk } from "../segmenter.ts";
import { detectContentKind } from "../sources/peek-stream.ts";
import { splitLiveStream } from "./split-live-stream.ts";

for (const [name, container] of Object.entries(containers))
  describe(name, { skip: withoutFfmpeg }, () => {
    test("continued files begin at a key frame, lose nothing, and can be clipped", async (t) => {
      const files = await record(t, film(container), { maxDurationMs: 9000 });
      assert.deepEqual(summaryOf(files), ["120", "120", "40"]);
      if (name === "Matroska") return; // its frames are not signed
      const { proof, content, path } = files[1] as LiveFile;
      const clip = await clipRecording(proof, contentOf(content), { from: 0, to: 4 });
      writeFileSync(path, Buffer.concat(await Array.fromAsync(clip.bytes())));
      assert.equal(
        spawnSync("ffmpeg", ["-v", "error", "-i", path, "-f", "null", "-"], { encoding: "utf8" }).stderr,
        "",
      );
    });

    test("a full disk leaves a gap of the true length, within a file and at its start", async (t) => {
      const stream = film(container);
      assert.deepEqual(summaryOf(await record(t, stream, { full: [8, 17] })), ["160, disk-full 8-20"]);
      const atStart = await record(t, stream, { maxDurationMs: 11_000, full: [12, 18] });
      assert.deepEqual(summaryOf(atStart), ["120", "80, disk-full -8-0"]);
    });
  });

describe("a stream", { skip: withoutFfmpeg }, () => {
  for (const name of ["MP4", "MP4 with offsets in the file", "MPEG-TS", "Matroska"] as const) {
    test(`in ${name} that begins at zero is stored byte for byte`, async (t) => {
      const stream = film(containers[name], { seconds: 6 });
      assert.ok((await record(t, stream))[0]?.content.equals(stream));
    });

    test(`in ${name} that starts again with another size goes on in a new file`, async (t) => {
      const stream = Buffer.concat(["64x48", "96x64"].map((size) => film(containers[name], { seconds: 6, size })));
      assert.deepEqual(summaryOf(await record(t, stream)), ["60", "60"]);
    });

    test(`in ${name} keeps its sound while its picture stops`, async (t) => {
      // Where reordered pictures pause in a transport stream, ffmpeg complains of the encoder's own output.
      for (const reordering of name === "MPEG-TS" ? ["-bf 0"] : ["-bf 2", "-bf 0"]) {
        const paused = film(`${reordering} ${containers[name]}`, { filter: "select=not(between(t\\,7.95\\,19.95))" });
        const files = await record(t, paused);
        assert.deepEqual(summaryOf(files), ["160, no-picture 8-20"], reordering);
        assert.equal(countSound(files[0]?.content as Buffer), countSound(paused));
      }
      const ended = film(containers[name], { filter: "trim=end=8" });
      assert.match(summaryOf(await record(t, ended)).join("; "), /^80, no-picture 8-2[678]$/);
    });

    test(`in ${name} has its files closed on time once its picture has stopped for a minute`, async (t) => {
      const filter = "select=not(between(t\\,3.95\\,109.95))";
      const stream = film(`-bf 0 ${containers[name]}`, { seconds: 116, filter });
      const files = await record(t, stream, { maxDurationMs: 29_000 });
      assert.match(
        files.map(({ gaps }) => gaps).join("; "),
        /^no-picture 4-6\d; no-picture 0-(29|3[01]); no-picture 0-1\d; $/,
      );
      assert.deepEqual(
        [files[0], files[3]].map((file) => play(file as LiveFile)),
        [40, 60],
      );
      assert.equal(
        files.reduce((sum, { content }) => sum + countSound(content), 0),
        countSound(stream),
      );
      for (const { path } of files)
        execFileSync("ffmpeg", ["-v", "error", "-xerror", "-i", path, "-vn", "-f", "null", "-"]);
    });

    test(`in ${name} plays after a power cut in the middle of a write`, async (t) => {
      const stream = film(containers[name], { seconds: 12 });
      const [first, copy] = [await stageLive(t), temporaryFolder(t)];
      async function* untilCut(): AsyncGenerator<SourceChunk> {
        for await (const chunk of splitLiveStream(piecesOf(stream, 1000))) {
          yield chunk;
          if ((chunk.unit?.toMs ?? 0) < 7000) continue;
          await first.device.settle(10_000);
          return cpSync(first.folder, copy, { recursive: true });
        }
      }
      await first.device.record({ chunks: untilCut(), segment, ...detectContentKind(stream) }, running);
      const [{ content }] = (await first.finish()) as [LiveFile];
      rmSync(first.folder, { recursive: true });
      cpSync(copy, first.folder, { recursive: true });
      const path = join(first.folder, readdirSync(copy).find((file) => file.startsWith("cam-")) ?? "");
      appendFileSync(path, stream.subarray(content.length, content.length + 700));
      const second = await stageLive(t, first.folder);
      await second.device.resume();
      const [resumed] = (await second.finish()) as [LiveFile];
      assert.ok(play(resumed) >= 50 && resumed.content.subarray(0, content.length).equals(content));
    });
  }

  test("with only sound is recorded", async (t) => {
    for (const container of [containers.MP4, containers["MPEG-TS"]]) {
      const files = await record(t, film(`-vn ${container}`), { maxDurationMs: 15_000 });
      assert.deepEqual(
        files.map(({ gaps }) => gaps),
        [[], []],
      );
      for (const { path } of files) execFileSync("ffmpeg", ["-v", "error", "-xerror", "-i", path, "-f", "null", "-"]);
    }
  });

  test("whose key frames refer to earlier pictures goes on in a new file after a gap", async (t) => {
    for (const container of [containers.MP4, containers["MPEG-TS"]]) {
      const files = await record(t, film(container, { codec: "libx265", size: "64x64" }), { full: [6, 10] });
      assert.match(summaryOf(files).join("; "), /^\d+, disk-full \d-(12; 16\d|8; 16\d, disk-full -4-0)$/);
    }
  });
});
