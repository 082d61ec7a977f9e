/** The subject of a file that a device signed in place: `unit-12/file-3fa9c0d1e2b34a56.MP4` (docs/format/recording.md). */

import { isSidecar } from "./sidecars.ts";
import { isSubject } from "./statement-claims.ts";

export interface FileSubject {
  /** Letters, digits, dots and dashes. */
  readonly device: string;
  /** The file's hidden name; or, if names are public, its path relative to the watched folder, with slashes. */
  readonly file: string;
  /** 1 for the first content that the device signed under this name, 2 for the next. A sidecar has its recording's. */
  readonly version: number;
}

export function encodeFileSubject({ device, file, version }: FileSubject): string {
  return `${device}${version === 1 ? "" : `#${version}`}/${file}`;
}

/** Returns false if the subject would be too long, or would have invisible characters. */
export function canBeSigned(subject: string): boolean {
  return isSubject(subject);
}

/** Undefined for the subject of a stream's recording, which has no slash. */
export function parseFileSubject(subject: string): FileSubject | undefined {
  const [, device, version = "1", file] = /^([^/#]+)(?:#([1-9]\d{0,8}))?\/(.+)$/s.exec(subject) ?? [];
  return device === undefined || file === undefined ? undefined : { device, file, version: Number(version) };
}

/**
 * Reads the device's name and the start time from a recording's subject. Both are only the signer's claims.
 * @returns `began` only for a stream like `cam-7-20261218T164400Z.mp4`, in milliseconds of Unix time
 */
export function parseRecordingName(subject: string): { readonly device: string; readonly began?: number } | undefined {
  const file = parseFileSubject(subject);
  if (file !== undefined) return { device: file.device };
  const [, device, time = ""] = /^(.+)-(\d{8}T\d{6}Z)(?:-\d+)?(?:\.\w+)*$/.exec(subject) ?? [];
  const startMs = Date.parse(time.replace(/(....)(..)(.....)(..)/, "$1-$2-$3:$4:"));
  return device === undefined || Number.isNaN(startMs) ? undefined : { device, began: startMs };
}

/**
 * The subjects that the device gives the previous and the next content under the same file name. A file that may be a
 * sidecar has `possiblyEarlier` in place of `earlier`, since its version may be its recording's.
 */
export function namesakesOf(
  subject: string,
): { readonly earlier?: string; readonly possiblyEarlier?: string; readonly later: string } | undefined {
  const parsed = parseFileSubject(subject);
  if (parsed === undefined) return undefined;
  const subjectAt = (versionOffset: number): string =>
    encodeFileSubject({ ...parsed, version: parsed.version + versionOffset });
  const earlier = isSidecar(parsed.file) ? { possiblyEarlier: subjectAt(-1) } : { earlier: subjectAt(-1) };
  return { ...(parsed.version > 1 && earlier), later: subjectAt(1) };
}

/** Splits a path at the last dot of its file's name. `extension` includes the dot, and is empty if there is none. */
export function splitExtension(file: string): { readonly stem: string; readonly extension: string } {
  const [, stem = file, extension = ""] = /^(.*[^/])(\.\w+)$/s.exec(file) ?? [];
  return { stem, extension };
}

/**
 * Matches the extensions of file formats, which are short and usually all in upper case or all in lower case. Other
 * text after a name's last dot may be a private word, as in `Interview.Roe`.
 */
const formatExtension = /^(\.([a-z0-9]{1,4}|[A-Z0-9]{1,4}|[A-Za-z]{2}\d|jsonl|geojson|mjpeg))?$/;

/** The extension that a hidden name keeps. Undefined if the extension is hidden too. */
export function keptExtensionOf(file: string): string | undefined {
  const { extension } = splitExtension(file);
  return formatExtension.test(extension) ? extension : undefined;
}

/**
 * The name that is signed in place of a private path, such as `file-3fa9c0d1e2b34a56.MP4`. Paths that share a stem also
 * share their hidden stem.
 * @param hash a keyed hash, in hexadecimal
 * @param hiddenStem the stem, if it was chosen earlier
 */
export function hideFileName(file: string, hash: (text: string) => string, hiddenStem?: string): string {
  const { stem, extension } = splitExtension(file);
  const signedStem = hiddenStem ?? `file-${hash(stem).slice(0, 16)}`;
  return signedStem + (keptExtensionOf(file) ?? `.x${hash(`${stem}/${extension}`).slice(0, 7)}`);
}

/** Whether the subject is that of a file whose name was kept out of the log. */
export function isHiddenFileSubject(subject: string): boolean {
  return /^file-[0-9a-f]{16}(\.\w+)?$/.test(parseFileSubject(subject)?.file ?? "");
}

/** Whether the subject is a device's, and has a file's own name. */
export function isPublicFileSubject(subject: string): boolean {
  return /^[\w.-]+$/.test(parseFileSubject(subject)?.device ?? "") && !isHiddenFileSubject(subject);
}
