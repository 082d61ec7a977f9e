/** `@attestry/core/internal/saved-name`: the name under which an object of the vault is saved. */

const extensionsByType: ReadonlyMap<string, string> = new Map(
  Object.entries({
    "application/geo+json": "geojson",
    "application/gpx+xml": "gpx",
    "application/json": "json",
    "application/pdf": "pdf",
    "application/vnd.openxmlformats-officedocument.presentationml.presentation": "pptx",
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": "xlsx",
    "application/vnd.openxmlformats-officedocument.wordprocessingml.document": "docx",
    "application/zip": "zip",
    "audio/flac": "flac",
    "audio/mp4": "m4a",
    "audio/mpeg": "mp3",
    "audio/ogg": "ogg",
    "audio/vnd.wave": "wav",
    "audio/wav": "wav",
    "image/bmp": "bmp",
    "image/gif": "gif",
    "image/heic": "heic",
    "image/jpeg": "jpg",
    "image/png": "png",
    "image/tiff": "tif",
    "image/webp": "webp",
    "message/rfc822": "eml",
    "text/csv": "csv",
    "text/plain": "txt",
    "video/matroska": "mkv",
    "video/mp2t": "ts",
    "video/mp4": "mp4",
    "video/quicktime": "mov",
    "video/webm": "webm",
  }),
);

/** Also the formats that are often stored without a media type, and that other programs know by their extension. */
const harmlessExtensions: ReadonlySet<string> = new Set([
  ...extensionsByType.values(),
  ..."tlog klv srt vtt lrv lrf thm pb jsonl nmea m2ts mts avi asf amr jpeg tiff".split(" "),
]);

/** Each pattern is matched against the first bytes, read as Latin-1. The first match counts. */
const signatures: Readonly<Record<string, RegExp>> = {
  pdf: /^%PDF-/,
  tif: /^(II\*\0|MM\0\*)/,
  jpg: /^\xff\xd8\xff/,
  png: /^\x89PNG/,
  wav: /^RIFF.{4}WAVE/s,
  avi: /^RIFF.{4}AVI /s,
  mp3: /^ID3/,
  heic: /^.{4}ftyphei[cx]/s,
  m4a: /^.{4}ftypM4A /s,
  mov: /^.{4}ftypqt/s,
  mp4: /^.{4}ftyp(iso|mp4|avc1)/s,
};

/** How many of a file's first bytes are enough for `FormatClues.head`. */
export const formatHeadBytes = 12;

/** What else tells a file's format, where neither its media type nor its subject does. */
export interface FormatClues {
  /** The name that the file had. It is private, so only its extension is used. */
  readonly originalName?: string | undefined;
  readonly head?: Uint8Array | undefined;
}

/**
 * The subject ("record number"), reduced to characters that every file system allows, or else the start of the hash.
 * Only harmless formats get their usual extension; others get ".bin".
 * @param mediaType the media type in lower case, without parameters
 */
export function downloadFileName(subject: string, hash: string, mediaType: string, clues: FormatClues = {}): string {
  const safeSubject = subject
    .normalize("NFC")
    .replaceAll(/[^\p{L}\p{N}]+/gu, "-")
    .replaceAll(/^-|-$/g, "")
    .slice(0, 80);
  const name = safeSubject === "" || subject.startsWith("ni:///") ? hash.slice(0, 16) : safeSubject;
  return `${name}.${extensionsByType.get(mediaType) ?? findExtension(subject, clues) ?? "bin"}`;
}

function findExtension(subject: string, { originalName = "", head }: FormatClues): string | undefined {
  const named = [subject, originalName].map((name) => /\.(\w+)$/.exec(name)?.[1]?.toLowerCase() ?? "");
  const start = String.fromCharCode(...(head?.subarray(0, formatHeadBytes) ?? []));
  return (
    named.find((extension) => harmlessExtensions.has(extension)) ??
    Object.keys(signatures).find((extension) => signatures[extension]?.test(start))
  );
}
