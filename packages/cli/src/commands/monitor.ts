/** `attestry monitor`: follows a log from outside, and writes signed reports. */
import { join } from "node:path";
import { AttestryError, encodeNote, parseVerifierKey } from "@attestry/core";
import { toTlogProof } from "@attestry/core/tlog";
import { type Command, Option } from "commander";
import { type CommandContext, createInterruptSignal, type ExitCode, setAction } from "../command.ts";
import { checkWritable } from "../files/check-writable.ts";
import { readProofBytes } from "../files/read-proof.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import {
  loadReportSigner,
  parseReport,
  type ReportSignerOptions,
  readNote,
  readSignedReport,
} from "../monitor/monitor-report.ts";
import { lockMonitorState, openMonitorState, readMonitorState } from "../monitor/monitor-state.ts";
import { printReport } from "../monitor/print-report.ts";
import { exitCodeByVerdict, runMonitor } from "../monitor/run-monitor.ts";
import { openSavedMap } from "../monitor/saved-map.ts";
import { parseWebhookUrl } from "../monitor/webhook-notifier.ts";
import { addOptions, type OptionsOf, repeated } from "../option-table.ts";
import { nodeUrl, parseOptionValue, parseWholeNumber, serverUrl } from "../settings/cli-settings.ts";
import { readPolicy, readTrust } from "../trust/read-trust.ts";

const flags = {
  "--server <url>": "the same as <url> (default: $ATTESTRY_SERVER)",
  "--data <dir>": "the data folder whose server is the default for --server",
  "--state <file>": "where the monitor keeps its checkpoint; the first run creates it",
  "--from <file>": "first run only: start at this checkpoint, proof or report (default: the first entry)",
  "--trust <file>": "trust file: the log's keys, witnesses, issuers and ledgers",
  "--policy <file>": "C2SP policy file with the witnesses; those with a URL are asked directly",
  "--ledger <url>": repeated("check EVM anchors with this JSON-RPC node; may be repeated"),
  "--issuer <name>": repeated("list each entry under this name; may be repeated, and is remembered"),
  "--notify <url>": "post reports with findings or listed entries to this webhook (or set ATTESTRY_NOTIFY)",
  "--every <seconds>": "run as a service, with this pause between passes",
  "--reports <dir>": "folder for the reports (default: STATE.reports)",
  "--name <name>": { help: "your name in the reports' signatures", defaultValue: "monitor" },
  "--key <file>": "Ed25519 key that signs the reports (default: STATE.key, created at the first run)",
  "--passphrase-file <file>": "file with the key's passphrase (or set ATTESTRY_PASSPHRASE)",
};

interface Options extends OptionsOf<typeof flags>, ReportSignerOptions {
  readonly check?: string;
  readonly signer?: string;
}

const notes: readonly string[] = [
  "With --from it cannot check the map, on which status proofs rely.",
  "It checks the newest 100 anchors and time stamps.",
  "--issuer also takes a key's thumbprint URI. After a crash, an entry may be reported twice.",
  "It never deletes reports. The file STATE.map needs no backup.",
];

export function configure(command: Command): void {
  command
    .description(
      "Follows a server's log from the checkpoint that the last run saved. It checks that the log only grew, its cosignatures " +
        "and anchors, the signature of each new entry, and the roots of its map of current state. A signed report says what was found, and what was not covered. " +
        "Anyone can run it: it needs no account.",
    )
    .usage("<url> --state <file> [options]")
    .argument("[url]", "the server's URL");
  addOptions(command, flags)
    .addOption(new Option("--check <report>", "check the signature of a report, and show it").conflicts("state"))
    .addOption(new Option("--signer <vkey>", "for --check: the key of the monitor that wrote it").conflicts("state"))
    .option("--json", "print each report as one JSON object on its own line");
  addExamplesHelp(command, {
    "attestry monitor https://notary.example.gov --state county.json": "one pass; run it again for what is new",
    "attestry monitor https://notary.example.gov --state mine.json --issuer https://clerk.example.gov --every 300":
      "shows each entry under your name, so that a stolen key is noticed",
    "attestry monitor --check report.txt --signer 'monitor+1a2b…'": "for those who receive a report",
  });
  addExitCodesHelp(command, "0 consistent · 1 alarm · 2 wrong usage · 3 something could not be checked");
  addNotesHelp(command, notes);
  setAction<Options>(command, (context, options, url) =>
    options.check === undefined
      ? startMonitor(context, options, (url as string | undefined) ?? options.server ?? process.env["ATTESTRY_SERVER"])
      : verifyReport(context, options.check, options.signer),
  );
}

async function startMonitor(context: CommandContext, options: Options, address: string | undefined): Promise<ExitCode> {
  const { output } = context;
  const { state: stateFile, reports: reportsFolder = `${stateFile}.reports` } = options;
  if (!address || !stateFile)
    throw new AttestryError(
      "USAGE",
      "Name the server, and a file for the monitor's state: attestry monitor URL --state FILE",
    );
  const url = serverUrl(address);
  const intervalSeconds =
    options.every === undefined ? undefined : parseWholeNumber(options.every, "--every", 1, 604_800);
  const webhookUrl = parseWebhookUrl(options.notify);
  const trust = options.trust === undefined ? undefined : readTrust(options.trust);
  const policy = options.policy === undefined ? undefined : await readPolicy(options.policy);
  const ledgers =
    options.ledger && (await import("@attestry/ledger/evm-node")).openLedgerNodes(options.ledger.map(nodeUrl));
  const startCheckpoint = options.from === undefined ? undefined : readStartCheckpoint(options.from);
  readMonitorState(stateFile); // checked first, so that nothing is created beside a file that is not a monitor's state
  checkWritable(stateFile);
  const lock = lockMonitorState(stateFile);
  try {
    const state = openMonitorState(stateFile);
    if (startCheckpoint !== undefined && state.saved.log !== undefined)
      throw new AttestryError(
        "USAGE",
        `${stateFile} already has a checkpoint. Leave out --from, or name a new file with --state.`,
      );
    const signer = await loadReportSigner(options, `${stateFile}.key`);
    checkWritable(join(reportsFolder, "report.txt"));
    const issuers = options.issuer ?? state.saved.log?.watched.map(({ issuer }) => issuer);
    const signal = createInterruptSignal(context);
    const map = await openSavedMap(`${stateFile}.map`, signer.keySigner);
    const monitorOptions = { url, from: startCheckpoint, trust, policy, ledgers, issuers, map, signal };
    return await runMonitor(
      { monitorOptions, stateFile, reportsFolder, signer, webhookUrl, intervalSeconds },
      state,
      output,
    ).finally(map.close);
  } finally {
    lock.close();
  }
}

/** The signed checkpoint in a file. */
function readStartCheckpoint(path: string): string {
  return parseOptionValue(`--from ${path} is not a checkpoint, proof or report`, () => {
    if (/proof(\.\d+)?$/.test(path)) return encodeNote(toTlogProof(readProofBytes(path)).checkpoint);
    const note = readNote(path);
    const report = parseReport(note);
    if (report === undefined) return encodeNote(note);
    if (report.verdict === "consistent" && report.checkpoint !== undefined) return report.checkpoint;
    throw new AttestryError("USAGE", `--from ${path}: start from a report whose verdict is "consistent".`);
  });
}

async function verifyReport(
  { output }: CommandContext,
  path: string,
  signerKeyText: string | undefined,
): Promise<ExitCode> {
  if (signerKeyText === undefined)
    throw new AttestryError(
      "USAGE",
      "--check requires --signer. Get that key from the monitor's operator, not from the report.",
    );
  const report = await readSignedReport(
    path,
    parseOptionValue("--signer", () => parseVerifierKey(signerKeyText.trim())),
  );
  output.line("The report's signature is good. It says:\n");
  printReport(report, path, output);
  return exitCodeByVerdict[report.verdict];
}
