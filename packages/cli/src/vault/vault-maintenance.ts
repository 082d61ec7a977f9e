/** Maintains a notary's vault: record classes, the rotation of its keys, and abandoned uploads. */

import { type RecordClass, recordClassName } from "@attestry/core/client";
import { poll } from "@attestry/core/internal/every";
import { formatDuration, secondsPerDay } from "@attestry/core/internal/units";
import type { ExitCode } from "../command.ts";
import { checkFormat, parseWholeNumber } from "../settings/cli-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { createProgress, formatNumber } from "../terminal/progress.ts";
import { connectVault, type VaultOptions } from "./vault-options.ts";

export async function changeClass(options: VaultOptions, name: string, output: Output): Promise<ExitCode> {
  const { keep } = options;
  checkFormat("<name>", name, recordClassName);
  const retention =
    keep === "forever" ? keep : parseWholeNumber(keep, "--keep", 0, 1_000_000, "forever") * secondsPerDay;
  const vault = connectVault(options, "a token with the role administrator");
  return printClasses(await vault.setRecordClass({ name, retention }), output);
}

export async function listClasses(options: VaultOptions, output: Output): Promise<ExitCode> {
  return printClasses(await connectVault(options, "a token with the role creator").recordClasses(), output);
}

function printClasses(classes: readonly RecordClass[], output: Output): ExitCode {
  output.printJson({ recordClasses: classes });
  for (const { name, retention } of classes)
    output.line(`${sanitize(name).padEnd(20)} ${describeRetention(retention)}`);
  return 0;
}

function describeRetention(retention: number | "forever"): string {
  if (retention === "forever") return "keeps forever";
  if (retention === 0) return "no minimum retention";
  const days = retention / secondsPerDay;
  return `keeps for ${days >= 1 ? `${formatNumber(Math.round(days))} days` : formatDuration(retention)}`;
}

export async function rotateKeys(options: VaultOptions, output: Output): Promise<ExitCode> {
  const vault = connectVault(options, "a token with the role administrator");
  const progress = createProgress("Wrapping", !output.json, "keys");
  let keyStatus = await vault.rotate(options.forget ? { forget: true } : {});
  let reportedCount = 0;
  function hasEnded({ rotation }: typeof keyStatus): boolean {
    if (rotation.state !== "running") return true;
    progress.setTotal(rotation.total, 0);
    progress.addFiles(rotation.done - reportedCount);
    reportedCount = rotation.done;
    return false;
  }
  if (!hasEnded(keyStatus)) keyStatus = await poll(() => vault.keys(), hasEnded, 250);
  progress.finish();
  output.printJson(keyStatus);
  const { key, pending, rotation } = keyStatus;
  if (rotation.state === "done" && pending === 0) {
    output.line(
      `${output.style("green", "✓")} ${sanitize(key)} is the current key; ${formatNumber(rotation.done)} data keys re-wrapped.`,
    );
    return 0;
  }
  const reason = rotation.problem === undefined ? "" : ` (${sanitize(rotation.problem)}; see the server's log)`;
  output.note(
    `attestry: ${formatNumber(pending)} data keys are not re-wrapped yet${reason}. Run the same command again.`,
  );
  return 3;
}

export async function sweepVault(options: VaultOptions, output: Output): Promise<ExitCode> {
  const result = await connectVault(options, "a token with the role administrator").sweep();
  output.printJson(result);
  output.line(
    `Removed ${formatNumber(result.uploads)} abandoned uploads and ${formatNumber(result.orphans)} unused segments.`,
  );
  return 0;
}
