/** `attestry status`: a notary's log, its witnesses, and its anchors. */
import { isAttestryError } from "@attestry/core";
import {
  type AnchorTargetSummary,
  createNotaryClient,
  type NotaryStatus,
  type WitnessSummary,
} from "@attestry/core/client";
import type { Command } from "commander";
import { action, type Context, type ExitCode } from "../command.ts";
import { examples } from "../help.ts";
import { serverUrl } from "../settings/settings.ts";
import { type Output, plain } from "../terminal/output.ts";
import { count } from "../terminal/progress.ts";

interface Options {
  readonly server?: string;
}

export function configure(command: Command): void {
  command
    .description("Shows a notary's log, its queue, its witnesses, and where its log is anchored.")
    .option("--server <url>", "the notary (default: $ATTESTRY_SERVER or http://127.0.0.1:8080)")
    .option("--json", "print the notary's status as one JSON object")
    .addHelpText("after", examples(["attestry status", "of the notary on this machine"]));
  action<Options>(command, showStatus);
}

async function showStatus({ output }: Context, options: Options): Promise<ExitCode> {
  const notary = createNotaryClient({ url: serverUrl(options.server) });
  const status = await notary.status();
  const problem = await notary.checkReady().then(() => undefined, messageOf);
  output.value({ ...status, problem });
  for (const [name, text] of linesOf(status, output)) output.line(`${name.padEnd(10)}${text}`);
  if (problem !== undefined)
    output.line(`${output.style(["red", "bold"], "Registration is unavailable.")} ${plain(problem)}`);
  return 0;
}

function messageOf(error: unknown): string {
  if (!isAttestryError(error)) throw error;
  return error.message;
}

function linesOf(status: NotaryStatus, output: Output): [string, string][] {
  const { origin, treeSize, checkpointTime, queue, witnesses = [], anchoring } = status;
  const good = (isGood: boolean): string => (isGood ? output.style("green", "✓") : output.style("yellow", "!"));
  const problem = anchoring?.problem;
  return [
    ["log", plain(origin)],
    [
      "entries",
      `${count(treeSize)}${checkpointTime === undefined || treeSize === 0 ? "" : `, the last at ${plain(checkpointTime)}`}`,
    ],
    ...(queue === undefined ? [] : ([["waiting", count(queue.entries)]] as [string, string][])),
    ...witnesses.map((one): [string, string] => [
      "witness",
      `${good(one.healthy)} ${plain(one.name)}: cosigned ${count(one.lastSize)} of them${whyNot(one)}`,
    ]),
    ...(anchoring?.places ?? []).map((target): [string, string] => [
      target.kind === "ledger" ? "ledger" : "stamps",
      `${good(target.problem === undefined)} ${plain(describe(target))}`,
    ]),
    ...(problem === undefined ? [] : ([["anchoring", `${good(false)} ${plain(problem)}`]] as [string, string][])),
  ];
}

function whyNot({ healthy, code = "" }: WitnessSummary): string {
  if (healthy || code === "") return "";
  if (code === "VERIFY_CONSISTENCY")
    return `. It has seen another history of this log: was the log restored from an old copy, or forked? (${code})`;
  return `. Its last cosignature failed (${plain(code)})`;
}

function describe({
  name,
  submitted,
  included,
  final,
  lost,
  finalSize,
  finalTime,
  problem,
}: AnchorTargetSummary): string {
  const covered =
    finalTime === undefined ? "nothing final yet" : `anchored up to size ${count(finalSize)} as of ${finalTime}`;
  const states = [`${count(final)} final`, `${count(submitted + included)} pending`, `${count(lost)} lost`];
  return `${name}: ${covered} (${states.join(", ")})${problem === undefined ? "" : `. ${problem}`}`;
}
