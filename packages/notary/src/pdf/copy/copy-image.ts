/** Copies a picture without coding it anew, and with nothing but its pixels (ISO 32000-1 §8.9). */
import { deflateSync } from "node:zlib";
import { dictionaryOf, isReference, type PdfDictionary, type PdfReference } from "@attestry/core/internal/pdf";
import { type ColorSpace, copyColorSpace } from "./copy-color-space.ts";
import { type CopyState, compressStream, copyNumbers, copyOnce, createStream, NotCopyable } from "./copy-state.ts";
import { checkJbig2, cutGroup4, stripJpeg, stripJpeg2000 } from "./picture-codings.ts";
import { memberOf, readContent, readStream, type SourceStream } from "./source-pdf.ts";

const parameterKeys =
  "Predictor Colors BitsPerComponent Columns Rows K EndOfLine EncodedByteAlign EndOfBlock BlackIs1 ColorTransform";

/** @throws NotCopyable; MALFORMED_REQUEST if it is damaged */
export function copyImage(state: CopyState, image: PdfReference): PdfDictionary {
  return copyOnce(state, `image ${image.number}`, () => {
    const { source } = state;
    const stream = readStream(source, image);
    if (memberOf(source, image, "/Mask") !== undefined) throw new NotCopyable("a masked picture");

    const entries = new Map([
      ...dictionaryOf({ Type: "/XObject", Subtype: "/Image" }),
      ...copyNumbers(source, image, "Width Height BitsPerComponent ImageMask Decode Interpolate"),
    ]);
    const space = copyImageColors(state, image, stream);
    if (space !== undefined) entries.set("/ColorSpace", space.value);
    const pixelBits = (space?.components ?? 1) * Number(entries.get("/BitsPerComponent") ?? 1);

    const mask = source.resolveNode(image).entries.get("/SMask");
    if (isReference(mask)) return copyTransparentImage(state, { image, mask, entries, pixelBytes: pixelBits / 8 });

    const parameters = copyNumbers(source, stream.parameters, parameterKeys);
    const rowBytes = Math.ceil((Number(entries.get("/Width")) * pixelBits) / 8);
    const tagBytes = Number(parameters.get("/Predictor")) >= 10 ? 1 : 0;
    const data = selectPixels(state, stream, parameters, (rowBytes + tagBytes) * Number(entries.get("/Height")));
    if (data === undefined) throw new NotCopyable("a picture in an unusual coding");
    if ((stream.deflated ?? data).length >= source.readEncodedStream(image).length && data.equals(stream.data))
      state.wholeStreams.add(image.number);

    if (stream.filter !== undefined && data.length > source.readEncodedStream(image).length) {
      // The file has compressed the coded picture once more.
      entries.set("/Filter", ["/FlateDecode", stream.filter]).set("/DecodeParms", ["null", parameters]);
      return createStream(state, entries, deflateSync(data));
    }
    if (parameters.size > 0) entries.set("/DecodeParms", parameters);
    if (stream.filter !== undefined) return createStream(state, entries.set("/Filter", stream.filter), data);
    if (stream.deflated === undefined || data.length < stream.data.length) return compressStream(state, entries, data);
    return createStream(state, entries.set("/Filter", "/FlateDecode"), stream.deflated);
  });
}

/** Undefined for a stencil, and for a JPEG 2000 picture that names its colors in its own data. */
function copyImageColors(state: CopyState, image: PdfReference, { filter }: SourceStream): ColorSpace | undefined {
  if (memberOf(state.source, image, "/ImageMask") === "true") return undefined;
  const space = memberOf(state.source, image, "/ColorSpace");
  return filter === "/JPXDecode" && space === undefined ? undefined : copyColorSpace(state, space);
}

/** Adds to `parameters` what the coding needs. @param rawBytes the size of the picture, if it is not coded */
function selectPixels(
  state: CopyState,
  { data, filter, parameters: sourceParameters }: SourceStream,
  parameters: PdfDictionary,
  rawBytes: number,
): Buffer | undefined {
  if (filter === undefined) return data.subarray(0, rawBytes);
  if (filter === "/DCTDecode") return stripJpeg(data);
  if (filter === "/JPXDecode") return stripJpeg2000(data);
  if (filter === "/CCITTFaxDecode") return Number(parameters.get("/K")) < 0 ? cutGroup4(data) : data;
  if (filter !== "/JBIG2Decode") return undefined;

  const entries = state.source.resolve(sourceParameters);
  const shared = entries instanceof Map ? entries.get("/JBIG2Globals") : undefined;
  if (isReference(shared)) {
    const symbols = readContent(state.source, shared)?.subarray(0, -1);
    if (symbols === undefined || checkJbig2(symbols) === undefined) return undefined;
    const copy = copyOnce(state, `symbols ${shared.number}`, () => createStream(state, new Map(), symbols));
    parameters.set("/JBIG2Globals", copy);
  }
  return checkJbig2(data);
}

interface TransparentImage {
  readonly image: PdfReference;
  readonly mask: PdfReference;
  readonly entries: PdfDictionary;
  readonly pixelBytes: number;
}

/** Such as a logo. Its transparent pixels are erased, since they may still hold the background that was cut away. */
function copyTransparentImage(state: CopyState, { image, mask, entries, pixelBytes }: TransparentImage): PdfDictionary {
  const { source } = state;
  const maskEntries = copyNumbers(source, mask, "Width Height BitsPerComponent Matte");
  const isAlike = ["/Width", "/Height", "/BitsPerComponent"].every((key) => maskEntries.get(key) === entries.get(key));
  const isPlain =
    entries.get("/BitsPerComponent") === "8" && Number([memberOf(source, mask, "/Decode") ?? 0].flat()[0]) === 0;
  const [pixels, opacities] = isAlike && isPlain ? [readContent(source, image), readContent(source, mask)] : [];
  if (pixels === undefined || opacities === undefined) throw new NotCopyable("a transparent picture");

  const count = Math.min(Number(entries.get("/Width")) * Number(entries.get("/Height")), opacities.length - 1);
  for (let index = 0; index < count; index++)
    if (opacities[index] === 0) for (let at = 0; at < pixelBytes; at++) pixels[index * pixelBytes + at] = 0;

  const maskHead = dictionaryOf({ Type: "/XObject", Subtype: "/Image", ColorSpace: "/DeviceGray" });
  entries.set("/SMask", compressStream(state, new Map([...maskHead, ...maskEntries]), opacities.subarray(0, count)));
  return compressStream(state, entries, pixels.subarray(0, count * pixelBytes));
}
