/** `@attestry/core/internal/saved-name`: the name under which an object of the vault is saved. */

const extensionsByType: ReadonlyMap<string, string> = new Map(
  Object.entries({
    "application/json": "json",
    "application/pdf": "pdf",
    "application/zip": "zip",
    "audio/mp4": "m4a",
    "audio/mpeg": "mp3",
    "audio/ogg": "ogg",
    "audio/wav": "wav",
    "image/gif": "gif",
    "image/jpeg": "jpg",
    "image/png": "png",
    "image/tiff": "tif",
    "image/webp": "webp",
    "text/csv": "csv",
    "text/plain": "txt",
    "video/mp2t": "ts",
    "video/mp4": "mp4",
    "video/quicktime": "mov",
    "video/webm": "webm",
  }),
);

/** Formats that are often stored without a media type, and that other programs know by their extension. */
const knownExtension =
  /\.(tlog|klv|srt|vtt|lrv|lrf|thm|pb|jsonl|gpx|geojson|nmea|ts|m2ts|mts|mp4|mov|mkv|avi|asf|wav|mp3|m4a|amr|jpe?g|png|heic|pdf|txt|docx|xlsx)$/i;

/**
 * The subject ("record number"), reduced to characters that every file system allows, or else the start of the hash.
 * Only harmless types get their usual extension; others get ".bin".
 * @param mediaType the media type in lower case, without parameters
 */
export function downloadFileName(subject: string, hash: string, mediaType: string): string {
  const safeSubject = subject
    .normalize("NFC")
    .replaceAll(/[^\p{L}\p{N}]+/gu, "-")
    .replaceAll(/^-|-$/g, "")
    .slice(0, 80);
  const name = safeSubject === "" || subject.startsWith("ni:///") ? hash.slice(0, 16) : safeSubject;
  return `${name}.${extensionsByType.get(mediaType) ?? knownExtension.exec(subject)?.[1]?.toLowerCase() ?? "bin"}`;
}
