/** `attestry doctor`: examines how a notary is operated, and reports what to fix. */
import type { Command } from "commander";
import { action, type Context, type ExitCode } from "../command.ts";
import { examples } from "../help.ts";
import { databaseUrl, dataFolder, serverUrl } from "../settings/settings.ts";
import { plain } from "../terminal/output.ts";

interface Options {
  readonly data?: string;
  readonly database?: string;
  readonly server?: string;
  readonly strict?: boolean;
}

const marks = { pass: ["green", "✓"], warn: ["yellow", "!"], fail: ["red", "✗"], unknown: ["dim", "?"] } as const;

export function configure(command: Command): void {
  command
    .description(
      "Examines a notary: its keys, settings, disk, backup, last audit, certificates, proxy, witnesses and anchors. " +
        "Reports what to fix. It changes no data, and needs no passphrase or token.",
    )
    .option("--data <dir>", "the notary's data folder (default: $ATTESTRY_DATA; without --server, ~/.attestry)")
    .option("--database <url>", "the notary's database, if it has one (or set ATTESTRY_DATABASE)")
    .option("--server <url>", "the notary (default: $ATTESTRY_SERVER or http://127.0.0.1:8080)")
    .option("--strict", "count warnings as failures")
    .option("--json", "print one JSON object with ok and checks")
    .addHelpText(
      "after",
      `${examples(
        ["attestry doctor --data /var/lib/attestry", "on the notary's machine, as its user"],
        ["attestry doctor --server https://notary.example.gov", "from outside, through its proxy"],
      )}\nExit codes: 0 no check failed · 1 at least one\n`,
    );
  action<Options>(command, doctor);
}

async function doctor({ output }: Context, options: Options): Promise<ExitCode> {
  const isOutside = options.server !== undefined && !options.data && !process.env["ATTESTRY_DATA"];
  const { diagnose } = await import("@attestry/server/doctor");
  const checks = await diagnose({
    data: isOutside ? undefined : dataFolder(options.data),
    database: databaseUrl(options.database),
    url: serverUrl(options.server),
  });
  for (const { check, result, message, cure } of checks) {
    const [colour, mark] = marks[result];
    output.line(`${output.style(colour, mark)} ${check.padEnd(12)}${plain(message)}`);
    if (cure !== undefined) output.line(`${" ".repeat(14)}→ ${plain(cure)}`);
  }
  const { fail = [], warn = [], unknown = [] } = Object.groupBy(checks, ({ result }) => result);
  const ok = fail.length === 0 && !(options.strict && warn.length > 0);
  output.line(`\nFailures: ${fail.length}. Warnings: ${warn.length}. Not checked: ${unknown.length}.`);
  output.value({ ok, checks });
  return ok ? 0 : 1;
}
