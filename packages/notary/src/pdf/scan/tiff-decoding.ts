/** Lets libtiff decode a whole page, and compresses its pixels anew as one image for a PDF. */
import { deflateSync } from "node:zlib";
import type { IMagickImage } from "@imagemagick/magick-wasm";
import { type Libtiff, loadLibtiff, type Magick } from "./libtiff.ts";
import type { PdfImage } from "./picture-pdf.ts";
import { describeSamples, hasPlainSamples, readPixels } from "./tiff-colors.ts";
import { parseTiffDirectories, type TiffDirectory } from "./tiff-directories.ts";
import { extractPage } from "./tiff-extract.ts";
import { isFax, isJpeg, photometrics, type TiffPage } from "./tiff-page.ts";

type CodedPixels = Pick<PdfImage, "encoding" | "data">;

/** Without loss, a page that came as JPEG would take ten times the room. At this quality no eye sees the loss. */
const jpegQuality = 95;

/** @throws MALFORMED_REQUEST */
export async function decodePage(page: TiffPage): Promise<PdfImage> {
  const libtiff = await loadLibtiff();
  const { width, height, compression } = page;
  const isWholeBytes = !page.hasTiles || (page.stripWidth * page.bits) % 8 === 0;
  if (hasPlainSamples(page) && isWholeBytes && !isFax(compression) && !isJpeg(compression))
    return { width, height, ...(await decodeSamples(libtiff, page)) };
  const { magick } = libtiff;
  const coded = libtiff.draw(extractPage(page), (image) => {
    const isGray = page.photometric <= photometrics.blackIsZero;
    if (isFax(compression) && isGray) return encodeGroup4(magick, image);
    if (page.photometric === photometrics.cmyk) image.colorSpace = magick.ColorSpace.sRGB;
    if (image.hasAlpha && page.directory.value("extraSamples", 1) === 0) image.hasAlpha = false;
    // What is transparent shows the paper.
    image.backgroundColor = magick.MagickColors.White;
    if (image.hasAlpha) image.alpha(magick.AlphaAction.Remove);
    const colors = { BitsPerComponent: 8, ColorSpace: isGray ? "DeviceGray" : "DeviceRGB" };
    return isJpeg(compression)
      ? { encoding: { Filter: "DCTDecode", ...colors }, data: encodeJpeg(magick, image, isGray) }
      : { encoding: { Filter: "FlateDecode", ...colors }, data: deflateSync(readPixels(image, isGray ? 1 : 3)) };
  });
  return { width, height, ...coded };
}

/** These compressions know only bytes. So libtiff is told that each byte is a pixel, and eight dots cost as much as one. */
async function decodeSamples(libtiff: Libtiff, page: TiffPage): Promise<CodedPixels> {
  const bytesOf = (pixels: number): number => Math.ceil((pixels * page.bits) / 8);
  const photometric = page.samples === 1 ? photometrics.blackIsZero : photometrics.rgb;
  const asBytes = { ...page, photometric, bits: 8, width: bytesOf(page.width), stripWidth: bytesOf(page.stripWidth) };
  const data = libtiff.draw(extractPage(asBytes), (image) => deflateSync(readPixels(image, page.samples)));
  return { encoding: { Filter: "FlateDecode", ...(await describeSamples(page)) }, data };
}

function encodeGroup4(magick: Magick, image: IMagickImage): CodedPixels {
  image.settings.compression = magick.CompressionMethod.Group4;
  image.settings.setDefine("tiff:rows-per-strip", String(image.height));
  const tiff = image.write(magick.MagickFormat.Tiff, (bytes) => bytes.slice());
  const { value } = parseTiffDirectories(tiff)[0] as TiffDirectory;
  const BlackIs1 = value("photometric", 0) === photometrics.blackIsZero;
  const DecodeParms = { K: -1, Columns: image.width, Rows: image.height, BlackIs1 };
  return {
    encoding: { Filter: "CCITTFaxDecode", BitsPerComponent: 1, ColorSpace: "DeviceGray", DecodeParms },
    data: tiff.subarray(value("stripOffsets", 0)).subarray(0, value("stripLengths", 0)),
  };
}

function encodeJpeg(magick: Magick, image: IMagickImage, isGray: boolean): Uint8Array {
  image.quality = jpegQuality;
  // Otherwise ImageMagick chooses the number of colors by the pixels.
  image.settings.colorType = isGray ? magick.ColorType.Grayscale : magick.ColorType.TrueColor;
  return image.write(magick.MagickFormat.Jpeg, (bytes) => bytes.slice());
}
