/**
 * The names that a sidecar may have: a recording's, with any extension that is not a recording's. A name only makes a
 * file a candidate. The server decides by the content whether it joins.
 */

/**
 * The extensions of recordings. The list is finite, because a verifier can show that a file has no recording only by
 * proving the absence of a recording with each extension.
 */
const recordingExtensions: readonly string[] = [
  ...["mp4", "mov", "m4v", "mts", "m2ts", "ts", "avi", "mkv", "3gp", "asf", "dav", "mpg", "mxf", "webm", "wmv"],
  ...["wav", "mp3", "m4a"],
];

function splitName(name: string): { readonly stem: string; readonly extension: string } | undefined {
  const [, stem, extension] = /^(.+\.)(\w+)$/s.exec(name) ?? [];
  return stem === undefined || extension === undefined ? undefined : { stem, extension: extension.toLowerCase() };
}

/** Whether a file of this name or subject may be a sidecar if a recording with the same stem exists. */
export function isSidecar(name: string): boolean {
  const { extension } = splitName(name) ?? {};
  return extension !== undefined && extension !== "proof" && !recordingExtensions.includes(extension);
}

/**
 * Returns the stem (the text before the last dot) that a recording's name or subject shares with its sidecars. Returns
 * undefined for a file that is not a recording.
 */
export function sidecarStemOf(recordingName: string): string | undefined {
  const { stem, extension = "" } = splitName(recordingName) ?? {};
  return recordingExtensions.includes(extension) ? stem : undefined;
}

/** Whether the file has the stem that `sidecarStemOf` gave, and is a sidecar. */
export const isSidecarOfStem = (name: string, stem: string): boolean =>
  splitName(name)?.stem === stem && isSidecar(name);

/** The names or subjects that a sidecar's recording may have. None for any other file. */
export function recordingNamesOf(sidecarName: string): string[] {
  const { stem } = splitName(sidecarName) ?? {};
  return stem !== undefined && isSidecar(sidecarName) ? withExtensions(stem, recordingExtensions) : [];
}

/** A photo is an exhibit of its own, even if a recording has its stem. */
export function hasPhotoExtension(name: string): boolean {
  return /\.(jpe?g|jfif|jxl|mpo|png|gif|bmp|webp|avif|hei[cf]|hif|tiff?|insp|dng|raw|arw|cr[23w]|gpr|nef|nrw|orf|pef|raf|rw2|srw)$/i.test(
    name,
  );
}

/** The stem with each extension, in lower case and in upper case. */
export function withExtensions(stem: string, extensions: readonly string[]): string[] {
  return extensions.flatMap((extension) => [stem + extension, stem + extension.toUpperCase()]);
}

/** The most files that a label lists as having lain beside its own. */
export const maxFilesBeside = 32;
