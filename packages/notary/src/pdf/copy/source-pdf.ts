/** Reads the values and streams of the PDF that is copied (ISO 32000-1 §7.3, §7.4). */
import { inflateRawSync } from "node:zlib";
import { isReference, type PdfReader, type PdfValue } from "@attestry/core/internal/pdf";
import { createScanError } from "../scan/scan-error.ts";

const maxStreamBytes = 512 * 1024 * 1024;

export function memberOf(source: PdfReader, dictionary: PdfValue | undefined, key: string): PdfValue | undefined {
  const entries = source.resolve(dictionary);
  return entries instanceof Map ? source.resolve(entries.get(key)) : undefined;
}

/** The items of an array. A single value may stand in place of one. */
export function listOf(source: PdfReader, value: PdfValue | undefined): PdfValue[] {
  const resolved = source.resolve(value);
  if (value === undefined || resolved === undefined) return [];
  return Array.isArray(resolved) ? resolved : [value];
}

export interface SourceStream {
  /** Decoded as far as `filter`. */
  readonly data: Buffer;
  /** The coding that `data` still has, such as a picture's. */
  readonly filter?: PdfValue | undefined;
  /** The parameters of the last filter. */
  readonly parameters: PdfValue | undefined;
  /** `data` as the file has compressed it, without whatever follows the end of the compression. */
  readonly deflated?: Buffer | undefined;
}

/** @throws MALFORMED_REQUEST if the stream is missing, or does not decompress */
export function readStream(source: PdfReader, reference: PdfValue | undefined): SourceStream {
  if (!isReference(reference) || memberOf(source, reference, "/Length") === undefined) throw createScanError("damaged");
  const filters = listOf(source, memberOf(source, reference, "/Filter")).map(source.resolve);
  const parameters = listOf(source, memberOf(source, reference, "/DecodeParms")).at(-1);

  let stream: Pick<SourceStream, "data" | "deflated"> = { data: Buffer.from(source.readEncodedStream(reference)) };
  for (const [index, filter] of filters.entries()) {
    if (filter === "/FlateDecode") stream = inflate(stream.data);
    else if (filter === "/ASCII85Decode") stream = { data: decodeAscii85(stream.data.toString("latin1")) };
    else return { data: stream.data, filter: index === filters.length - 1 ? filter : "several", parameters };
  }

  return { ...stream, parameters };
}

/** The decoded bytes of a stream or a list of streams. Undefined for an unusual coding. @throws as `readStream` */
export function readContent(source: PdfReader, contents: PdfValue | undefined): Buffer | undefined {
  if (isReference(contents) && source.resolve(contents) === undefined) throw createScanError("damaged");
  const streams = listOf(source, contents).map((reference) => readStream(source, reference));
  const isDecoded = ({ filter, parameters }: SourceStream): boolean =>
    filter === undefined && Number(memberOf(source, parameters, "/Predictor") ?? 1) === 1;
  return streams.every(isDecoded) ? Buffer.concat(streams.flatMap(({ data }) => [data, Buffer.from("\n")])) : undefined;
}

/** Like other readers, it skips zlib's header of two bytes and ignores its checksum of four (RFC 1950). */
function inflate(compressed: Buffer): Pick<SourceStream, "data" | "deflated"> {
  if (compressed.length <= 2) return { data: Buffer.alloc(0) };
  try {
    const result = inflateRawSync(compressed.subarray(2), { info: true, maxOutputLength: maxStreamBytes });
    const { buffer, engine } = result as unknown as { buffer: Buffer; engine: { bytesWritten: number } };
    return { data: buffer, deflated: compressed.subarray(0, 2 + engine.bytesWritten + 4) };
  } catch (error) {
    throw createScanError(error instanceof RangeError ? "too_large" : "damaged", error);
  }
}

function decodeAscii85(text: string): Buffer {
  const digits = text.replaceAll(/~.*|[^!-uz]/gs, "").replaceAll("z", "!!!!!");
  const padded = digits.padEnd(Math.ceil(digits.length / 5) * 5, "u");
  const bytes = Buffer.alloc((padded.length / 5) * 4);
  for (let at = 0, value = 0; at < padded.length; at++) {
    value = (at % 5 === 0 ? 0 : value * 85) + padded.charCodeAt(at) - 33;
    if (at % 5 === 4) bytes.writeUInt32BE(value >>> 0, ((at - 4) / 5) * 4);
  }
  return bytes.subarray(0, bytes.length - (padded.length - digits.length));
}
