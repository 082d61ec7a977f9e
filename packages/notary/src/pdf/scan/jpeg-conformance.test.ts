import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { isStrictJpeg } from "./jpeg-conformance.ts";
import { loadLibtiff } from "./libtiff.ts";
import { parseTiffDirectories } from "./tiff-directories.ts";
import { extractPage } from "./tiff-extract.ts";
import { toWholeJpeg } from "./tiff-jpeg.ts";
import { parseTiffPage, photometrics } from "./tiff-page.ts";
import { locateStrips } from "./tiff-strips.ts";

for (const name of ["jpeg-grey", "jpeg-rgb", "jpeg-ycbcr"])
  test(`the quick check passes ${name}, and no change of it that libtiff doubts`, async () => {
    const file = readFileSync(new URL(`../../../test-kit/tiff/${name}.tif`, import.meta.url));
    const [directory = assert.fail()] = parseTiffDirectories(file);
    const page = parseTiffPage(file, directory, locateStrips(file, [directory]).readStrips(directory));
    const [strip = assert.fail()] = page.strips;
    const size = { width: page.width, height: page.stripHeight, samples: page.samples };
    const tables = Uint8Array.from(directory.values("jpegTables"));
    const passes = (bytes: Uint8Array, expected = size): boolean => {
      const jpeg = toWholeJpeg(tables, bytes, page.photometric === photometrics.yCbCr);
      return jpeg !== undefined && isStrictJpeg(jpeg, expected);
    };
    assert.ok(passes(strip));
    assert.ok(!passes(strip, { ...size, height: size.height + 1 }));
    const libtiff = await loadLibtiff();
    for (let at = 2; at < strip.length - 2; at += at < 40 ? 1 : Math.ceil(strip.length / 40)) {
      assert.ok(!passes(strip.subarray(0, at)), `cut at ${at}`);
      const changed = Uint8Array.from(strip, (byte, n) => (n === at ? byte ^ 16 : byte));
      if (passes(changed))
        assert.ok(libtiff.isClean(extractPage({ ...page, height: size.height, strips: [changed] })), `byte ${at}`);
    }
  });
