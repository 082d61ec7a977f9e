/** `attestry status`: a notary's log, its witnesses, and its anchors. */

import { isAttestryError } from "@attestry/core";
import {
  type Alarm,
  type AnchorTargetSummary,
  type CheckItem,
  createAccessClient,
  createNotaryClient,
  type NotaryStatus,
  reachNotary,
  type WitnessSummary,
} from "@attestry/core/client";
import { describeMirrorAge } from "@attestry/core/internal/report";
import type { Command } from "commander";
import { textByTakeover } from "../backup/describe-review.ts";
import { type CommandContext, type CommandModule, type ExitCode, setAction } from "../command.ts";
import type { CommandExtension } from "../command-extension.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { describeForTools, findBuiltInChain } from "../ledger/chain-for-tools.ts";
import { addOptions, type OptionsOf, serverFlag } from "../option-table.ts";
import {
  type AdministratorOptions,
  addAdministratorOptions,
  findTokenOptions,
  type TokenOptions,
} from "../settings/administrator-token.ts";
import { serverUrl } from "../settings/cli-settings.ts";
import { describeMonthlyCost } from "../settings/ledger-fees.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { formatNumber } from "../terminal/progress.ts";
import { fingerprintOf } from "../witness/peer-lists.ts";

const flags = {
  ...serverFlag,
  "--check":
    "exit with 1 if a server check (such as stored data, backups or certificates) fails or cannot run, or if a device, guard or feed is not working",
  "--json": "print the server's status as one JSON object",
};

type Options = OptionsOf<typeof flags> & AdministratorOptions;

const notes: readonly string[] = [
  'If a ledger "has seen this log with" more or different entries, the server has stopped registering. Either the log ' +
    "was restored from an old copy (docs/operate/restore.md#when-lost-entries-turn-up), or two servers use the same log name.",
];

export function createStatusCommand(extensions: readonly CommandExtension[]): CommandModule {
  return { configure: (command) => configure(command, extensions) };
}

function configure(command: Command, extensions: readonly CommandExtension[]): void {
  addAdministratorOptions(command).description(
    "Shows a server's log, its queue, its witnesses, where its log is anchored, and what needs repair.",
  );
  addOptions(command, flags);
  addExamplesHelp(command, { "attestry status": "of the server on this machine" });
  addNotesHelp(command, notes);
  setAction<Options>(command, (context, options) => showStatus(context, options, extensions));
}

async function showStatus(
  { output }: CommandContext,
  options: Options,
  extensions: readonly CommandExtension[],
): Promise<ExitCode> {
  const url = serverUrl(options.server);
  const notary = createNotaryClient({ url });
  const publicStatus = await notary.status();
  if (publicStatus.mirror !== undefined) return showMirror(url, options, output);
  const hasDetails = publicStatus.repairNeeded || publicStatus.guardAlarm;
  const tokenOptions = hasDetails || options.check === true ? await findTokenOptions(options) : {};
  const { token } = tokenOptions;
  const status =
    token === undefined || !hasDetails ? publicStatus : await createNotaryClient({ url, ...tokenOptions }).status();
  const problem = await notary.checkReady().then(() => undefined, messageOf);
  const context = { url, tokenOptions, status, style: output.style };
  const parts = await Promise.all(extensions.flatMap((extension) => extension.readStatus?.(context) ?? []));
  const failures = options.check === true ? await fetchFailures(url, tokenOptions) : undefined;
  const fingerprint = fingerprintOf(status.verifierKeys);
  output.printJson(Object.assign({ ...status, fingerprint }, ...parts.map(({ json }) => json), { problem, failures }));
  for (const [name, text] of formatStatusLines(status, output)) output.line(`${name.padEnd(10)}${text}`);
  output.line(`keys      fingerprint ${fingerprint}, for a witness to compare`);
  if (problem !== undefined)
    output.line(`${output.style(["red", "bold"], "Registration is unavailable.")} ${sanitize(problem)}`);
  if (status.takeover !== undefined) output.line(output.style("yellow", textByTakeover[status.takeover]));
  if (status.repairNeeded) showAlarms(status, output);
  for (const line of parts.flatMap(({ lines }) => lines)) output.line(line);
  if (status.backupAlarm)
    output.line(`${output.style(["red", "bold"], "Backups are failing.")} attestry doctor says why.`);
  const hasAlarm = status.repairNeeded || status.guardAlarm || status.backupAlarm || problem !== undefined;
  for (const { check, message } of failures ?? [])
    output.line(`${output.style("red", "✗")} ${check}: ${sanitize(message)}`);
  if (failures === undefined && status.checkAlarm && !hasAlarm)
    output.line(`${output.style(["red", "bold"], "A check is failing.")} attestry doctor says which.`);
  const hasFailure = failures === undefined ? status.checkAlarm : failures.length > 0;
  return options.check === true && (hasAlarm || hasFailure) ? 1 : 0;
}

/** The checks that fail now. Undefined if the notary does not say: its status then has the result of their last run. */
async function fetchFailures(url: string, tokenOptions: TokenOptions): Promise<CheckItem[] | undefined> {
  if (tokenOptions.token === undefined) return undefined;
  try {
    const { items } = await createAccessClient({ url, ...tokenOptions }).checks();
    return items.filter(({ result, failsStatusCheck }) => result === "fail" || failsStatusCheck);
  } catch (error) {
    const isRefused = isAttestryError(error) && /^(POLICY_|NOT_FOUND|UNAVAILABLE_MISMATCH)/.test(error.code);
    if (isRefused) return undefined;
    throw error;
  }
}

/** Prints a mirror's status. Its size and age are taken from what the log signed, since the mirror could lie. */
async function showMirror(url: string, { check }: Options, output: Output): Promise<ExitCode> {
  const contact = await reachNotary({ url });
  if ("error" in contact) throw contact.error;
  const { status, mirror } = contact;
  const problem = "This is a mirror, which only verifies.";
  output.printJson({ ...status, problem });
  output.line(`log       ${sanitize(status.origin)}`);
  output.line(`entries   ${formatNumber(status.treeSize)}`);
  output.line(mirror === undefined ? problem : `${problem} ${describeMirrorAge(mirror.asOf)}`);
  return check === true ? 1 : 0;
}

const maxAlarmsShown = 20;
const alarmKindLabels: Readonly<Record<Alarm["kind"], string>> = {
  mismatch: "differs from the log",
  ledger: "differs from its ledger, and needs a newer backup",
  "audit-failed": "the audit found inconsistencies",
  "audit-stopped": "the audit did not finish",
};

function showAlarms({ alarms = [] }: NotaryStatus, output: Output): void {
  output.line(`${output.style(["red", "bold"], "Stored data needs repair.")} The operator must run attestry repair.`);
  if (alarms.length === 0) output.line("  Administrators and auditors can see the details: --token-file FILE.");
  for (const { time, kind, what: alarmSubject } of alarms.slice(0, maxAlarmsShown))
    output.line(sanitize(`  ${time}  ${alarmKindLabels[kind] ?? kind}: ${alarmSubject}`));
  if (alarms.length > maxAlarmsShown)
    output.line(`  And ${formatNumber(alarms.length - maxAlarmsShown)} more: --json lists all.`);
}

function messageOf(error: unknown): string {
  if (!isAttestryError(error)) throw error;
  return error.message;
}

function formatStatusLines(status: NotaryStatus, output: Output): [string, string][] {
  const { origin, treeSize, checkpointTime, queue, witnesses = [], anchoring, notaries, leader } = status;
  const statusSymbol = (isGood: boolean): string => (isGood ? output.style("green", "✓") : output.style("yellow", "!"));
  const problem = anchoring?.problem;
  const leaderText =
    leader === undefined ? "no leader" : `${leader.name}${leader.isThisNotary ? ", this one," : ""} leads`;
  const notariesLine: [string, string] = [
    "servers",
    `${statusSymbol(leader !== undefined)} ${notaries} running; ${sanitize(leaderText)}`,
  ];
  return [
    ["log", sanitize(origin)],
    [
      "entries",
      `${formatNumber(treeSize)}${checkpointTime === undefined || treeSize === 0 ? "" : `, the last at ${sanitize(checkpointTime)}`}`,
    ],
    ...(queue === undefined ? [] : ([["waiting", formatNumber(queue.entries)]] as [string, string][])),
    ...(notaries === undefined ? [] : [notariesLine]),
    ...witnesses.map((witness): [string, string] => [
      "witness",
      `${statusSymbol(witness.healthy)} ${sanitize(witness.name)}${witness.organization === undefined ? "" : `, run by ${sanitize(witness.organization)}`}: cosigned ${formatNumber(witness.lastSize)} of them${describeWitnessProblem(witness)}`,
    ]),
    ...(anchoring?.places ?? []).map((target): [string, string] => [
      target.kind === "ledger" ? "ledger" : "stamps",
      `${statusSymbol(target.problem === undefined && isOpen(target))} ${sanitize(describeAnchorTarget(target))}`,
    ]),
    ...(anchoring?.places ?? [])
      .flatMap((target) => findBuiltInChain(target) ?? [])
      .map((chain): [string, string] => ["for tools", sanitize(describeForTools(chain))]),
    ...(anchoring?.places ?? []).flatMap((target): [string, string][] => {
      const cost = describeMonthlyCost(target);
      return cost === undefined ? [] : [["cost", sanitize(`${target.name}: ${cost}`)]];
    }),
    ...(problem === undefined
      ? []
      : ([["anchoring", `${statusSymbol(false)} ${sanitize(problem)}`]] as [string, string][])),
  ];
}

function describeWitnessProblem({ healthy, code = "" }: WitnessSummary): string {
  if (healthy || code === "") return "";
  if (code === "VERIFY_CONSISTENCY")
    return `. It has seen another history of this log: was the log restored from an old copy, or forked? (${code})`;
  return `. Its last cosignature failed (${sanitize(code)})`;
}

/** Until the notary has opened a ledger, it has no details of the ledger, and has not counted its anchors. */
const isOpen = ({ about }: AnchorTargetSummary): boolean => about === undefined || Object.keys(about).length > 0;

function describeAnchorTarget(target: AnchorTargetSummary): string {
  const { name, about, submitted, included, final, lost, finalSize, finalTime, problem } = target;
  if (!isOpen(target)) return `${name}: not connected yet${problem === undefined ? "" : `. ${problem}`}`;

  // On Corda, `finalTime` is the end of the transaction's time window, which may still be in the future.
  const timeText = `${"bridge" in (about ?? {}) ? "no later than" : "as of"} ${finalTime}`;
  const coverage =
    finalTime === undefined ? "nothing final yet" : `anchored up to size ${formatNumber(finalSize)} ${timeText}`;
  const states = [
    `${formatNumber(final)} final`,
    `${formatNumber(submitted + included)} pending`,
    `${formatNumber(lost)} lost`,
  ];
  return `${name}: ${coverage} (${states.join(", ")})${problem === undefined ? "" : `. ${problem}`}`;
}
