/** Sidecars: the files that lie beside a recording under the same name, with any extension that is not a recording's. */

/** These are listed, since only the proved absence of each shows that a file has no recording. */
const recordingExtensions: readonly string[] = [
  ...["mp4", "mov", "m4v", "mts", "m2ts", "ts", "avi", "mkv", "3gp", "asf", "dav", "mpg", "mxf", "webm", "wmv"],
  ...["wav", "mp3", "m4a"],
];

function splitName(name: string): { readonly stem: string; readonly extension: string } | undefined {
  const [, stem, extension] = /^(.+\.)(\w+)$/s.exec(name) ?? [];
  return stem === undefined || extension === undefined ? undefined : { stem, extension: extension.toLowerCase() };
}

/** Whether a file of this name or subject is a sidecar wherever a recording has its stem. */
export function isSidecar(name: string): boolean {
  const { extension } = splitName(name) ?? {};
  return extension !== undefined && extension !== "proof" && !recordingExtensions.includes(extension);
}

/** What the names or subjects of a recording's sidecars begin with, up to the last dot. Undefined for any other file. */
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

/** The stem with each extension, in lower case and in upper case. */
export function withExtensions(stem: string, extensions: readonly string[]): string[] {
  return extensions.flatMap((extension) => [stem + extension, stem + extension.toUpperCase()]);
}
