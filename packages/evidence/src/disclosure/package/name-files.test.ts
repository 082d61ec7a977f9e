import assert from "node:assert/strict";
import { test } from "node:test";
import { nameFiles } from "./name-files.ts";

const file = (subject: string, contentType = "") => ({ subject, contentType, contentHash: new Uint8Array(32) });

test("sidecars are named like their recording, whatever their media type, and no two alike", () => {
  const sidecars = [
    file("d/A.SRT", "text/plain"),
    file("d/A.srt"),
    file("d/A.LRF"),
    file("d/A.xml", "application/xml"),
  ];
  assert.deepEqual(
    nameFiles("002", [file("d/A.MP4", "video/mp4"), ...sidecars]),
    ["mp4", "srt", "2.srt", "lrf", "xml.bin"].map((ending) => `002-d-A.${ending}`),
  );
});

test("long names are shortened alike", () => {
  const stem = "x".repeat(100);
  assert.deepEqual(
    nameFiles("001", [file(`${stem}.mp4`), file(`${stem}.srt`)]),
    ["mp4", "srt"].map((ending) => `001-${"x".repeat(56)}.${ending}`),
  );
});
