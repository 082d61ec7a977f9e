/** `attestry doctor`: examines how a notary is operated, or a recorder's hardware evidence, and reports what to fix. */
import { arch, platform, release } from "node:os";
import { diagnoseAttester } from "@attestry/agent";
import type { Command } from "commander";
import { addFolderOptions, formatOptions } from "../backup/printed-commands.ts";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import { addOptions, type OptionsOf, serverFlag } from "../option-table.ts";
import { type AttestOptions, addAttestOptions, parseAttesterKind } from "../recording/attest-options.ts";
import { databaseUrl, dataFolder, serverUrl } from "../settings/cli-settings.ts";
import { openWindowsKey } from "../settings/vbs-key.ts";
import { sanitize } from "../terminal/output.ts";

const flags = {
  "--data <dir>": "the server's data folder (default: $ATTESTRY_DATA; without --server, ~/.attestry)",
  "--database <url>": "the server's database, if it has one (or set ATTESTRY_DATABASE)",
  ...serverFlag,
  "--strict": "count warnings as failures",
  "--json": "print one JSON object with ok and checks",
};

interface Options extends OptionsOf<typeof flags>, AttestOptions {
  /** From the settings of the data folder: the notary is examined through its proxy. */
  readonly publicUrl?: string;
}

const resultSymbols = {
  pass: ["green", "✓"],
  warn: ["yellow", "!"],
  fail: ["red", "✗"],
  unknown: ["dim", "?"],
} as const;

export function configure(command: Command): void {
  addAttestOptions(command, "test this kind of hardware attestation, instead of a server").description(
    "Examines a server: its keys, settings, disk, backup, last audit, certificates, proxy, witnesses, anchors, staff and trust file. " +
      "Reports what to fix. It changes no data, and needs no passphrase.\n\n" +
      "With --attest it examines this machine's hardware instead: it tries each step of getting and checking an attestation, " +
      "and prints the entry for a trust file.",
  );
  addOptions(command, flags);
  addExamplesHelp(command, {
    "attestry doctor --data /var/lib/attestry": "on the server's machine, as its user",
    "attestry doctor --server https://notary.example.gov": "from outside, through its proxy",
    "attestry doctor --attest sev-snp --json": "on a camera or other device: a hardware report, without secrets",
  });
  addExitCodesHelp(command, "0 no check failed · 1 at least one failed, timed out or ended with an error");
  addNotesHelp(command, ["Checking a server through its proxy leaves one refused request in the security log."]);
  setAction<Options>(command, runDoctor);
}

interface DoctorReport {
  readonly checks: readonly {
    readonly check: string;
    readonly result: keyof typeof resultSymbols;
    readonly code?: string | undefined;
    readonly message: string;
    readonly cure?: string | undefined;
  }[];
  /** With `--attest`: the entry to add to a trust file's `evidence` list, so that it accepts this machine. */
  readonly entry?: object | undefined;
  /** With `--attest`: the machine's operating system, architecture and Node version. */
  readonly system?: string;
}

async function runChecks(options: Options): Promise<DoctorReport> {
  const kind = parseAttesterKind(options);
  if (kind !== "none") {
    const { attestFrom: from, collateral } = options;
    const { steps, entry } = await diagnoseAttester(kind, {
      from,
      collateral,
      vbsKey: () => openWindowsKey(undefined),
    });
    return { checks: steps, entry, system: `${platform()} ${release()} ${arch()}, Node ${process.versions.node}` };
  }
  const isRemote = options.server !== undefined && !options.data && !process.env["ATTESTRY_DATA"];
  const { diagnose } = await import("@attestry/server/doctor");
  const checks = await diagnose({
    data: isRemote ? undefined : dataFolder(options.data),
    database: databaseUrl(options.database),
    url: serverUrl(options.publicUrl ?? options.server),
  });
  return { checks };
}

async function runDoctor({ output }: CommandContext, options: Options): Promise<ExitCode> {
  const { checks, entry, system } = await runChecks(options);
  if (system !== undefined) output.line(`${options.attest} on ${system}\n`);
  const dataOption = formatOptions({ "--data": options.data });
  for (const { check, result, message, cure: hint } of checks) {
    const [colour, symbol] = resultSymbols[result];
    output.line(`${output.style(colour, symbol)} ${check.padEnd(11)} ${sanitize(message)}`);
    if (hint !== undefined) output.line(`${" ".repeat(14)}→ ${sanitize(addFolderOptions(hint, dataOption))}`);
  }
  const { fail = [], warn = [], unknown = [] } = Object.groupBy(checks, ({ result }) => result);
  const hasAborted = unknown.some(({ code }) => code === "not-checked");
  const ok = fail.length === 0 && !hasAborted && !(options.strict && warn.length > 0);
  output.line(`\nFailures: ${fail.length}. Warnings: ${warn.length}. Not checked: ${unknown.length}.`);
  if (entry !== undefined)
    output.line(
      `\nTo accept this machine as it runs now, add to "evidence" in the trust file:\n${JSON.stringify(entry, null, 2)}`,
    );
  output.printJson({ ok, checks, entry, system });
  return ok ? 0 : 1;
}
