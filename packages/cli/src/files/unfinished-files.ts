/**
 * Recognizes a file that is not complete although it has stopped changing: a scanner waits for the next sheet, or a
 * download or a copy has stalled.
 */
import { closeSync, constants, lstatSync, openSync, readdirSync, readSync, statSync } from "node:fs";
import { withFileErrors } from "../file-errors.ts";
import type { FileStamp } from "./stability-tracker.ts";

/** The names that browsers and copying programs give to a file, or to its folder, until it is complete. */
const temporaryNamePattern = /^\.|\.(part|partial|filepart|download|crdownload|opdownload|aria2|tmp|temp)$/i;

/** PDF readers accept the end marker anywhere in this many bytes at the end of the file. */
const pdfEndLength = 1024;

/** @param relativePath the file's path below the watched folder */
export function hasTemporaryName(relativePath: string): boolean {
  return relativePath.split(/[\\/]/).some((name) => temporaryNamePattern.test(name));
}

/** Whether the file begins as a PDF and lacks its end. Windows gives a copy its full size first. @throws USAGE_FILE */
export function isCutOffPdf(path: string, size: number): boolean {
  return withFileErrors(path, "read", () => {
    const descriptor = openSync(path, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
    const read = (position: number, length: number): string => {
      const bytes = Buffer.alloc(length);
      return bytes.toString("latin1", 0, readSync(descriptor, bytes, 0, length, position));
    };
    try {
      return read(0, 5) === "%PDF-" && !read(Math.max(size - pdfEndLength, 0), pdfEndLength).includes("%%EOF");
    } finally {
      closeSync(descriptor);
    }
  });
}

/**
 * Returns a test for whether a program had a file open for writing when the test was first used. Only Linux tells, and
 * only about this user's programs, unless the user is root.
 */
export function createWriterCheck(): (file: Pick<FileStamp, "dev" | "ino">) => boolean {
  let openFiles: ReadonlySet<string> | undefined;
  return ({ dev, ino }) => {
    openFiles ??= new Set(listFilesOpenForWriting());
    return openFiles.has(`${dev} ${ino}`);
  };
}

/** In proc_pid_fd(5), each descriptor is a link to its file, and the link's mode says whether it can write. */
function* listFilesOpenForWriting(): Generator<string> {
  if (process.platform !== "linux") return;

  const processIds = (ifVisible(() => readdirSync("/proc")) ?? []).filter((name) => /^\d+$/.test(name));
  for (const id of processIds) {
    for (const descriptor of ifVisible(() => readdirSync(`/proc/${id}/fd`)) ?? []) {
      const link = `/proc/${id}/fd/${descriptor}`;
      const file = ifVisible(() => (lstatSync(link).mode & constants.S_IWUSR ? statSync(link) : undefined));
      if (file !== undefined) yield `${file.dev} ${file.ino}`;
    }
  }
}

function ifVisible<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined; // harmless: probe; the process has ended or is another user's, or its file is out of reach
  }
}
