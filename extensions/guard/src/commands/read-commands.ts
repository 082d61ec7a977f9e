/** `attestry guard prove`, `changes` and `list`: the commands that read a guard's stored state. */

import {
  checkServedProof,
  checkText,
  dataFolder,
  type OptionsOf,
  quotePath,
  reachPinnedLog,
  repeated,
  required,
  sanitize,
  setAction,
  writeFileAtomic,
} from "@attestry/cli/internal/commands";
import { isAttestryError } from "@attestry/core";
import { createChangeGrouper } from "@attestry/core/internal/findings";
import { readRowProof } from "@attestry/core/row";
import type { Command } from "commander";
import {
  type Change,
  listGuards,
  proveRow,
  readLastScan,
  readLoggedScan,
  readNamedChanges,
  summarizeScans,
  toCommandOptions,
} from "../scanner/index.ts";
import { formatAlarm, formatChange, formatGroup, formatReplaceCommand, formatScanSummary } from "./format-scan.ts";
import {
  addGuardCommand,
  connectNotary,
  createVaultGetter,
  type GuardOptions,
  nameArgument,
  parseScanNumber,
  setGuardAction,
  withGuard,
} from "./guard-options.ts";

const proveFlags = {
  "--columns <names>": repeated("the columns to show beside the key, with commas (default: all)"),
  "--scan <number>": "as of this scan (default: the newest)",
  "--purpose <text>": {
    help: "for values in the stored files: why they are read, for the custody record",
    defaultValue: "proof of a row",
  },
  "--out <file>": required("the JSON file to write"),
};

export function configureProve(parent: Command): void {
  const proveCommand = addGuardCommand(parent, "prove", {
    summary: "write the proof of a row",
    description: "Writes chosen columns of one row, with the proof that a scan saw them. attestry verify checks it.",
    args: {
      ...nameArgument,
      "<table>": "the table",
      "<key>": "the row's key; for several columns, their values with commas, or as a JSON array",
    },
    flags: proveFlags,
    role: "reader",
    tokenUse: "for values in the stored files: ",
    json: "one JSON object with the row and the file",
    examples: {
      "attestry guard prove county deeds 42 --columns owner --out row.json": "the owner, without the price",
    },
    notes: [
      "For a row without a key, give the name that the scan printed.",
      "A renamed table keeps its original name, in proofs as in vouchers and --ignore.",
    ],
  });

  setGuardAction<OptionsOf<typeof proveFlags>>(proveCommand, async ({ guard, options, output }, table, key) => {
    const { columns, out, purpose } = options;
    checkText("--purpose", purpose);
    const request = {
      table,
      key,
      columns,
      scan: parseScanNumber(options.scan, "--scan"),
    };
    const log = await reachPinnedLog(options);
    const { row, text } = await proveRow(guard, log.notary, {
      ...request,
      purpose,
      vault: createVaultGetter(options, "reader"),
    });
    const { proof, digest } = readRowProof(text);
    await checkServedProof(proof, { digest }, log, `scan ${row.scan}`);
    writeFileAtomic(out, Buffer.from(text));
    output.printJson({ file: out, ...row });
    const columnNames = Object.keys(row.values).join(", ");
    output.line(
      sanitize(
        `${out} shows ${columnNames} as of scan ${row.scan}. Check it: attestry verify ${quotePath(out)} --genuine`,
      ),
    );
    return 0;
  });
}

const changesFlags = {
  "--from <number>": "the first scan (default: the last one)",
  "--to <number>": "the last scan (default: the newest)",
  "--alarms": "only alarms",
  "--groups": "group similar changes in one line, and list unusual ones first",
};

export function configureLists(parent: Command): void {
  const changesCommand = addGuardCommand(parent, "changes", {
    summary: "list the rows that scans found changed",
    description: "Lists each row that was added, changed or removed. The list is checked against the log.",
    flags: changesFlags,
    json: "one JSON object for each change, group or alarm, each on its own line",
    examples: {
      "attestry guard changes county --groups": "what stands out in the last scan",
      "attestry guard changes county --from 1 --alarms": "every alarm so far",
    },
  });

  setGuardAction<OptionsOf<typeof changesFlags>>(changesCommand, async ({ guard: { state }, options, output }) => {
    const notary = await connectNotary(options);
    const lastScanNumber = (await readLoggedScan(state, notary, parseScanNumber(options.to, "--to"))).number;
    for (let number = parseScanNumber(options.from, "--from") ?? lastScanNumber; number <= lastScanNumber; number++) {
      const scan = await readLoggedScan(state, notary, number);
      const result = summarizeScans(state, number, number);
      output.line(formatScanSummary(result));
      for (const alarm of result.alarms.filter(({ key }) => key === null)) {
        output.printJson(alarm);
        output.line(formatAlarm(alarm));
      }
      const isWanted = ({ reasons }: Pick<Change, "reasons">): boolean => !options.alarms || reasons.length > 0;
      const grouper = createChangeGrouper<Change>();
      for (const change of readNamedChanges(state, scan)) {
        if (options.groups) grouper.add(change);
        else if (isWanted(change)) {
          output.printJson(change);
          output.line(formatChange(change));
        }
      }
      for (const group of grouper.getRankedGroups().filter(isWanted)) {
        output.printJson(group);
        for (const line of formatGroup(group)) output.line(line);
      }
    }
    return 0;
  });

  const listCommand = addGuardCommand(parent, "list", {
    summary: "show this machine's guards",
    description:
      "Shows each guard of the data folder, with its source and its last scan. It does not contact the server.",
    args: {},
    json: "one JSON object for each guard",
    examples: { "attestry guard list": "all of them" },
  });

  setAction<GuardOptions>(listCommand, async ({ output }, options) => {
    const names = listGuards(dataFolder(options.data));
    if (names.length === 0) output.note("There is no guard here. Add one: attestry guard add");
    for (const name of names)
      await withGuard(options, name, async ({ state }) => {
        const { source, tables, ignore, publication } = state.settings();
        const number = readLastScan(state)?.number;
        const lastScan = number === undefined ? undefined : summarizeScans(state, number, number);
        output.printJson({ guard: name, source, tables, ignore, publication, last: lastScan });
        output.line(lastScan === undefined ? `${name}: no scan yet.` : formatScanSummary(lastScan));
        const { names, options: guardOptions } = toCommandOptions(state);
        output.line(sanitize(`  ${source}: ${names.join(", ")}`));
        output.line("  To change its settings, edit this:");
        output.line(formatReplaceCommand(name, guardOptions));
      }).catch((error: unknown) => {
        // The state is locked against readers only during a first scan.
        if (!isAttestryError(error) || error.code !== "CONFLICT_LOCKED") throw error;
        output.printJson({ guard: name });
        output.line(`${name}: its first scan is under way.`);
      });
    return 0;
  });
}
