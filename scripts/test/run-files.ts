/** Runs test files in a host (`host.ts`), and reads each file's counts from its closing lines. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { releaseSkipReason, shortenedNotice } from "../../packages/core/test-kit/runs.ts";
import { testNodeOptions } from "./tiers.ts";

export interface FileResult {
  readonly file: string;
  readonly passed: number;
  /** At least 1 when the process failed, even if no case did. */
  readonly failed: number;
  readonly skipped: number;
  /** How many of the skipped cases were left to the tier for releases. */
  readonly leftToRelease: number;
  /** Whether the file ran fewer cases than it does in the tier for releases. */
  readonly isShortened: boolean;
  /** As `readProcessorSeconds` counts them; 0 if the process ended in the middle of the file. */
  readonly processorSeconds: number;
  readonly seconds: number;
}

export interface RunFilesOptions {
  readonly nodeOptions?: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** Milliseconds after which a file is killed, with all processes that it started. */
  readonly timeoutMs?: number;
  /**
   * Milliseconds without output after which a file with a failed case is killed, since such a case often leaves a
   * server open.
   */
  readonly silenceAfterFailureMs?: number;
  readonly onOutput?: (text: string) => void;
  readonly onResult: (result: FileResult, output: string) => void;
}

/** The host prints this after each file, followed by `continues`, `ends` or `failed`, and the processor seconds. */
export const endMarker = "\0end of the file\0";
const endLinePattern = new RegExp(`${endMarker}(\\w+) (\\S+)\n`);

/** The process groups of the running hosts. */
const processGroups = new Set<number>();

/**
 * Runs the files in order. They share one process, until one fails or changes the process's state; the rest then get a
 * new one.
 */
export async function runFiles(files: readonly string[], options: RunFilesOptions): Promise<void> {
  const pendingFiles = [...files];
  while (pendingFiles.length > 0) await runHost(pendingFiles, options);
}

/** Runs a host, which takes at least one file off the list. */
async function runHost(pendingFiles: string[], options: RunFilesOptions): Promise<void> {
  const { nodeOptions = [], env, timeoutMs = 900_000, silenceAfterFailureMs = 120_000, onOutput, onResult } = options;
  const nodeCommand = [
    process.execPath,
    ...testNodeOptions,
    ...nodeOptions,
    join(import.meta.dirname, "host.ts"),
    ...pendingFiles,
  ];
  // One pipe for both outputs keeps them in order.
  const host = spawn("sh", ["-c", 'exec "$@" 2>&1', "sh", ...nodeCommand], {
    env,
    detached: true,
    stdio: ["ignore", "pipe", "ignore"],
  });
  await once(host, "spawn");
  const processGroup = host.pid as number;
  processGroups.add(processGroup);
  let output = "";
  let startedAt = performance.now();
  let hostContinues = true;
  const report = (text: string, isFailed: boolean, processorSeconds: number): void => {
    const seconds = (performance.now() - startedAt) / 1000;
    onResult({ file: pendingFiles.shift() as string, ...readCounts(text, isFailed), processorSeconds, seconds }, text);
    startedAt = performance.now();
  };
  const killWithReason = (reason: string): void => {
    output += `\n${reason}\n`;
    onOutput?.(`\n${reason}\n`);
    killGroup(processGroup);
  };
  const timer = setTimeout(killWithReason, timeoutMs, `The file did not end within ${timeoutMs / 1000} s.`);
  let silenceTimer: NodeJS.Timeout | undefined;
  host.stdout.setEncoding("utf8").on("data", (chunk: string) => {
    output += chunk;
    onOutput?.(chunk.replace(endLinePattern, ""));
    if (chunk.includes("✖"))
      silenceTimer ??= setTimeout(killWithReason, silenceAfterFailureMs, "The file hung after a failed case.");
    silenceTimer?.refresh();
    for (let match = endLinePattern.exec(output); match !== null; match = endLinePattern.exec(output)) {
      report(output.slice(0, match.index), match[1] === "failed", Number(match[2]));
      hostContinues = match[1] === "continues";
      output = output.slice(match.index + match[0].length);
      timer.refresh();
    }
  });
  host.once("exit", () => killGroup(processGroup)); // a process that a test left behind would keep the output open
  await once(host, "close");
  clearTimeout(timer);
  clearTimeout(silenceTimer);
  if (hostContinues && pendingFiles.length > 0) report(output, true, 0); // the process ended in the middle of this file
}

function readCounts(output: string, isFailed: boolean): Omit<FileResult, "file" | "processorSeconds" | "seconds"> {
  const countOf = (name: string): number => readLastCount(stripVTControlCharacters(output), name);
  return {
    passed: countOf("pass"),
    failed: Math.max(countOf("fail") + countOf("cancelled"), isFailed ? 1 : 0),
    skipped: countOf("skipped") + countOf("todo") + countSkippedSuites(output, countOf("skipped")),
    leftToRelease: findSkipLines(output).filter((line) => line.endsWith(releaseSkipReason)).length,
    isShortened: output.includes(shortenedNotice),
  };
}

/** Kills all running test files and the processes that they started. */
export function stopAllTestProcesses(): void {
  for (const group of processGroups) killGroup(group);
}

/** The lines that name a skipped case or suite, with its reason. */
export function findSkipLines(output: string): string[] {
  return stripVTControlCharacters(output).match(/^ *﹣ .*$/gm) ?? [];
}

/** Node prints a skipped suite, but counts neither it nor its cases. */
function countSkippedSuites(output: string, skippedCases: number): number {
  return Math.max(findSkipLines(output).length - skippedCases, 0);
}

function readLastCount(output: string, name: string): number {
  const [, count] = [...output.matchAll(new RegExp(`^ℹ ${name} (\\d+)$`, "gm"))].at(-1) ?? [];
  return Number(count ?? 0);
}

function killGroup(group: number): void {
  if (!processGroups.delete(group)) return;
  try {
    process.kill(-group, "SIGKILL");
  } catch {
    // All of its processes have ended already.
  }
}
