/** SubRip subtitles (SRT), in which drones log their positions. A packet is a cue: its number, times and text, and a blank line. */
import type { PacketFormat } from "./packet-format.ts";

const maxCueBytes = 4096;
/** The longest start of a cue, up to its arrow. */
const cueStartBytes = 48;
const cueStart = /^(?:\xef\xbb\xbf)?\d{1,9}\r?\n(\d\d):(\d\d):(\d\d),(\d{3}) -->/;

const decoder = new TextDecoder("latin1");
const textOf = (bytes: Uint8Array, length: number): string => decoder.decode(bytes.subarray(0, length));

export const subripFormat: PacketFormat = {
  extension: ".srt",
  packetLength(bytes) {
    if (!cueStart.test(textOf(bytes, cueStartBytes))) return bytes.length < cueStartBytes ? undefined : 0;
    const blankLine = /\n\r?\n/.exec(textOf(bytes, maxCueBytes));
    if (blankLine !== null) return blankLine.index + blankLine[0].length;
    return bytes.length < maxCueBytes ? undefined : 0;
  },
  timeOf(packet) {
    const [, hours, minutes, seconds, milliseconds] = cueStart.exec(textOf(packet, cueStartBytes)) ?? [];
    return ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000 + Number(milliseconds);
  },
};
