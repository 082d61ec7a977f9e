/** `attestry grant`: gives the roles of a shared database the rights that notaries and audits need. */
import { AttestryError } from "@attestry/core";
import type { Command } from "commander";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp } from "../help.ts";
import { addOptions, type OptionsOf } from "../option-table.ts";
import { databaseUrl } from "../settings/cli-settings.ts";
import { sanitize } from "../terminal/output.ts";

const flags = {
  "--database <url>": "the server's database, with its owner as the user (or set ATTESTRY_DATABASE)",
  "--data <dir>": "take the database from this folder's settings (default: $ATTESTRY_DATA or ~/.attestry)",
  "--to <role>": "the role for the servers, which cannot change or delete an entry of the log",
  "--auditor <role>": "the role for audits, which can only read",
  "--dry-run": "print the SQL and change nothing; the user need not be the owner",
  "--json": "print one JSON object with granted, revoked, sql and any advice",
};

type Options = OptionsOf<typeof flags>;

export function configure(command: Command): void {
  command.description(
    "Gives roles in PostgreSQL, or users in SQL Server, exactly the rights that servers and audits need. It takes away " +
      "their other rights on Attestry's tables, and says which. If a role would still have more, for example as a member " +
      "of another role, nothing is changed. It covers the tables that exist, so repeat it after each upgrade " +
      "(docs/set-up/storage.md#postgresql).",
  );
  addOptions(command, flags);
  addExamplesHelp(command, {
    "attestry grant --to attestry --auditor attestry_audit": "with the owner's database URL in ATTESTRY_DATABASE",
    "attestry grant --to attestry --dry-run": "prints the SQL, for the database's administrator",
  });
  setAction<Options>(command, grant);
}

async function grant({ output }: CommandContext, options: Options): Promise<ExitCode> {
  const { to: notaryRole, auditor: auditorRole, dryRun: isDryRun = false } = options;
  checkRoles(options);
  const url = databaseUrl(options.database);
  if (url === undefined) {
    const hint = "Set ATTESTRY_DATABASE or --database, with its owner as the user. The built-in SQLite has no roles.";
    throw new AttestryError("USAGE", `No database is named, here or in the data folder's settings. ${hint}`);
  }
  const { describeRights, grantRights, listSetUpAdvice, openSharedDatabase } = await import(
    "@attestry/server/internal/grant"
  );
  await using resources = new AsyncDisposableStack();
  const database = resources.adopt(await openSharedDatabase(url), (resource) => resource.close());
  const advice = await listSetUpAdvice(database);
  const { script, revoked } = await grantRights(database, {
    notary: notaryRole,
    auditor: auditorRole,
    isDryRun,
  });
  output.printJson({ granted: !isDryRun, revoked, sql: script, ...(advice.length > 0 && { advice }) });
  for (const [role, rights] of Map.groupBy(revoked, ({ role }) => role)) {
    const lines = [`${isDryRun ? "Takes" : "Took"} from ${role}: ${describeRights(rights)}.`];
    if (role === auditorRole && rights.some(({ right }) => right === "INSERT"))
      lines.push(
        `A server that runs as ${role} can no longer register. If one does, name that role with --to instead.`,
      );
    for (const line of lines) output.line(`${isDryRun ? "-- " : ""}${sanitize(line)}`);
  }
  if (isDryRun) {
    output.line([...script, ...advice.map((line) => line.replace(/^(?!--)/, "-- "))].join("\n")); // they end sessions
    return 0;
  }
  if (notaryRole !== undefined) output.line(`The role ${sanitize(notaryRole)} has the rights that a server needs.`);
  if (auditorRole !== undefined) output.line(`The role ${sanitize(auditorRole)} has the rights that an audit needs.`);
  for (const line of advice) output.line(line);
  return 0;
}

function checkRoles({ to, auditor }: Options): void {
  if (to === undefined && auditor === undefined)
    throw new AttestryError(
      "USAGE",
      "Name the role for the servers with --to, the role for audits with --auditor, or both.",
    );
  if ([to, auditor].some((name) => name !== undefined && !/^\P{Cc}+$/u.test(name)))
    throw new AttestryError("USAGE", "--to and --auditor take a role's name: not empty, without control characters.");
  if (to === auditor)
    throw new AttestryError("USAGE", "--to and --auditor name the same role. Give audits a separate, read-only role.");
}
