/** `attestry reopen`: lists what a restored notary would let in again, and confirms it. */

import type { RestoreReview } from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import { createRestoreClient, type RestoreClient } from "@attestry/core/internal/restore-client";
import { type Command, Option } from "commander";
import { describeNewerCopy } from "../backup/describe-newer-copy.ts";
import { describeReview } from "../backup/describe-review.ts";
import { parseLastNumberOption } from "../backup/last-numbers.ts";
import { addFolderOptions, formatOptions } from "../backup/printed-commands.ts";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import { serverHelp } from "../option-table.ts";
import {
  type AdministratorOptions,
  addAdministratorOptions,
  requiredTokenOptions,
} from "../settings/administrator-token.ts";
import { dataFolder, serverUrl } from "../settings/cli-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";

interface Options extends AdministratorOptions {
  readonly server?: string;
  readonly decide?: boolean;
  readonly takeOver?: boolean;
  readonly lastNumber?: readonly string[];
  readonly confirm?: "access" | "all";
}

export function configure(command: Command): void {
  addAdministratorOptions(command)
    .description(
      "After a restore, the server is closed. This lists who would regain access and what must " +
        "be repeated, and lets you confirm both. You can also do this in the portal: attestry token link (docs/operate/restore.md#reopen).",
    )
    .option("--decide", "first start a successor log, as the portal does, since entries may be missing")
    .addOption(
      new Option(
        "--confirm <scope>",
        "access: restore access for everything listed; all: also open the registers to the public",
      ).choices(["access", "all"]),
    )
    .option(
      "--last-number <register=number...>",
      "the last number that a register issued: an instrument number at a recording desk, otherwise an application number",
    )
    .option(
      "--take-over",
      "confirm that no other copy is running, so that this one uses the backup, partners, ledgers and email",
    )
    .option("--server <url>", serverHelp)
    .option("--json", "print one JSON object");
  addExamplesHelp(command, {
    "attestry reopen --data /var/lib/attestry-new": "only lists",
    "attestry reopen --data /var/lib/attestry-new --decide": "continues under a new name, if entries may be missing",
    "attestry reopen --data /var/lib/attestry-new --last-number instruments=2026-000057":
      "so that the recording desk skips no numbers",
    "attestry reopen --data /var/lib/attestry-new --confirm access":
      "after you have repeated the revocations that were made after the backup",
    "attestry reopen --data /var/lib/attestry-new --confirm all":
      "after the clerks have repeated any shielding, sealing and erasure",
  });
  addExitCodesHelp(command, "0 listed, or confirmed · 3 the copy lacks entries, and stays closed");
  addNotesHelp(command, [
    "Without --decide, a confirmation keeps the log's name, as does any earlier change made with admin.token. " +
      "The numbers of lost entries are then issued again. If a lost proof turns up, run --decide.",
    "A rehearsal always gets a new name. So does a copy that cannot tell whether the old server runs, unless you add --take-over.",
  ]);
  setAction<Options>(command, (context, options) => reopen(context, options, command));
}

async function reopen({ output }: CommandContext, options: Options, command: Command): Promise<ExitCode> {
  const connect = (): RestoreClient =>
    createRestoreClient({ url: serverUrl(options.server), checkVersion: true, ...requiredTokenOptions(options) });
  const { decide, confirm, takeOver } = options;
  const firstReview = await connect().review();
  if (firstReview.newerBackup !== undefined)
    for (const line of await describeNewerCopy(
      { kind: "backup", ...firstReview.newerBackup },
      dataFolder(options.data),
    ))
      output.note(sanitize(line));

  if (decide || (confirm !== undefined && !takeOver && (await mayBeRehearsal(connect(), firstReview, output))))
    await connect().decide();
  const client = connect(); // a copy that did not know that it was old has a new admin.token by now
  if (takeOver) await client.takeOver();
  if (takeOver && firstReview.takeover === "replaced")
    output.note("A new snapshot has begun. Until it ends, the backup still has the other copy's state.");
  for (const answer of options.lastNumber?.map(parseLastNumberOption) ?? []) await client.giveLastNumber(answer);
  const review = await (confirm === undefined ? client.review() : client.confirm(confirm));
  const asksNumbers = review.closed === undefined ? options.lastNumber !== undefined : review.closed !== "behind";
  const lastNumbers = asksNumbers ? await client.lastNumbers() : [];
  output.printJson({ ...review, ...(lastNumbers.length > 0 && { lastNumbers }) });
  // The address that the data folder supplies may change at the next start.
  const typedServer = command.getOptionValueSource("server") === "cli" ? options.server : undefined;
  const givenOptions = formatOptions({
    "--server": typedServer,
    "--data": options.data,
    "--token-file": options.tokenFile,
  });
  for (const line of describeReview(review, lastNumbers)) output.line(sanitize(addFolderOptions(line, givenOptions)));
  return review.closed === "behind" ? 3 : 0;
}

/** Whether the old notary may run. Under its name, a single proof from this copy would close it. */
async function mayBeRehearsal(client: RestoreClient, firstReview: RestoreReview, output: Output): Promise<boolean> {
  let review = firstReview;
  if (review.decision === undefined) return false;
  if (review.takeover === "waiting") {
    output.note(
      "Checking whether the old server still runs, for up to two minutes. If you know that it is gone, add --take-over.",
    );
    const isSettled = async (): Promise<boolean> => {
      review = await client.review();
      return review.takeover !== "waiting";
    };
    await waitFor(isSettled, 120_000, 2000);
  }
  return review.takeover !== undefined && review.takeover !== "replaced";
}
