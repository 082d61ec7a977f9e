/** A command's output: answers on standard output, notes and progress on standard error, or JSON on request. */

import { writeSync } from "node:fs";
import { stripVTControlCharacters, styleText } from "node:util";
import type { AttestryError } from "@attestry/core";
import { quoteWord } from "@attestry/files/internal/quote";
import { fileError } from "../file-errors.ts";

type Style = Parameters<typeof styleText>[0];

export interface Output {
  /** Whether the answer is JSON; then `line` and `note` print nothing. */
  readonly json: boolean;
  /** False if `printJson` discards what it gets, so that a costly value need not be made. */
  readonly capturesValues: boolean;
  /** A line of the answer. */
  line(text?: string): void;
  /** One JSON value of the answer, on its own line; nothing unless JSON was requested. */
  printJson(value: unknown): void;
  /** A note that is not part of the answer. */
  note(text: string): void;
  /** Colours the text, if standard output is a terminal and NO_COLOR is not set. */
  style(style: Style, text: string): string;
}

export function createOutput(json: boolean): Output {
  return {
    json,
    capturesValues: json,
    line: (text = "") => void (json || writeStdout(`${withoutControls(text)}\n`)),
    printJson: (value) => void (json && writeStdout(`${escapeControls(String(JSON.stringify(value)))}\n`)),
    note: (text) => void (json || process.stderr.write(`${withoutControls(text)}\n`)),
    style(style, text) {
      const apply = (part: string): string => styleText(style, part, { stream: process.stdout });
      for (const [code] of apply(" ").matchAll(controlOrStylePattern)) ownControls.add(code);
      return apply(text);
    },
  };
}

const controlPattern = /[\p{Cc}\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu;
const controlOrStylePattern = new RegExp(`\x1b\\[\\d+m|${controlPattern.source}`, "gu");

/** The program's layout, and the styles that it has used. */
const ownControls = new Set(["\n", "\t"]);

/** Protects the terminal where a caller has not used `sanitize`, which also keeps a text on its line. */
function withoutControls(text: string): string {
  return text
    .replaceAll("\r\n", "\n")
    .replace(controlOrStylePattern, (code) => (ownControls.has(code) ? code : "\ufffd"));
}

/** `JSON.stringify` escapes only the controls below U+0020. */
function escapeControls(json: string): string {
  return json.replace(controlPattern, (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/**
 * True once the reader of standard output has closed the pipe, as in `attestry … | head`. The work continues, and the
 * exit code is not affected.
 */
let isPipeClosed = false;

/**
 * Writes to standard output synchronously, so that nothing is lost when the process ends right after.
 * @throws UNAVAILABLE_STORAGE when its disk is full, USAGE_FILE
 */
export function writeStdout(data: string | Uint8Array): void {
  if (isPipeClosed) return;
  let rest = typeof data === "string" ? Buffer.from(data) : data;
  while (rest.length > 0) {
    try {
      rest = rest.subarray(writeSync(1, rest));
    } catch (error) {
      const code = (error as NodeJS.ErrnoException).code;
      if (code === "EPIPE") {
        isPipeClosed = true;
        return;
      }
      if (code !== "EAGAIN") throw fileError(error, "standard output", "written");
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5); // a non-blocking pipe is full
    }
  }
}

/**
 * Text from a file or a server, made safe for a terminal: without control characters, escape sequences, and marks that
 * reverse the reading direction.
 */
export function sanitize(text: string): string {
  return stripVTControlCharacters(text).replace(controlPattern, "\ufffd");
}

/** A path quoted for this system's shells, for suggested commands. */
export function quotePath(path: string): string {
  return quoteWord(path.startsWith("-") ? `./${path}` : path);
}

export function printError(error: AttestryError, output: Output): void {
  if (output.json) output.printJson(errorToJson(error));
  else process.stderr.write(`attestry: ${sanitize(error.message)}\n`);
}

/** An error as `--json` prints it. */
export function errorToJson({ code, message, data }: AttestryError): object {
  return { error: { code, message, ...(Object.keys(data).length > 0 && { data }) } };
}
