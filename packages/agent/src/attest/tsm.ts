/** Evidence of TDX and SEV-SNP machines through Linux's configfs-tsm (kernel 6.7 or later; Documentation/ABI/testing/configfs-tsm-report). */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { amdCollateral } from "./collateral/amd.ts";
import { intelCollateral } from "./collateral/intel.ts";
import { type Read, type Reading, unavailable } from "./reading.ts";

export const tsmFolder = "/sys/kernel/config/tsm/report";

const providers = { tdx: "tdx_guest", "sev-snp": "sev_guest" } as const;
export type TsmKind = keyof typeof providers;

/** Attempts to get a report when another process uses the entry at the same time. */
const tries = 5;

export function readTsm(kind: TsmKind, folder: string): Read {
  return async (data) => {
    const entry = join(folder, "attestry");
    await openEntry(entry, folder);
    const provider = (await readFile(join(entry, "provider"), "utf8")).trim();
    if (provider !== providers[kind])
      throw unavailable(`This machine is not a ${kind} machine: its provider is ${provider}, not ${providers[kind]}.`);
    for (let left = tries; left > 0; left--) {
      const before = await generation(entry);
      await writeFile(join(entry, "inblob"), data);
      const report = await readBlob(entry, "outblob");
      const table =
        kind === "sev-snp" ? await readBlob(entry, "auxblob").catch(() => new Uint8Array()) : new Uint8Array();
      if ((await generation(entry)) !== before + 1) continue;
      if (report.length === 0) throw unavailable(`The provider ${provider} returned an empty report.`);
      return readingOf(kind, report, table);
    }
    throw unavailable("Another process keeps changing the report's entry in configfs.");
  };
}

function readingOf(kind: TsmKind, report: Uint8Array, table: Uint8Array): Reading {
  return kind === "tdx"
    ? { kind, parts: [["quote", report]], collateral: (context) => intelCollateral(report, context) }
    : { kind, parts: [["report", report]], collateral: (context) => amdCollateral(report, table, context) };
}

/** Creates the configfs entry, unless an earlier run left it. */
async function openEntry(entry: string, folder: string): Promise<void> {
  try {
    await mkdir(entry);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "EEXIST") return;
    const why: Readonly<Record<string, string>> = {
      ENOENT: `${folder} is missing. It needs Linux 6.7 or later with configfs mounted, in a confidential machine.`,
      ENXIO:
        "the kernel has no provider of reports: this is not a confidential machine, or its guest driver is not loaded.",
      EACCES: `${folder} may be used by root only.`,
      EPERM: `${folder} may be used by root only.`,
    };
    throw unavailable(
      `There is no hardware evidence: ${why[code ?? ""] ?? `${folder} cannot be used (${code}).`}`,
      error,
    );
  }
}

async function generation(entry: string): Promise<number> {
  return Number((await readFile(join(entry, "generation"), "utf8")).trim());
}

async function readBlob(entry: string, name: string): Promise<Uint8Array> {
  return new Uint8Array(await readFile(join(entry, name)));
}
