/** `attestry audit`: derives everything that a notary stores from its entries again, and reports each difference. */
import { existsSync } from "node:fs";
import { AttestryError, encodeHex, isAttestryError } from "@attestry/core";
import { formatIsoTime } from "@attestry/core/internal/report";
import type { AuditFinding, DataAuditSummary } from "@attestry/server";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import { addOptions, type OptionsOf } from "../option-table.ts";
import { readFolderPassphrase } from "../serve/serving-options.ts";
import { readFolderWitnessKeys } from "../serve/witness-files.ts";
import { databaseUrl, dataFolder } from "../settings/cli-settings.ts";
import { type Output, sanitize, writeStdout } from "../terminal/output.ts";
import { createProgress, formatCount, formatNumber } from "../terminal/progress.ts";

const flags = {
  "--data <dir>": "the data folder of a server or a witness (default: $ATTESTRY_DATA or ~/.attestry)",
  "--database <url>": "the database with the log (or set ATTESTRY_DATABASE)",
  "--witness <vkey...>": "check the cosignatures of these witness keys (default: the witnesses in the data folder)",
  "--passphrase-file <file>": "the passphrase of the stored files' keyring (or set ATTESTRY_PASSPHRASE)",
  "--json": "print one JSON object with ok, findings, gaps, treeSize, vault, registers and limits",
};

type Options = OptionsOf<typeof flags>;

const notes: readonly string[] = [
  'A line that begins with "!" names an entry that its signer was not allowed to make. That needs no repair, but ' +
    "consider revoking the signer's key.",
  "You can audit a folder on a full disk, or a read-only snapshot that includes the -wal files. Do not start the " +
    "server during such an audit: that can cause false findings. If the files are not upgraded yet, the " +
    "temporary folder needs room for a copy.",
  "A removed checkpoint is noticed only once a later anchor, cosignature, administrative action or shutdown has " +
    "recorded it.",
  "It does not check the unused pages of a SQLite file over 32 MiB. SQLite's integrity_check does.",
  "With the built-in database, an audit or a backup slows imports into registers.",
  "The server's own daily audit resumes after an interruption of up to a week.",
  "A clean result clears only an alarm that an earlier run of this command raised. No audit clears an alarm about a " +
    "record that differs from its ledger.",
];

export function configure(command: Command): void {
  command.description(
    "Checks a server's stored data. It recomputes every leaf hash, tile, root, checkpoint and index row from the entries, " +
      "then every custody event, row and segment of the stored files. It replays registers by their rules, compares issuers, " +
      "tokens and record classes with the administrative actions in the log, and detects missing anchors and cosignatures. " +
      "Each inconsistency is reported with the expected value. No data is changed, and the server may be running. In a witness's folder it checks the cosigned checkpoints.",
  );
  addOptions(command, flags);
  addExamplesHelp(command, {
    "attestry audit --data /var/lib/attestry": "checks everything that is stored there",
    "attestry audit --data /var/lib/attestry --json": "the same for a script",
  });
  addExitCodesHelp(command, "0 no inconsistencies · 1 at least one · 3 some stored data could not be checked");
  addNotesHelp(command, notes);
  setAction<Options>(command, (context, options) =>
    audit(context, options, command.getOptionValueSource("passphraseFile") === "config"),
  );
}

/** Each part, and what is counted in it. */
const partLabels = {
  log: ["the log", "entries"],
  map: ["the map of current state", ""],
  renewals: ["renewals", ""],
  files: ["the databases' files", ""],
  settings: ["issuers, tokens and anchors", ""],
  vault: ["the stored files", "records"],
  registers: ["the registers", "records"],
} as const;

/** A copy of the folder on another machine still names the server's passphrase file. An audit can go on without it. */
async function readPassphrase(options: Options, isFromSettings: boolean, output: Output): Promise<string | undefined> {
  try {
    return await readFolderPassphrase(options);
  } catch (error) {
    const isUnreadable =
      isAttestryError(error) && error.code === "USAGE_FILE" && error.data["path"] === options.passphraseFile;
    if (!isFromSettings || !isUnreadable) throw error;
    output.note(sanitize(`${error.message} The audit goes on without the passphrase.`));
    return undefined;
  }
}

async function audit(
  { output }: CommandContext,
  options: Options,
  isPassphraseFromSettings: boolean,
): Promise<ExitCode> {
  const data = dataFolder(options.data);
  // With the slash, a file of that name does not count.
  if (!existsSync(`${data}/`)) {
    const message = `There is no folder ${data}, or it cannot be read. Name a server's data folder with --data. Even with a database, an audit needs the keys in that folder.`;
    throw new AttestryError("USAGE_FILE", message, { data: { path: data } });
  }
  let progress = createProgress("Auditing", false);
  let completedCount = 0;
  function advanceTo(count: number): void {
    progress.addFiles(count - completedCount);
    completedCount = count;
  }
  const { auditData, saveAuditResult } = await import("@attestry/server");
  const database = databaseUrl(options.database);
  const findings = auditData({
    data,
    passphrase: await readPassphrase(options, isPassphraseFromSettings, output),
    ...(database === undefined ? {} : { database }),
    witnessKeys: options.witness ?? (await readFolderWitnessKeys(data)),
    onProgress(entries, total) {
      progress.setTotal(total, 0);
      advanceTo(entries);
    },
    onObjects: advanceTo,
    onRecords: advanceTo,
    onPart(part) {
      const [name, unit] = partLabels[part];
      progress.finish();
      [progress, completedCount] = [createProgress(`Auditing ${name}`, !output.json, unit), 0];
    },
  });
  // Errors that prevent the audit are thrown here, before anything is printed.
  const firstResult = await findings.next().catch((error: unknown) => {
    throw database === undefined ? explainMissingLog(error, data) : error;
  });
  const reporter = output.json ? createJsonReporter() : createTextReporter(output, data, () => progress.clear());
  for (let result = firstResult; ; result = await findings.next()) {
    if (result.done) {
      progress.finish();
      const verdict = verdictOf(result.value);
      reporter.end(result.value, verdict);
      // An incomplete audit neither raises an alarm nor clears one.
      if (verdict !== "incomplete") saveAuditResult(data, verdict === "failed");
      return exitCodeByVerdict[verdict];
    }
    reporter.add(result.value);
  }
}

const exitCodeByVerdict = { passed: 0, failed: 1, incomplete: 3 } as const;
type AuditVerdict = keyof typeof exitCodeByVerdict;

function verdictOf({ findings, gaps }: DataAuditSummary): AuditVerdict {
  if (findings > 0) return "failed";
  return gaps.length > 0 ? "incomplete" : "passed";
}

/** Turns NOT_FOUND into a usage error: a folder without a log is a wrong argument, not an inconsistency. */
function explainMissingLog(error: unknown, data: string): unknown {
  if (!isAttestryError(error) || error.code !== "NOT_FOUND") return error;
  const message = `${data} has no log, or it cannot be read. Name the server's folder with --data and, where it has one, its database with --database.`;
  return new AttestryError("USAGE_FILE", message, { data: { path: data }, cause: error });
}

interface AuditReporter {
  add(finding: AuditFinding): void;
  end(summary: DataAuditSummary, verdict: AuditVerdict): void;
}

/** Streams one JSON object, finding by finding: a badly damaged log has more findings than fit in memory. */
function createJsonReporter(): AuditReporter {
  let separator = "";
  writeStdout('{"findings":[');
  return {
    add(finding) {
      writeStdout(separator + JSON.stringify(finding));
      separator = ",";
    },
    end({ head, vault, registers, witness, limits, unknown, unentitled, notChecked, gaps }, verdict) {
      const { size = 0, rootHash, time } = head ?? {};
      const headFields = {
        ...(rootHash && { rootHash: encodeHex(rootHash) }),
        ...(time && { checkpointTime: formatIsoTime(time) }),
      };
      writeStdout(
        `],${JSON.stringify({ ok: verdict === "passed", gaps, treeSize: size, ...headFields, ...(vault && { vault: vaultTotalsOf(vault) }), registers, witness, unknown, unentitled, limits, notChecked }).slice(1)}\n`,
      );
    },
  };
}

const vaultTotalsOf = ({ objects, events, bytes }: NonNullable<DataAuditSummary["vault"]>) => ({
  objects,
  events,
  bytes,
});

function createTextReporter(output: Output, data: string, clearProgress: () => void): AuditReporter {
  return {
    add({ message, expected, found, code }) {
      clearProgress();
      output.line(`${output.style("red", "✗")} ${sanitize(message)}`);
      if (expected !== undefined) output.line(`    expected  ${sanitize(expected)}`);
      if (found !== undefined) output.line(`    found     ${sanitize(found)}`);
      if (code === "record-changed")
        output.line("    The values are not shown here. An auditor sees both at /admin/audit, after an audit there.");
    },
    end({ head, vault, registers, witness, limits, unknown, unentitled, findings, gaps }, verdict) {
      const registersText =
        registers &&
        `; ${formatCount(registers.records, "record")} of registers, ${formatNumber(registers.steps)} changes and rule files${registers.erased > 0 ? `, ${formatCount(registers.erased, "value")} erased on lawful orders` : ""}`;
      const vaultText =
        vault && `; ${formatCount(vault.objects, "stored object")}, ${formatCount(vault.events, "custody event")}`;
      const logText = `${formatCount(head?.size ?? 0, "entry", "entries")}, every tile, root, checkpoint and index row`;
      const witnessText = witness && `the checkpoints that the witness in ${sanitize(data)} cosigned last`;
      const scope = witnessText ?? `${logText}${vaultText ?? ""}${registersText ?? ""} of ${sanitize(data)}`;
      const failureText = formatCount(findings, "inconsistency", "inconsistencies");
      const successText =
        unknown.length === 0 ? "✓ No inconsistencies" : "✓ No inconsistencies in what could be compared";
      const headlines = {
        passed: `${output.style(["green", "bold"], successText)}: ${scope}.`,
        failed: `${output.style(["red", "bold"], `✗ ${failureText}`)}, named above: ${scope}.`,
        incomplete: `${output.style(["yellow", "bold"], "? The audit is incomplete")}: some data in ${sanitize(data)} could not be checked.`,
      };
      output.line(headlines[verdict]);
      for (const gap of gaps) output.line(`${output.style("yellow", "?")} ${sanitize(gap)}`);
      if (verdict === "failed" && witness === undefined)
        output.line("  Save the audit's report at /admin/audit first. Then stop the server, and run attestry repair.");
      for (const { origin, treeSize } of witness?.logs ?? []) output.line(`  ${sanitize(origin)}: size ${treeSize}`);
      for (const entry of unentitled) output.line(`${output.style("yellow", "!")} ${sanitize(entry)}`);
      for (const limit of limits.filter((text) => !gaps.includes(text))) {
        const mark = vault?.misreadings?.includes(limit) ? output.style("yellow", "!") : " ";
        output.line(`${mark} Not checked: ${sanitize(limit)}`);
      }
    },
  };
}
