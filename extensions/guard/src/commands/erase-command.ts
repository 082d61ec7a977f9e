/** `attestry guard erase`: erases a row's earlier values, as a court order requires. */

import { checkText, formatCount, type OptionsOf, required, sanitize } from "@attestry/cli/internal/commands";
import { AttestryError } from "@attestry/core";
import type { Command } from "commander";
import { eraseRow } from "../scanner/index.ts";
import { addGuardCommand, createVaultGetter, nameArgument, parseScanNumber, setGuardAction } from "./guard-options.ts";

const flags = {
  "--scan <number>": "only the values that this scan saw (default: all that are no longer current)",
  "--order <text>": required("the order's file number"),
  "--purpose <text>": required("why; it is in the chain of custody"),
  "--yes": "do it; without this it only says what would be erased",
};

const notes: readonly string[] = [
  "To erase current values, first change them in the database, and scan.",
  "The erasure is logged only for values in the stored files. A hold or a retention period on those prevents it.",
  "It leaves the row's key, the list of changed columns, proofs that were given out, and old backups.",
  '"guard add --restart" sets a guard\'s earlier data aside. If you ever used it, delete that data, and erase its ' +
    'records with "vault erase".',
  "If an erased row comes back, a fixed rule raises an alarm.",
];

export function configureErase(parent: Command): void {
  const eraseCommand = addGuardCommand(parent, "erase", {
    summary: "erase a row's earlier values, by order",
    description:
      "Erases what a row held before it was changed or removed, in the stored files and in the guard's state.",
    args: { ...nameArgument, "<table>": "the table", "<key>": "the row's key, as for attestry guard prove" },
    flags,
    role: "custodian",
    json: "one JSON object with versions and objects",
    examples: {
      "attestry guard erase county deeds 42 --order 'court order 12' --purpose sealed --yes": "permanently",
    },
    notes,
  });

  setGuardAction<OptionsOf<typeof flags>>(eraseCommand, async ({ guard, options, output }, table, key) => {
    const { order, purpose, yes: isConfirmed = false } = options;
    checkText("--order", order);
    checkText("--purpose", purpose);
    const scan = parseScanNumber(options.scan, "--scan");
    const request = { table, key, scan, order, purpose, isConfirmed };
    const result = await eraseRow(guard, createVaultGetter(options, "custodian"), request);
    const scans = result.versions.map(({ from, to }) => (from === to ? from : `${from} to ${to}`)).join(", ");
    const summary = `${formatCount(result.versions.length, "version")} of row ${key} (scans ${scans}), with ${formatCount(result.objects.length, "object")} in the stored files`;
    if (!isConfirmed) throw new AttestryError("USAGE", `This would permanently erase ${summary}. Add --yes to do it.`);
    output.printJson(result);
    output.line(sanitize(`Erased: ${summary}.`));
    output.note("Back up the guard's folder and the server now: an earlier backup of either still has the values.");
    return 0;
  });
}
