/** Says in PDF's terms what a TIFF's samples mean (ISO 32000-1 §8.6, §8.9.5). */
import type { IMagickImage } from "@imagemagick/magick-wasm";
import { type Libtiff, loadLibtiff } from "./libtiff.ts";
import { createScanError } from "./scan-error.ts";
import { extractPage } from "./tiff-extract.ts";
import { compressions, photometrics, type TiffPage } from "./tiff-page.ts";

/** Whether PDF can take the decoded samples as they are: gray, RGB or a palette, in at most 8 bits, without opacity. */
export function hasPlainSamples({ photometric, bits, samples, colors, isPlanar }: TiffPage): boolean {
  return photometric <= photometrics.palette && bits <= 8 && samples === colors && !isPlanar;
}

/** Members of the dictionary of an image that `hasPlainSamples`. @throws MALFORMED_REQUEST */
export async function describeSamples(page: TiffPage): Promise<object> {
  const { photometric, bits: BitsPerComponent } = page;
  if (photometric === photometrics.palette) {
    const palette = drawPalette(await loadLibtiff(), page);
    return { BitsPerComponent, ColorSpace: ["Indexed", "DeviceRGB", palette.length / 3 - 1, palette] };
  }
  const ColorSpace = photometric === photometrics.rgb ? "DeviceRGB" : "DeviceGray";
  return { BitsPerComponent, ColorSpace, ...(photometric === photometrics.whiteIsZero && { Decode: [1, 0] }) };
}

/** libtiff draws each value once, in a row of its own, since it knows the dialects of palettes. */
function drawPalette(libtiff: Libtiff, page: TiffPage): Buffer {
  const height = 2 ** page.bits;
  const swatches: TiffPage = {
    ...page,
    directory: { ...page.directory, values: (tag) => (tag === "colourMap" ? page.directory.values(tag) : []) },
    width: 1,
    height,
    compression: compressions.none,
    predictor: 1,
    hasTiles: false,
    stripWidth: 1,
    stripHeight: height,
    strips: [Uint8Array.from({ length: height }, (_, value) => value << (8 - page.bits))],
  };
  return Buffer.from(libtiff.draw(extractPage(swatches), (image) => readPixels(image, 3)));
}

/** Rows of gray or RGB bytes. */
export function readPixels(image: IMagickImage, colors: number): Uint8Array {
  const { width, height } = image;
  // Copying ImageMagick's own rows is several times as quick as exporting them.
  const isAsStored = image.channelCount === colors;
  const bytes = image.getPixels((pixels) =>
    isAsStored ? pixels.getArea(0, 0, width, height) : pixels.toByteArray(0, 0, width, height, "RGB".slice(0, colors)),
  );
  if (bytes?.length !== width * height * colors) throw createScanError("too_large");
  return isAsStored ? bytes.slice() : bytes;
}
