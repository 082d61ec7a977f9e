/** Reads the unit that is installed, so that the next one keeps its options: ours, or a copy from deploy/systemd. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { AttestryError } from "@attestry/core";
import type { InstalledService } from "./service-manager.ts";
import type { SystemdLayout } from "./systemd-layout.ts";
import { unitMarker } from "./systemd-unit.ts";

/** The first words of an installed copy of a unit in deploy/systemd. */
const copiedUnitMarkers = ["# Copied from Attestry's deploy/systemd.", "# Set up as in docs/deploy.md."];

export interface InstalledUnit extends InstalledService {
  readonly environmentFile: string | undefined;
  /** The installed backup timer, if `extraArgs` let the notary make its backups instead. */
  readonly replacedTimer: string | undefined;
}

/** Undefined if there is no unit. @throws USAGE for one that cannot be taken over */
export function readInstalledUnit({ unitPath, unitsFolder, tlsFolder }: SystemdLayout): InstalledUnit | undefined {
  if (!existsSync(unitPath)) return undefined;
  const text = readFileSync(unitPath, "utf8");
  const isCopied = copiedUnitMarkers.some((marker) => text.startsWith(marker));
  const settingOf = (key: string): string | undefined => new RegExp(`^${key}=(.*)$`, "m").exec(text)?.[1];
  const environmentFile = settingOf("EnvironmentFile");
  const variablesPath = environmentFile?.replace(/^-/, "") ?? "";
  const variables = existsSync(variablesPath) ? parseEnv(readFileSync(variablesPath, "utf8")) : {};
  const words = splitWords(settingOf("ExecStart") ?? "").flatMap((word) =>
    /^\$\w+$/.test(word) ? splitWords(variables[word.slice(1)] ?? "") : [word.replace(/([%$])\1/g, "$1")],
  );
  const start = words.findIndex((word) => word === "up" || word === "witness");
  const args = words.slice(start + 1);
  const dataDir = args.includes("--data") ? args[args.indexOf("--data") + 1] : undefined;
  if (!(isCopied || text.startsWith(unitMarker)) || start < 0 || dataDir === undefined || args.includes("\\")) {
    const message = `${unitPath} was written by hand. Move its options into settings.yaml, and remove it; or choose another --name.`;
    throw new AttestryError("USAGE", message);
  }
  const timer = "attestry-backup.timer";
  const hasTimer = isCopied && words[start] === "up" && existsSync(join(unitsFolder, "timers.target.wants", timer));
  const backupArgs = hasTimer ? toBackupArgs(splitWords(variables["BACKUP_OPTIONS"] ?? "")) : undefined;
  const isAddedByInstall = (flag: string, value: string): boolean =>
    flag === "--data" || flag === "--passphrase-file" || value.startsWith(`${tlsFolder}/`);
  return {
    dataDir,
    isCopied,
    extraArgs: [...removeOptions(args, isAddedByInstall), ...(backupArgs ?? [])],
    passphraseFile: /^passphrase:(.+)/.exec(settingOf("LoadCredential") ?? "")?.[1]?.replaceAll("%%", "%"),
    environmentFile,
    replacedTimer: backupArgs && timer,
  };
}

/** Removes options that have one value. */
export function removeOptions(args: readonly string[], isRemoved: (flag: string, value: string) => boolean): string[] {
  const startsRemoved = (index: number): boolean => isRemoved(args[index] ?? "", args[index + 1] ?? "");
  return args.filter((_, index) => !startsRemoved(index) && !startsRemoved(index - 1));
}

/** systemd.syntax(7), "Quoting". */
function splitWords(line: string): string[] {
  const words = line.match(/"(?:\\.|[^"\\])*"|'[^']*'|\S+/g) ?? [];
  return words.map((word) => (/^["']/.test(word) ? word.slice(1, -1).replace(/\\(.)/g, "$1") : word));
}

/** The options of `attestry up` for those of `attestry backup`. Undefined unless all have one. */
function toBackupArgs(args: readonly string[]): string[] | undefined {
  const isKnown = (flag: string): boolean => ["--to", "--keep", "--keys", "--scratch"].includes(flag);
  if (!args.includes("--to") || removeOptions(args, isKnown).length > 0) return undefined;
  return args.map((word) => (isKnown(word) ? word.replace("--", "--backup-") : word));
}
