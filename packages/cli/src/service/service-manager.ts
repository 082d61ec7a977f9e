/** What `attestry service` needs of a system's service manager, and the steps that it shows or takes. */
import { spawnSync } from "node:child_process";
import { AttestryError } from "@attestry/core";
import { quoteCommandLine } from "@attestry/files/internal/quote";
import type { TlsFiles } from "../serve/read-tls.ts";

/** A notary or witness as a service. All paths are absolute. */
export interface Service {
  readonly name: string;
  readonly role: "notary" | "witness";
  readonly dataDir: string;
  /** The command and its options, without the passphrase's. */
  readonly args: readonly string[];
  readonly passphraseFile: string | undefined;
  /** Files outside the data folder that it reads, except the passphrase. */
  readonly readPaths: readonly string[];
  /** Folders outside the data folder that it writes to. */
  readonly writableFolders: readonly string[];
  /** Why some of those folders cannot be used now, by the folder. */
  readonly missingShares: ReadonlyMap<string, string>;
  readonly tlsFiles: TlsFiles;
  /** The port at which other machines reach it directly, if they do. */
  readonly publicPort: string | undefined;
  /** The account that was asked for. */
  readonly user: string | undefined;
}

/** What an installed service was told, and the next installation keeps. */
export interface InstalledService {
  readonly dataDir: string;
  readonly extraArgs: readonly string[];
  readonly passphraseFile: string | undefined;
  /** Whether its unit is a copy from deploy/systemd. */
  readonly isCopied: boolean;
}

export interface ServiceStep {
  /** A command line that does the same, or a sentence. */
  readonly description: string;
  /** What it writes. */
  readonly fileContent?: string;
  /** @returns a warning, if there is one */
  run(): Promise<string | undefined>;
}

export interface ServiceStatus {
  readonly state: "missing" | "starting" | "running" | "stopping" | "stopped" | "failed";
  readonly data?: string | undefined;
  /** The command or file that shows its log. */
  readonly log?: string | undefined;
  /** The version that it runs, if it has its own copy of the program. */
  readonly version?: string | undefined;
}

export interface Installation {
  readonly account: string;
  /** Idempotent. They leave the service stopped; the step from `planStart` follows. */
  readonly steps: readonly ServiceStep[];
  /** What remains to be done by hand. */
  readonly manualSteps: readonly string[];
}

export interface ServiceManager {
  /** @throws USAGE unless this process may change services */
  checkPrivileges(): void;
  /** Undefined if there is no such service. @throws USAGE for one that cannot be taken over */
  readInstalled?(name: string): InstalledService | undefined;
  /** Changes nothing. @throws USAGE */
  planInstall(service: Service): Installation;
  /** The steps that remove a stopped service. Its data stays. */
  planRemoval(name: string): readonly ServiceStep[];
  /** The step ends once the service listens, or throws with the last lines of its log. */
  planStart(name: string): ServiceStep;
  /** The step ends once the service has stopped. */
  planStop(name: string): ServiceStep;
  status(name: string): ServiceStatus;
}

export interface ProgramResult {
  readonly status: number | null;
  /** Standard output, then standard error. */
  readonly output: string;
}

/** Runs a program to its end. The status is null if it cannot be started. */
export type ProgramRunner = (argv: readonly string[]) => ProgramResult;

export const runProgram: ProgramRunner = ([program = "", ...args]) => {
  const { status, stdout, stderr, error } = spawnSync(program, args, { encoding: "utf8", windowsHide: true });
  return { status, output: error?.message ?? stdout + stderr };
};

/** A step that runs a program. @param warning if set, a failure returns this text instead of throwing USAGE */
export function createCommandStep(run: ProgramRunner, argv: readonly string[], warning?: string): ServiceStep {
  const description = quoteCommandLine(argv);
  return {
    description,
    async run() {
      const { status, output } = run(argv);
      if (status === 0) return undefined;
      if (warning !== undefined) return warning;
      throw new AttestryError("USAGE", `${description} failed: ${output.trim().replace(/\s+/g, " ")}`);
    },
  };
}

export function createStep(description: string, action: () => unknown, fileContent?: string): ServiceStep {
  return { description, ...(fileContent !== undefined && { fileContent }), run: async () => void (await action()) };
}

/** A step that only warns, also in a dry run. */
export const createWarningStep = (text: string): ServiceStep => ({ description: text, run: async () => text });

/** Why a service failed, from the last lines of its log: in our words, or else in systemd's. */
export function findFailureReason(lastLines: string): string {
  const lastMatchOf = (pattern: RegExp): string | undefined => lastLines.match(pattern)?.at(-1);
  const reason =
    lastMatchOf(/(?<=^attestry: ).*|Failed (to set up|at step) .*/gm) ?? lastMatchOf(/Main process exited.*/g);
  return (reason ?? lastLines.trim().split("\n").at(-1) ?? "").trim();
}

/** The error of a start that failed. */
export function startFailedError(name: string, lastLines: string, logLocation: string): AttestryError {
  return new AttestryError(
    "USAGE",
    `The service ${name} did not start. ${findFailureReason(lastLines)} Correct that, and try again. ` +
      `If the settings name new files, attestry service install lets it use them. Its log: ${logLocation}`,
  );
}
