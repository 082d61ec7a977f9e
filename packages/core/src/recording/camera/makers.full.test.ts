/**
 * The makers' public samples, in one folder: test-files/ of AxisCommunications/signed-video-framework-examples,
 * sdk/tests/fixtures/ of contentauth/c2pa-rs, and image/jpeg/ of c2pa-org/public-testfiles.
 */
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { contentOf } from "../../../test-kit/recording.ts";
import { findCameraSignature } from "./index.ts";

const folder =
  process.env["ATTESTRY_TEST_CAMERA_SAMPLES"] ?? join(import.meta.dirname, "../../../../../../shared/evidence/cameras");
const skip = existsSync(folder) ? false : "the makers' samples are not here: set ATTESTRY_TEST_CAMERA_SAMPLES";

const expected: readonly (readonly [files: string, status: string, detail: RegExp, day?: string])[] = [
  ["signed_test_h264.mp4", "good", /^256 of 256 frames/],
  ["signed_test_h265.mp4", "good", /^302 of 302 frames/],
  ["signed_test_h264_modified_frame_137.mp4", "bad", /^255 of 256 frames .* missing: 1\./],
  ["signed_vendor_axis.h264", "open", /^32 of 50 frames .* Its certificate: .*Axis Edge Vault Attestation 0400/],
  ["video1.mp4", "good", /whose credentials are intact/, "2023-03-01"],
  ["video1.mp4", "open", /^The content is as it was signed\..* to 2023-04-04, and the trust file does not name/],
  ["legacy.mp4", "good", /whose credentials are intact/, "2023-03-01"],
  ["legacy.mp4", "open", /^The content is as it was signed\..* to 2023-10-14, and the trust file does not name/],
  ["dashinit.mp4", "bad", /0 of its 11 segments are here/],
  ["dashinit.mp4 dash1.m4s", "bad", /1 of its 11 segments are here, as they were signed/],
  ["adobe-20220124-CACAICAICICA.jpg", "good", /whose credentials are intact/],
  ["adobe-20220124-CIE-sig-CA.jpg", "good", /not valid, as its user recorded/],
  ["adobe-20220124-E-uri-CIE-sig-CA.jpg", "bad", /the credentials of one of them were changed/],
  ["nikon-20221019-building.jpeg", "open", /valid only from 2022-10-04 to 2023-10-05/],
  ["truepic-20230212-camera.jpg", "open", /does not cover bytes 0 to/],
];

test("the public samples of Axis and C2PA are each decided as expected", { skip }, async () => {
  for (const [files, status, detail, day = "2026-06-01"] of expected) {
    const content = contentOf(...files.split(" ").map((name) => readFileSync(join(folder, name))));
    const found = await findCameraSignature(content, { roots: [], at: Date.parse(day) / 1000 });
    assert.equal(found?.status, status, files);
    assert.match(found.detail, detail);
  }
});
