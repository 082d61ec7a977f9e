/** Shared by the command tests: the program, a real notary, and a separate home folder for each test. */

import { type ChildProcess, spawn } from "node:child_process";
import { homedir } from "node:os";
import { join } from "node:path";
import { after } from "node:test";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import { type CommandResult, collect, endMark, type RunningCommand, runInHost } from "./hosts.ts";

export type { CommandResult };

const binary = join(import.meta.dirname, "../bin/attestry");
const codeCache = join(process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache"), "attestry");

export interface RunOptions {
  readonly home: string;
  readonly input?: string | Uint8Array;
  /** The path of another version of the program, to run instead of this one. */
  readonly program?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Starts the real binary, for cases in which a reused process would not do. */
  readonly ownProcess?: boolean;
}

/** Something that runs clean-up functions when it ends: one test, or all tests of a file. */
export interface Scope {
  after(done: () => void | Promise<void>): void;
}

/** A temporary folder, removed when the test ends. It is the commands' home and working folder. */
export const temporaryHome: (t: Scope) => string = temporaryFolder;

/** Starts the real binary, for tests of signals and streams. */
export function start(args: readonly string[], options: RunOptions): ChildProcess {
  const { home, program = binary } = options;
  return spawn(program, args, { cwd: home, env: environment(options), stdio: ["pipe", "pipe", "pipe"] });
}

/** Runs a command to its end. It runs in a reused process if it can; ATTESTRY_TEST_OWN_PROCESS=1 turns that off. */
export function run(args: readonly string[], options: RunOptions): Promise<CommandResult> {
  return launch(args, options).ended;
}

/** Runs command lines one after the other, which is much cheaper than all at once: they share one process. */
export async function runEach(lines: readonly (readonly string[])[], options: RunOptions): Promise<CommandResult[]> {
  const results: CommandResult[] = [];
  for (const args of lines) results.push(await run(args, options));
  return results;
}

/** Starts a command as `run` does, and also returns its process. */
export function launch(args: readonly string[], options: RunOptions): RunningCommand {
  if (!needsOwnProcess(args, options)) return runInHost({ args, cwd: options.home, env: environment(options) });
  const child = start(args, options);
  child.stdin?.on("error", () => {}); // the command may exit without reading its input
  child.stdin?.end(options.input ?? "");
  return { process: child, ended: collect(child) };
}

function needsOwnProcess(args: readonly string[], { ownProcess, program, input, env = {} }: RunOptions): boolean {
  const readsInput = input !== undefined || args.includes("-");
  // Other variables than ATTESTRY_* and AZURE_* may configure Node, which reads them only when it starts.
  const configuresNode = Object.keys(env).some((name) => !/^(ATTESTRY_|AZURE_)/.test(name));
  const isWanted = ownProcess === true || Boolean(process.env["ATTESTRY_TEST_OWN_PROCESS"]);
  return isWanted || program !== undefined || readsInput || configuresNode;
}

/** The variables that a command is started with. */
export function environment({ home, env }: RunOptions): NodeJS.ProcessEnv {
  // On a terminal, Node's test runner sets FORCE_COLOR for its child processes.
  const ours = /^(ATTESTRY_.*|FORCE_COLOR|COLUMNS)$/;
  const clean = Object.fromEntries(Object.entries(process.env).filter(([name]) => !ours.test(name)));
  const noRealAuthorities = { ATTESTRY_STAND_IN_AUTHORITIES: "none" };
  return { ...clean, ...noRealAuthorities, HOME: home, NODE_COMPILE_CACHE: codeCache, NO_COLOR: "1", ...env };
}

/** As `run` with `--json`, with the lines of the answer parsed. */
export async function runJson(
  args: readonly string[],
  options: RunOptions,
): Promise<CommandResult & { readonly values: Json[] }> {
  const ran = await run([...args, "--json"], options);
  const values = ran.stdout
    .split("\n")
    .filter(Boolean)
    .map((line): Json => JSON.parse(line));
  return { ...ran, values };
}

// A command's parsed JSON output. It is untyped, since each test asserts the members that it expects.
// biome-ignore lint/suspicious/noExplicitAny: an assertion fails on a member that is not there
export type Json = any;

export interface RunningNotary {
  readonly url: string;
  readonly data: string;
  readonly origin: string;
  readonly verifierKeys: readonly string[];
  readonly process: ChildProcess;
  /** Stops the notary as Ctrl-C does. */
  stop(): Promise<number | null>;
  kill(): Promise<void>;
}

/** Starts `attestry up` on a free port, with its data in `home/notary`. It is stopped when the test ends. */
export async function startNotary(
  t: Scope,
  home: string,
  args: readonly string[] = [],
  env: NonNullable<RunOptions["env"]> = {},
  program?: string,
): Promise<RunningNotary> {
  const data = join(home, "notary");
  const { process: child, ended } = launch(["up", "--data", data, "--port", "0", "--json", ...args], {
    home,
    env,
    ...(program && { program }),
  });
  let hasEnded = false;
  const exitCode = ended.then(({ code }) => {
    hasEnded = true;
    return code;
  });
  const end = (signal: NodeJS.Signals): Promise<number | null> => {
    if (!hasEnded) child.kill(signal);
    return exitCode;
  };
  t.after(async () => {
    // After an orderly stop the process can run the next notary. A notary that a test has left stuck is killed.
    const timer = setTimeout(() => end("SIGKILL"), 2000);
    await end("SIGINT");
    clearTimeout(timer);
  });
  const line = await Promise.race([
    nextLine(child),
    ended.then(({ stdout, stderr }) => Promise.reject(new Error(`It does not start: ${stdout}${stderr}`))),
  ]);
  const { url, origin, verifierKeys } = JSON.parse(line) as Partial<RunningNotary>;
  if (url === undefined || origin === undefined || verifierKeys === undefined)
    throw new Error(`It does not start: ${line}`);
  return {
    url,
    data,
    origin,
    verifierKeys,
    process: child,
    stop: () => end("SIGINT"),
    kill: () => end("SIGKILL").then(() => {}),
  };
}

/**
 * Starts one notary for all tests of a file. Each test works in its own folder below `home`; `notaryArgs` are the
 * options that point a command to the notary.
 */
export async function startSuite(
  args: readonly string[] = [],
): Promise<{ suite: Scope; home: string; notary: RunningNotary; notaryArgs: string[] }> {
  const cleanups: (() => void | Promise<void>)[] = [];
  after(async () => {
    for (const done of cleanups) await done();
  });
  const suite: Scope = { after: (done) => void cleanups.unshift(done) };
  const home = temporaryHome(suite);
  const notary = await startNotary(suite, home, args);
  return { suite, home, notary, notaryArgs: ["--server", notary.url, "--data", notary.data] };
}

/** The next line that a launched command prints. */
export function nextLine(child: ChildProcess): Promise<string> {
  let out = "";
  return new Promise((resolve) =>
    child.stdout?.on("data", (piece) => {
      out += piece;
      if (out.includes("\n") && !out.startsWith(endMark)) resolve(out.slice(0, out.indexOf("\n")));
    }),
  );
}

/** The first line that a process prints. @throws With its error output, if it ends before printing a line. */
export async function firstLine(child: ChildProcess): Promise<string> {
  let out = "";
  let said = "";
  child.stderr?.on("data", (piece) => {
    said += piece;
  });
  for await (const piece of child.stdout ?? []) {
    out += piece;
    const end = out.indexOf("\n");
    if (end < 0) continue;
    child.stdout?.resume();
    return out.slice(0, end);
  }
  throw new Error(`It ended before it said anything: ${said}`);
}
