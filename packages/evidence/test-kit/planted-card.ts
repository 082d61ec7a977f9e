/** A memory card with a marker in every place that a person who watches its video does not see. */
import { randomBytes } from "node:crypto";
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { constants, inflateSync } from "node:zlib";
import { ffmpeg } from "../../agent/test-kit/videos.ts";
import { unpack } from "./disclosure.ts";

export const containers = ["mp4", "mov", "mkv", "ts"] as const;
export type Container = (typeof containers)[number];

/** Each marker says where it was planted. It is repeated, since a transport stream may split one between packets. */
export const markerFor = (place: string): string => `SECRET_${place.replaceAll(/\W/g, "_")}_END `.repeat(2).trim();

export const cueWith = (text: string): string => `1\n00:00:00,000 --> 00:00:02,000\n${text}\n`;

/** The files that may lie beside a video, and that nobody would call its subtitles or positions. */
export const neighborContents: Readonly<Record<string, (marker: string) => string | Uint8Array>> = {
  notes: (marker) => `Informant: ${marker}\n`,
  binary: (marker) => Buffer.concat([randomBytes(64), Buffer.from(marker)]),
  table: (marker) => `time,name\n1,${marker}\n`,
  json: (marker) => JSON.stringify({ note: marker, pages: [1, 2] }),
  "notes after subtitles": (marker) => `${cueWith("Hello")}\n${marker}\n`,
  "comment in subtitles": (marker) => `WEBVTT\n\nNOTE ${marker}\n\n00:00.000 --> 00:01.000\nHello\n`,
  "comment in positions": (marker) => `<gpx><!-- ${marker} --><wpt lat="40.4" lon="-3.7"/></gpx>`,
  "column in positions": (marker) => `time,lat,lon,notes\n1,40.4,-3.7,${marker}\n`,
};

/** Writes four seconds of picture and sound, as the first two tracks. Returns the file. @param name begins each place */
export function writePlantedVideo(folder: string, container: Container, name: string): Buffer {
  const mark = (place: string): string => markerFor(`${name} ${place}`);
  function write(fileName: string, content: string): string {
    writeFileSync(join(folder, fileName), content);
    return join(folder, fileName);
  }
  const cover = join(folder, "cover.jpg");
  ffmpeg("-f", "lavfi", "-i", "color=s=16x16", "-frames:v", "1", cover);
  appendFileSync(cover, mark("cover art"));
  const chapters = `;FFMETADATA1\n[CHAPTER]\nTIMEBASE=1/1\nSTART=0\nEND=4\ntitle=${mark("chapter")}\n`;
  const inputs = [
    ["-f", "lavfi", "-i", "testsrc=s=96x64:r=10:d=4"],
    ["-f", "lavfi", "-i", "sine=d=4:r=8000"],
    ["-i", write("track.srt", `1\n00:00:00,000 --> 00:00:04,000\n${mark("subtitle track")}\n`)],
    ["-i", write("chapters.txt", chapters)],
    ["-i", cover],
    ["-f", "data", "-i", write("track.bin", mark("data track"))],
  ];
  const attachment = ["-attach", write("attached.txt", mark("attachment")), "-metadata:s:t", "mimetype=text/plain"];
  const extraTracks = {
    mp4: "-map 2 -c:s mov_text -map 4 -c:v:1 copy -disposition:v:1 attached_pic".split(" "),
    mov: "-map 2 -c:s mov_text".split(" "),
    mkv: ["-map", "2", ...attachment],
    ts: ["-map", "5", "-c:d", "copy", "-metadata", `service_name=${mark("service name")}`],
  };
  const path = join(folder, `planted.${container}`);
  ffmpeg(
    ...inputs.flat(),
    ..."-map 0 -map 1 -map_chapters 3 -c:v:0 libx264 -pix_fmt:v:0 yuv420p -preset ultrafast -g 10 -c:a aac".split(" "),
    ...["-bsf:v:0", `h264_metadata=sei_user_data=${"ab".repeat(16)}+${mark("video stream")}`],
    ...["title", "comment", "artist"].flatMap((tag) => ["-metadata", `${tag}=${mark(tag)}`]),
    ...["-metadata:s:0", `handler_name=${mark("track name")}`, "-metadata:s:1", `title=${mark("track title")}`],
    ...extraTracks[container],
    path,
  );
  if (container === "mp4" || container === "mov")
    for (const type of ["free", "uuid"]) appendFileSync(path, boxOf(type, `${"u".repeat(16)}${mark(`${type} box`)}`));
  return readFileSync(path);
}

export const withTrailingData = (video: Buffer, name: string): Buffer =>
  Buffer.concat([video, Buffer.from(markerFor(`${name} trailing data`))]);

function boxOf(type: string, text: string): Buffer {
  const box = Buffer.from(`size${type}${text}`);
  box.writeUInt32BE(box.length);
  return box;
}

/** The places of the markers in the bytes, also inside a ZIP archive, a PDF's streams and UTF-16 text. */
export async function findMarkers(bytes: Uint8Array): Promise<string[]> {
  const text = Buffer.from(bytes).toString("latin1");
  const inner = text.startsWith("PK\x03\x04") ? [...(await unpack(bytes)).values()] : inflatePdfStreams(text);
  const places = Array.from(text.replaceAll("\0", "").matchAll(/SECRET[_-]([\w-]+?)[_-]END/g), ([, place = ""]) =>
    place.replaceAll(/[_-]/g, " "),
  );
  return [...new Set([...places, ...(await Array.fromAsync(inner, findMarkers)).flat()])];
}

function inflatePdfStreams(text: string): Buffer[] {
  if (!text.startsWith("%PDF-")) return [];
  // 0x78 begins every zlib stream that the product writes.
  return Array.from(text.matchAll(/[^d]stream\r?\n(\x78.*?)endstream/gs), ([, stream = ""]) =>
    inflateSync(Buffer.from(stream, "latin1"), { finishFlush: constants.Z_SYNC_FLUSH }),
  );
}
