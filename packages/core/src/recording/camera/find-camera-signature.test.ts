import assert from "node:assert/strict";
import { test } from "node:test";
import { contentOf } from "../../../test-kit/recording.ts";
import { findSamples } from "../../../test-kit/samples.ts";
import { decodeUtf8 } from "../../bytes.ts";
import { parsePemCertificates } from "../../x509/pem.ts";
import { findCameraSignature } from "./index.ts";

const samples = findSamples("evidence/onvif");
const options = { roots: [], at: Date.parse("2025-06-01") / 1000 };

test("a camera's signature is reported, and so is a changed frame", { skip: samples.skip }, async () => {
  const video = samples.read("signed-h264.mp4");
  const whole = await findCameraSignature(contentOf(video), options);
  assert.equal(whole?.status, "good");
  assert.match(whole.detail, /^256 of 256 frames are as the camera signed them\. Its certificate: .*; no trust file/);
  const roots = parsePemCertificates(decodeUtf8(samples.read("ca.pem")));
  assert.match((await findCameraSignature(contentOf(video), { ...options, roots }))?.detail ?? "", /vouches for\.$/);
  const late = await findCameraSignature(contentOf(video), { roots, at: Date.parse("2026-01-01") / 1000 });
  assert.equal(late?.status, "open");
  assert.match(late.detail, /^256 of 256 .* But one of the camera's certificates was valid only from .* to 2025-11-13/);
  const changed = Buffer.from(video);
  const offset = changed.indexOf("mdat") + 40_000;
  changed[offset] = (changed[offset] ?? 0) ^ 1;
  const found = await findCameraSignature(contentOf(changed), options);
  assert.equal(found?.status, "bad");
  assert.match(found.detail, /^255 of 256 frames are as the camera signed them; changed, moved or missing: 1\./);
  const newer = await findCameraSignature(contentOf(samples.read("signed-h265.mp4")), options);
  assert.match(newer?.detail ?? "", /^302 of 302 frames are as the camera signed them\./); // H.265
});

test("content credentials are named, and a file without any signature has none", async () => {
  const box = (type: string, body: Buffer): Buffer => {
    const header = Buffer.from(`0000${type}`, "latin1");
    header.writeUInt32BE(8 + body.length);
    return Buffer.concat([header, body]);
  };
  const plain = box("ftyp", Buffer.from("isom"));
  assert.equal(await findCameraSignature(contentOf(plain), options), undefined);
  const manifest = box("uuid", Buffer.from("d8fec3d61b0e483c92975828877ec48100", "hex"));
  assert.equal((await findCameraSignature(contentOf(plain, manifest), options))?.standard, "C2PA");
});
