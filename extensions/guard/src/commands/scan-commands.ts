/** `attestry guard scan`, and `run`. */

import {
  addExitCodesHelp,
  addNotesHelp,
  asAttestryError,
  type ExitCode,
  isLoopback,
  type OptionsOf,
  type Output,
  parseWholeNumber,
  printError,
  readPem,
} from "@attestry/cli/internal/commands";
import { AttestryError } from "@attestry/core";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { Command } from "commander";
import {
  type Acceptance,
  type Guard,
  type GuardIssuer,
  type ListenOptions,
  listenForVouchers,
  runGuard,
  scanGuard,
} from "../scanner/index.ts";
import { printFileOffer, printScanResult } from "./format-scan.ts";
import { addGuardCommand, type GuardAction, loadIssuer, setGuardAction } from "./guard-options.ts";

const runFlags = {
  "--every <seconds>": { help: "time from one scan to the next", defaultValue: "3600" },
  "--poll <seconds>": { help: "time between two reads of the stream", defaultValue: "60" },
  "--host <address>": {
    help: "with --vouch: the address at which the application reaches the guard",
    defaultValue: "127.0.0.1",
  },
  "--port <number>": { help: "with --vouch: its port", defaultValue: "8070" },
  "--tls-cert <file>": "certificate (PEM); needed unless the address is a loopback address",
  "--tls-key <file>": "its private key (PEM)",
};

type RunOptions = OptionsOf<typeof runFlags>;

const scanNotes: readonly string[] = [
  "It needs temporary room for the tables' text.",
  "Scans stop if the guard's folder was edited, or replaced by an older copy. An older copy can still prove the " +
    'scans that it has: use "guard prove --scan".',
  "The server raises an alarm if a scan is late by half its interval plus ten minutes: 40 minutes for an hourly scan.",
  "An alarm lists up to 100 findings. With --json, the lists groups, changes and alarms have up to 1,000 items each, " +
    "alarmCount counts all alarms, and notChecked the rows among them that could not be compared. An item has table, key (null for a whole table), columns and reasons.",
];

const scanFlags = {
  "--every <seconds>": "for a job: the time until its next run, so that the server notices if none comes",
};

export function configureScan(parent: Command): void {
  const scanCommand = addGuardCommand(parent, "scan", {
    summary: "read the tables, name what changed, and register their state",
    description: "Reads the tables in one snapshot, names what changed since the last scan, and registers their state.",
    flags: scanFlags,
    role: "signer",
    json: "one JSON object with rows, added, changed, removed, alarms, uncovered, hasRules, …",
    examples: {
      "attestry guard scan county": "once, by hand",
      "attestry guard scan county --every 86400": "from a nightly job, so that a missed night raises an alarm",
    },
  });
  addExitCodesHelp(
    scanCommand,
    "0 no alarm · 1 alarms, or the guard's state differs from the log · 2 wrong usage · " +
      "3 the guard has no rule, or the scan or its delivery failed",
  );
  addNotesHelp(scanCommand, scanNotes);

  setGuardAction<OptionsOf<typeof scanFlags>>(scanCommand, async ({ guard, options, output }) => {
    const intervalSeconds =
      options.every === undefined ? undefined : parseWholeNumber(options.every, "--every", 1, 400 * secondsPerDay);
    return scanOnce(guard, await loadIssuer(options, output), output, { intervalSeconds });
  });

  const runCommand = addGuardCommand(parent, "run", {
    summary: "scan at intervals, follow the stream, and take vouchers",
    description: "Runs the guard as a service, until Ctrl-C. After a failure it says why, and tries again.",
    flags: runFlags,
    role: "signer",
    json: "one JSON object for the start, and for each scan or failure",
    examples: { "attestry guard run land --every 900": "scans four times an hour" },
  });

  setGuardAction<RunOptions>(runCommand, runGuardService);
}

interface ScanRequest {
  readonly intervalSeconds?: number | undefined;
  readonly accept?: Acceptance;
  /** The reasons of the alarms that only record the user's own decision. They leave the exit code at 0. */
  readonly ownReasons?: readonly string[];
}

/** Scans, and prints the result. */
export async function scanOnce(
  guard: Guard,
  issuer: GuardIssuer,
  output: Output,
  { intervalSeconds, accept, ownReasons = [] }: ScanRequest,
): Promise<ExitCode> {
  let exitCode: ExitCode = 0;
  const deferredErrors: AttestryError[] = [];
  const warn = (summary: string, cause: unknown): void => {
    const { code, message, data } = asAttestryError(cause);
    deferredErrors.push(new AttestryError(code, `${summary} ${message}`, { data, cause }));
  };
  await scanGuard(guard, { ...issuer, warn }, { kind: "scan", every: intervalSeconds, accept }, (result) => {
    printScanResult(result, output);
    if (result.scan === 1) printFileOffer(guard, result.notices, output);
    if (result.alarms.some(({ reasons }) => reasons.some((reason) => !ownReasons.includes(reason)))) exitCode = 1;
    else exitCode = result.hasRules ? 0 : 3;
  });
  for (const error of deferredErrors) printError(error, output);
  return exitCode || (deferredErrors[0]?.facts.exit ?? 0);
}

async function runGuardService({
  guard,
  options,
  output,
  untilInterrupted,
}: GuardAction<RunOptions>): Promise<ExitCode> {
  const intervalSeconds = parseWholeNumber(options.every, "--every", 1, 14 * secondsPerDay);
  const pollSeconds = parseWholeNumber(options.poll, "--poll", 1, 3600);
  const { name, vouchToken } = guard.state.settings();
  const listenSettings = vouchToken === undefined ? undefined : parseListenOptions(options);
  const issuer = await loadIssuer(options, output);
  const listener = listenSettings && (await listenForVouchers(guard.state, listenSettings));
  const stop = new AbortController();
  untilInterrupted().then(() => stop.abort());
  output.printJson({ guard: name, every: intervalSeconds, url: listener?.url });
  output.line(
    `The guard ${name} scans every ${intervalSeconds} s${listener ? `, and takes vouchers at ${listener.url}` : ""}.`,
  );
  try {
    await runGuard(guard, issuer, {
      every: intervalSeconds,
      poll: pollSeconds,
      signal: stop.signal,
      onResult: (result) => printScanResult(result, output),
      onFailure: (error) => printError(asAttestryError(error), output),
    });
    return 0;
  } finally {
    await listener?.close();
  }
}

function parseListenOptions({ host, port, tlsCert, tlsKey }: RunOptions): ListenOptions {
  const address = { host, port: parseWholeNumber(port, "--port", 0, 65_535) };
  if (tlsCert !== undefined && tlsKey !== undefined)
    return { ...address, tls: { cert: readPem(tlsCert), key: readPem(tlsKey) } };
  const url = `http://${host.includes(":") ? `[${host}]` : host}`;
  if ((tlsCert ?? tlsKey) === undefined && URL.canParse(url) && isLoopback(url)) return address;
  throw new AttestryError(
    "USAGE",
    "Vouchers carry a token and values, so other machines need TLS: use --tls-cert and --tls-key.",
  );
}
