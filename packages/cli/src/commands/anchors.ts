/** `attestry anchors`: where and when the notary's log was anchored and time-stamped. */
import { type AnchorSummary, createNotaryClient } from "@attestry/core/client";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { addOptions, type OptionsOf, serverFlag } from "../option-table.ts";
import { parseWholeNumber, serverUrl } from "../settings/cli-settings.ts";
import { sanitize } from "../terminal/output.ts";
import { formatNumber } from "../terminal/progress.ts";

const flags = {
  ...serverFlag,
  "--data <dir>": "use this data folder's server, unless --server is given",
  "--limit <n>": { help: "show at most this many", defaultValue: "20" },
  "--json": "print one JSON object",
};

type Options = OptionsOf<typeof flags>;

export function configure(command: Command): void {
  command.description(
    "Lists the log's checkpoints that were anchored on ledgers and stamped by time stamp authorities, newest first. " +
      "Each covers every entry before it. `attestry proof refresh` adds them to a proof file.",
  );
  addOptions(command, flags);
  addExamplesHelp(command, { "attestry anchors": "the newest anchors, with the state of each" });
  setAction<Options>(command, listAnchors);
}

async function listAnchors({ output }: CommandContext, options: Options): Promise<ExitCode> {
  const notary = createNotaryClient({ url: serverUrl(options.server), checkVersion: true });
  const anchorList = await notary.anchors(parseWholeNumber(options.limit, "--limit", 1, 500));
  output.printJson({ anchors: anchorList });
  for (const anchor of anchorList) output.line(sanitize(describeAnchor(anchor)));
  if (anchorList.length === 0) output.line("The log has not been anchored yet.");
  return 0;
}

function describeAnchor({ place: ledger, kind, about, size, state, block, time, problem }: AnchorSummary): string {
  const hasBlock = kind === "ledger" && block !== undefined && block > 0; // a ledger without blocks gives 0
  const location = hasBlock ? `${ledger}, block ${block}` : ledger;
  const summary = `${state.padEnd(9)} the first ${formatNumber(size)} ${size === 1 ? "entry" : "entries"}: ${location}`;
  // On Corda the time is the end of a window, which may still be in the future.
  const timeText = "bridge" in (about ?? {}) ? `no later than ${time}` : time;
  return [summary, ...(time === undefined ? [] : [timeText]), ...(problem === undefined ? [] : [problem])].join(", ");
}
