/** The environment of the chapters: the demo's folder, its notary, and command lines that are both shown and run. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import type { HttpOptions } from "@attestry/core/client";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import type { DemoFolder } from "./demo-folder.ts";
import type { DemoNotary } from "./demo-notary.ts";
import { findMissingTools } from "./find-missing-tools.ts";
import type { Office } from "./office-filling.ts";
import type { OptionalTool, SentMail } from "./office-protocol.ts";
import { formatCommandLine, formatScriptCall } from "./shell-scripts.ts";
import type { CommandResult } from "./tour-protocol.ts";
import { type ToolName, tools } from "./tour-tools.ts";

/** A command line: its text for a shell in the demo's folder, and a function that does the same without a shell. */
export interface CommandLine {
  readonly text: string;
  run(): Promise<CommandResult>;
}

export interface DemoContext {
  readonly notary: DemoNotary;
  /** The sales and court orders on the map. They are created after the tour opens, and before the office. */
  readonly mapData: Office;
  readonly office: Office;
  /** The portal's address, at which passkeys sign: `http://localhost:8090`. */
  readonly publicUrl: string;
  /** The name of the county's log. */
  readonly origin: string;
  /** The chain's address for commands. It stays the same when the chain is restarted on another port. */
  readonly chainUrl: string;
  /** Whether this machine has the program of a trial network's nodes. */
  hasGeth(): Promise<boolean>;
  listMissingTools(): Promise<readonly OptionalTool[]>;
  /** The mails that the county has sent, the oldest first. */
  listMails(): readonly SentMail[];
  /** The absolute path of a file of the demo's folder. */
  resolvePath(name: string): string;
  /** How a client reaches the notary as its administrator. @throws UNAVAILABLE_SERVER while it is stopped */
  getAdminConnection(): HttpOptions;
  attestryCommand(...args: string[]): CommandLine;
  /** Runs a command of `attestryCommand`. @throws an error with the command's output if it fails */
  runOrThrow(...args: string[]): Promise<void>;
  readonly stopCommand: CommandLine;
  readonly startCommand: CommandLine;
}

/**
 * A command line of a program other than `attestryCommand`.
 * @param action does the same without a shell, and returns what the program prints
 */
function createCommandLine(text: string, action: () => Promise<string> | string): CommandLine {
  return { text, run: async () => ({ code: 0, printed: await action() }) };
}

/** A command line of one of the tour's tools. */
export function toolCommand(name: ToolName, ...args: string[]): CommandLine {
  return createCommandLine(formatScriptCall(name, ...args), () => tools[name].run(...args));
}

export interface DemoContextDeps
  extends Pick<DemoContext, "notary" | "mapData" | "office" | "publicUrl" | "chainUrl" | "hasGeth" | "listMails"> {
  readonly folder: DemoFolder;
  run(args: readonly string[]): Promise<CommandResult>;
}

export function createDemoContext({ folder: { path: folder, origin }, run, ...parts }: DemoContextDeps): DemoContext {
  const { notary, office, hasGeth } = parts;
  const token = readFileSync(dataFolder(folder).adminToken, "utf8").trim();
  return {
    ...parts,
    origin,
    listMissingTools: () => findMissingTools(hasGeth),
    resolvePath: (name) => join(folder, name),
    getAdminConnection() {
      const url = notary.getRunningServer()?.url;
      if (url === undefined) throw notaryStoppedError();
      return { url, token };
    },
    attestryCommand: (...args) => ({ text: formatScriptCall("attestry", ...args), run: () => run(args) }),
    async runOrThrow(...args) {
      const { code, printed } = await run(args);
      if (code !== 0)
        throw new Error(`Cannot create the county: attestry ${formatCommandLine(args)} printed: ${printed}`);
    },
    stopCommand: createCommandLine(formatScriptCall("notary", "stop"), async () => {
      await office.waitUntilIdle();
      await notary.stop();
      return "The county's server and blockchain are stopped.";
    }),
    startCommand: createCommandLine(formatScriptCall("notary", "start"), () =>
      notary.start().then(notary.getChainUrl).then(describeStart),
    ),
  };
}

function describeStart(chainUrl: string | undefined): string {
  return chainUrl === undefined
    ? "The county's server is running without a blockchain."
    : "The county's server and blockchain are running.";
}

export function notaryStoppedError(): AttestryError {
  return new AttestryError(
    "UNAVAILABLE_SERVER",
    `The demo's server is stopped. Start it in the tour, or run: ${formatScriptCall("notary", "start")}`,
  );
}
