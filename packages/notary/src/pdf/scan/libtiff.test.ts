// The ImageMagick around libtiff reads nothing but TIFF.
import assert from "node:assert/strict";
import { test } from "node:test";
import { loadLibtiff } from "./libtiff.ts";

test("another format is refused as a TIFF, and also if it is asked for by name", async () => {
  const { draw, magick } = await loadLibtiff();
  const picture = Buffer.from("P2 1 1 255 0\n");
  assert.throws(() => draw(picture, () => {}), { data: { fault: "damaged" } });
  assert.throws(
    () => magick.ImageMagick.read(picture, magick.MagickFormat.Pgm, () => {}),
    /security policy|NotAuthorized/,
  );
});
