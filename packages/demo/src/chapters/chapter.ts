/** The server's part of a chapter of the tour. The browser's part, with the texts, is in `page/chapters/`. */
import { AttestryError } from "@attestry/core";
import type { CommandLine, DemoContext } from "../stage/demo-context.ts";
import type { ChapterInput } from "../stage/tour-protocol.ts";

export interface Chapter<View = unknown> {
  readonly name: string;
  /** Adds what the chapter needs to a new county. */
  prepare?(context: DemoContext): Promise<void>;
  /** The files of the demo's folder that its page may fetch, with their media types. */
  readonly servedFiles?: Readonly<Record<string, string>>;
  /**
   * Reads the present state, and changes nothing. A chapter remembers nothing itself, so its steps can be taken in any
   * order, again, or in a terminal.
   * @throws USAGE for bad input
   */
  readContent(context: DemoContext, input: ChapterInput): Promise<ChapterContent<View>>;
}

export interface ChapterContent<View> {
  readonly view?: View;
  /** The command lines of each step, by name. A step that cannot be taken now is false or left out. */
  readonly steps: Readonly<Record<string, readonly CommandLine[] | false>>;
}

/** The options for trusting the keys that the county publishes: those of its log, its neighbor and its offices. */
export const trustArgs: readonly string[] = ["--trust", "trust.json"];

/** @throws USAGE */
export function parseNumberInput(input: ChapterInput, name: string, defaultValue: number, max: number): number {
  const text = input[name] ?? String(defaultValue);
  if (/^\d{1,15}$/.test(text) && Number(text) <= max) return Number(text);
  throw new AttestryError("USAGE", `"${name}" takes a whole number from 0 to ${max}.`);
}
