/** `attestry guard suggest`: proposes rules and columns to ignore, and accepts them. */
import { formatCount, type OptionsOf, quotePath, repeated, sanitize } from "@attestry/cli/internal/commands";
import type { Command } from "commander";
import { acceptProposals, minObservedDays, type Proposal, readLoggedScan, suggest } from "../scanner/index.ts";
import { printFileOffer } from "./format-scan.ts";
import {
  addGuardCommand,
  connectNotary,
  deciderOf,
  loadIssuer,
  parseScanNumber,
  setGuardAction,
} from "./guard-options.ts";
import { scanOnce } from "./scan-commands.ts";

const flags = {
  "--from <number>": "the first scan whose changes count as ordinary work (default: all)",
  "--accept <proposal>": repeated(
    "a proposal's name; rules for every rule that needs no ignored column; or all. May be repeated",
  ),
  "--by <person>": "with --accept: who accepts (default: your user name on this machine)",
};

const tooShortWarning =
  `! The guard has seen too little: less than ${minObservedDays} days. ` +
  "Ordinary work that it has not seen yet may break these rules, and raise false alarms.";

export function configureSuggest(parent: Command): void {
  const command = addGuardCommand(parent, "suggest", {
    summary: "propose rules, and columns to ignore, from what the scans saw",
    description:
      "Proposes rules that fit the scans, and columns whose changes are noise. With --accept it adds them and " +
      "scans at once. That scan logs who accepted what, as an alarm for a registrar to confirm.",
    flags,
    role: "signer",
    json: "one JSON object with proposals, or one with accepted and then the scan's",
    examples: {
      "attestry guard suggest county": "after a week of ordinary work",
      "attestry guard suggest county --accept deeds:append-only --accept deeds.updated_at": "accepts two",
    },
  });

  setGuardAction<OptionsOf<typeof flags>>(command, async ({ guard, name, options, output }) => {
    const firstScan = parseScanNumber(options.from, "--from");
    await readLoggedScan(guard.state, await connectNotary(options));
    const suggestion = suggest(guard.state, firstScan);
    if (suggestion.isTooShort) output.line(tooShortWarning);
    for (const { table, rows } of suggestion.removals)
      output.line(sanitize(`! ${table} lost ${formatCount(rows, "row")}, so no rule against deletion is proposed.`));
    if (options.accept === undefined) {
      const { proposals, since, until } = suggestion;
      output.printJson({ guard: name, ...suggestion });
      output.line(
        `From ${formatCount(suggestion.to - suggestion.from + 2, "scan")}, ${since.slice(0, 16)}Z to ${until.slice(0, 16)}Z:`,
      );
      for (const line of formatProposalLines(proposals)) output.line(sanitize(line));
      const acceptHint = `Accept with: attestry guard suggest ${name} --accept ${quotePath(proposals[0]?.name ?? "")} (or rules, or all)`;
      output.line(proposals.length === 0 ? "There is nothing to propose." : sanitize(acceptHint));
      printFileOffer(guard, suggestion.notices, output);
      return 0;
    }
    const acceptedBy = deciderOf(options);
    const issuer = await loadIssuer(options, output);
    const accepted = await acceptProposals(guard.state, {
      names: options.accept,
      by: acceptedBy,
      from: firstScan,
    });
    output.printJson({ guard: name, accepted, by: acceptedBy });
    output.line(
      `Accepted ${formatCount(accepted.length, "proposal")}. Scanning now, to log that as an alarm for a registrar to confirm:`,
    );
    const exitCode = await scanOnce(guard, issuer, output, {
      ownReasons: ["settings-changed", "rule-accepted", "ignore-accepted"],
    });
    if (exitCode === 0) output.line("These alarms only record your acceptance, so the exit code is 0.");
    printFileOffer(guard, suggestion.notices, output);
    return exitCode;
  });
}

/** The columns that may be fixed in one table share their explanation. */
function formatProposalLines(proposals: readonly Proposal[]): string[] {
  const groups = Map.groupBy(proposals, ({ name, kind, table }) => (kind === "fixed" ? `fixed ${table}` : name));
  return [...groups.values()].flatMap((group) => [
    ...group.map(({ name, kind }) => `${kind === "ignore" ? "ignore" : "rule  "} ${name}`),
    ...explainProposal(group[0] as Proposal).map((line) => `         ${line}`),
    ...(group[0]?.hasLittleEvidence ? ["         ! The scans have seen too little work on this table to tell."] : []),
  ]);
}

function explainProposal({ kind, table, column, rows, added, changed, touched, needs }: Proposal): string[] {
  if (kind === "ignore")
    return [
      `It changed in ${formatCount(touched, "row")}, of ${formatCount(changed, "changed row")}.`,
      `! The guard would stop noticing any change of ${column} in ${table}, also a forged one, and could not prove it.`,
    ];
  if (kind === "fixed")
    return [
      `Unchanged, while other columns changed in ${formatCount(changed, "row")}. A new value would be an alarm.`,
      "! This rule alone allows removing a row, and adding it again under another key.",
    ];
  if (kind === "no-delete") return ["No row was removed. Removing one would be an alarm; updates stay allowed."];
  if (kind === "fixed-files")
    return [
      "Replacing or deleting a row's file would be an alarm. A row may get its first file later.",
      "! The scans cannot tell whether ordinary work replaces files.",
    ];
  const exceptions = needs.length === 0 ? "" : ` but in ${needs.join(" and ")}, which must be ignored too`;
  return [
    `Of ${formatCount(rows, "row")}, ${added.toLocaleString("en-US")} are new; none was removed, or changed${exceptions}.`,
    "Changing or removing a row would be an alarm. A new row, also a forged one, would only be listed.",
  ];
}
