/** Runs one test file with Node's test runner, and reads the counts from its closing lines. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import type { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { stripVTControlCharacters } from "node:util";
import { shortenedNotice } from "../../packages/core/test-kit/runs.ts";
import { testOptions } from "./files.ts";

export interface FileResult {
  readonly file: string;
  readonly passed: number;
  /** At least 1 when the process failed, even if no case did. */
  readonly failed: number;
  readonly skipped: number;
  /** Whether random tests ran fewer times than in the full tier. */
  readonly isShortened: boolean;
  /** The processor time of the file's process, and of all processes that it started and waited for. */
  readonly processorSeconds: number;
  readonly seconds: number;
}

export interface RunFileOptions {
  readonly nodeOptions?: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** Milliseconds until the file is ended, with all that it started. */
  readonly timeout?: number;
  /** Milliseconds without output until a file with a failed case is ended: such a case often leaves a server open. */
  readonly silenceAfterFailure?: number;
  readonly onOutput?: (text: string) => void;
}

const reporters = ["spec", new URL("causes.ts", import.meta.url).href].flatMap((reporter) => [
  `--test-reporter=${reporter}`,
  "--test-reporter-destination=stdout",
]);

/** The process groups of the running files. */
const groups = new Set<number>();

export async function runFile(
  file: string,
  { nodeOptions = [], env, timeout = 900_000, silenceAfterFailure = 120_000, onOutput }: RunFileOptions,
): Promise<{ result: FileResult; output: string }> {
  const began = performance.now();
  const node = [process.execPath, ...testOptions, ...reporters, ...nodeOptions, file];
  // Node cannot report the processor time of its children, but a shell can.
  const script = '"$@" 2>&1 3>&-; code=$?; times >&3; exit $code';
  const child = spawn("sh", ["-c", script, "sh", ...node], {
    env,
    detached: true,
    stdio: ["ignore", "pipe", "ignore", "pipe"],
  });
  await once(child, "spawn");
  const group = child.pid as number;
  groups.add(group);
  let output = "";
  const add = (piece: string): void => {
    output += piece;
    onOutput?.(piece);
  };
  const end = (reason: string): void => {
    add(`\n${reason}\n`);
    stop(group);
  };
  const timer = setTimeout(end, timeout, `The file did not end within ${timeout / 1000} s.`);
  let silence: NodeJS.Timeout | undefined;
  (child.stdout as Readable).setEncoding("utf8").on("data", (piece: string) => {
    add(piece);
    if (piece.includes("✖")) silence ??= setTimeout(end, silenceAfterFailure, "The file hung after a failed case.");
    silence?.refresh();
  });
  child.once("exit", () => stop(group)); // a process that a test left behind would keep the output open
  const [times] = await Promise.all([text(child.stdio[3] as Readable), once(child, "close")]);
  clearTimeout(timer);
  clearTimeout(silence);
  const count = (name: string): number => lastCount(stripVTControlCharacters(output), name) ?? 0;
  const hasFailed = child.exitCode !== 0 || lastCount(stripVTControlCharacters(output), "tests") === undefined;
  const result: FileResult = {
    file,
    passed: count("pass"),
    failed: Math.max(count("fail") + count("cancelled"), hasFailed ? 1 : 0),
    skipped: count("skipped") + count("todo") + skippedSuites(output, count("skipped")),
    isShortened: output.includes(shortenedNotice),
    processorSeconds: [...times.matchAll(/(\d+)m([\d.]+)s/g)].reduce(
      (sum, [, m, s]) => sum + Number(m) * 60 + Number(s),
      0,
    ),
    seconds: (performance.now() - began) / 1000,
  };
  return { result, output };
}

/** Ends all running files, with what they started. */
export function stopAll(): void {
  for (const group of groups) stop(group);
}

/** The lines that name a skipped case or suite, with its reason. */
export function skipLines(output: string): string[] {
  return stripVTControlCharacters(output).match(/^ *﹣ .*$/gm) ?? [];
}

/** Node prints a skipped suite, but counts neither it nor its cases. */
function skippedSuites(output: string, skippedCases: number): number {
  return Math.max(skipLines(output).length - skippedCases, 0);
}

function lastCount(output: string, name: string): number | undefined {
  const [, count] = [...output.matchAll(new RegExp(`^ℹ ${name} (\\d+)$`, "gm"))].at(-1) ?? [];
  return count === undefined ? undefined : Number(count);
}

function stop(group: number): void {
  if (!groups.delete(group)) return;
  try {
    process.kill(-group, "SIGKILL");
  } catch {
    // All of its processes have ended already.
  }
}
