/**
 * Checks cameras' signatures on their makers' public samples, which you gather in one folder. They are on GitHub, in
 * the folders that `origins` names.
 */
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { findCameraSignature } from "../../packages/core/src/recording/camera/index.ts";
import { contentOf } from "../../packages/core/test-kit/recording.ts";
import type { StoryFunction } from "./story.ts";

const origins =
  "test-files/ of AxisCommunications/signed-video-framework-examples, sdk/tests/fixtures/ of contentauth/c2pa-rs, and image/jpeg/ of c2pa-org/public-testfiles";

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

export async function checkCameraSamples([folder, ...others]: readonly string[]): Promise<string[]> {
  if (folder === undefined || others.length > 0)
    throw new Error(`Name one folder with the files from ${origins}: npm run test:real -- cameras FOLDER`);
  const names = new Set(expected.flatMap(([files]) => files.split(" ")));
  const missingNames = [...names].filter((name) => !existsSync(join(folder, name)));
  if (missingNames.length > 0) throw new Error(`${folder} lacks ${missingNames.join(", ")}. Get them from ${origins}.`);
  return [];
}

export function createCamerasStory([folder = ""]: readonly string[]): StoryFunction {
  return async ({ step }) => {
    for (const [files, status, detail, day = "2026-06-01"] of expected)
      await step(`${files} on ${day}`, async () => {
        const content = contentOf(...files.split(" ").map((name) => readFileSync(join(folder, name))));
        const found = await findCameraSignature(content, { roots: [], at: Date.parse(day) / 1000 });
        assert.equal(found?.status, status);
        assert.match(found.detail, detail);
      });
  };
}
