/** Puts TIFF files together by hand, also such as no well-behaved program writes. */
import { type TagName, tagNumbers } from "../src/pdf/scan/tiff-directories.ts";

export interface TiffPicture {
  /** By name, or by number for a tag that the notary does not know. */
  readonly tags: Partial<Record<TagName | number, number | readonly number[]>>;
  readonly strip: Uint8Array;
}

/** Each picture has one strip, and each value is a LONG. */
export function writeTiff(...pictures: TiffPicture[]): Buffer {
  let file = Buffer.from("II*\0\0\0\0\0", "latin1");
  let link = 4;
  const append = (bytes: Uint8Array): number => {
    const offset = file.length;
    file = Buffer.concat([file, bytes, Buffer.alloc(bytes.length % 2)]);
    return offset;
  };
  const toLongs = (values: readonly number[]): Uint8Array => new Uint8Array(Uint32Array.from(values).buffer);
  for (const { tags, strip } of pictures) {
    const entries = Object.entries({ stripOffsets: append(strip), stripLengths: strip.length, ...tags })
      .map(([tag, value = []]) => ({ tag: tagNumbers[tag as TagName] ?? Number(tag), values: [value].flat() }))
      .sort((a, b) => a.tag - b.tag)
      .flatMap(({ tag, values }) => [
        tag + (4 << 16),
        values.length,
        values.length === 1 ? Number(values[0]) : append(toLongs(values)),
      ]);
    const offset = append(Buffer.concat([Uint8Array.of(entries.length / 3, 0), toLongs([...entries, 0])]));
    file.writeUInt32LE(offset, link);
    link = file.length - 4;
  }
  return file;
}

/** Bytes from a text of zeros and ones. Spaces are left out. */
export function packBits(text: string): Uint8Array {
  const bytes = text.replaceAll(" ", "").match(/.{1,8}/g) ?? [];
  return Uint8Array.from(bytes, (bits) => Number.parseInt(bits.padEnd(8, "0"), 2));
}
