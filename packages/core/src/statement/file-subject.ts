/** The subject of a file that a device signed in place: `unit-12/DCIM/A.MP4` (docs/format/recording.md). */

import { isSubject } from "./statement.ts";

export interface FileSubject {
  /** Letters, digits, dots and dashes. */
  readonly device: string;
  /** Below the watched folder, with slashes. */
  readonly file: string;
  /** 1 for the first content that the device signed under this name, 2 for the next. */
  readonly version: number;
}

export function encodeFileSubject({ device, file, version }: FileSubject): string {
  return `${device}${version === 1 ? "" : `#${version}`}/${file}`;
}

/** False for a name that is too long, or has invisible characters. */
export function canBeSigned(subject: FileSubject): boolean {
  return isSubject(encodeFileSubject(subject));
}

/** Undefined for the subject of a stream's recording, which has no slash. */
export function parseFileSubject(subject: string): FileSubject | undefined {
  const [, device, version = "1", file] = /^([^/#]+)(?:#([1-9]\d{0,8}))?\/(.+)$/s.exec(subject) ?? [];
  return device === undefined || file === undefined ? undefined : { device, file, version: Number(version) };
}
