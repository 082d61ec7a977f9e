/** `attestry reopen`: lists what a restored notary would let in again, and confirms it. */

import type { RestoreReview } from "@attestry/core/client";
import { createRestoreClient, type RestoreClient } from "@attestry/core/internal/restore-client";
import { type Command, Option } from "commander";
import { describeDecision, describeSuccessor } from "../backup/describe-decision.ts";
import { describeLastNumbers, parseLastNumberOption } from "../backup/last-numbers.ts";
import { actsToRepeat } from "../backup/restore-report.ts";
import { type CommandContext, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addExitCodesHelp, addNotesHelp } from "../help.ts";
import {
  type AdministratorOptions,
  addAdministratorOptions,
  requiredTokenOptions,
} from "../settings/administrator-token.ts";
import { serverUrl } from "../settings/cli-settings.ts";
import { sanitize } from "../terminal/output.ts";

interface Options extends AdministratorOptions {
  readonly server?: string;
  readonly decide?: boolean;
  readonly lastNumber?: readonly string[];
  readonly confirm?: "access" | "all";
}

const headingByKind = {
  person: "Staff and invitations (attestry staff):",
  token: "Tokens, certificates and devices (attestry token revoke):",
  issuer: "Issuers' keys (attestry issuer revoke):",
  link: "Open links to evidence (withdraw them in the portal):",
};

export function configure(command: Command): void {
  addAdministratorOptions(command)
    .description(
      "After a restore, the notary serves only proofs and verdicts. This lists who would be let in again and what must " +
        "be repeated, and then confirms it. The portal does the same: attestry token link (docs/restore.md).",
    )
    .option("--decide", "first begin a successor log, as the portal does, since entries may be missing")
    .addOption(
      new Option(
        "--confirm <scope>",
        "access: all that is listed works again; all: the registers also open to the public",
      ).choices(["access", "all"]),
    )
    .option(
      "--last-number <register=number...>",
      "the last number that a register gave out: a counter's instrument, or else its application",
    )
    .option("--server <url>", "the notary (default: $ATTESTRY_SERVER, the data folder's, or http://127.0.0.1:8080)")
    .option("--json", "print one JSON object");
  addExamplesHelp(command, {
    "attestry reopen --data /srv/new": "only lists",
    "attestry reopen --data /srv/new --decide": "goes on under a new name, if entries may be missing",
    "attestry reopen --data /srv/new --last-number instruments=2026-000057": "so that the counter skips no more",
    "attestry reopen --data /srv/new --confirm access": "once you have ended again what was ended after the backup",
    "attestry reopen --data /srv/new --confirm all": "once the clerks have shielded, sealed and erased again",
  });
  addExitCodesHelp(command, "0 listed, or confirmed · 3 the copy is behind, and cannot be confirmed");
  addNotesHelp(command, [
    "Without --decide, a confirmation keeps the log's name, and so does any change made with admin.token before it. " +
      "The numbers of lost entries are then given out again. If a lost proof turns up, run --decide.",
  ]);
  setAction<Options>(command, reopen);
}

async function reopen({ output }: CommandContext, options: Options): Promise<ExitCode> {
  const connect = (): RestoreClient =>
    createRestoreClient({ url: serverUrl(options.server), ...requiredTokenOptions(options) });
  if (options.decide === true) await connect().decide();
  const client = connect(); // a copy that did not know that it was old has a new admin.token by now
  for (const answer of options.lastNumber?.map(parseLastNumberOption) ?? []) await client.giveLastNumber(answer);
  const review = await (options.confirm === undefined ? client.review() : client.confirm(options.confirm));
  const asksNumbers = review.closed === undefined ? options.lastNumber !== undefined : review.closed !== "behind";
  const lastNumbers = asksNumbers ? await client.lastNumbers() : [];
  output.printJson({ ...review, ...(lastNumbers.length > 0 && { lastNumbers }) });
  for (const line of describeReview(review)) output.line(sanitize(line));
  for (const line of describeLastNumbers(lastNumbers)) output.line(sanitize(line));
  for (const line of describeSuccessor(review)) output.line(sanitize(line));
  return review.closed === "behind" ? 3 : 0;
}

function* describeReview(review: RestoreReview): Generator<string> {
  const { closed, backupTime, grants, erasedFiles, erasedValues } = review;
  const { decision, gap } = review;
  if (decision !== undefined) yield* describeDecision(decision);
  if (closed === undefined && gap?.isRepeated === false)
    return yield "The notary is open. Once the staff have repeated what was lost: attestry reopen --confirm all";
  if (closed === undefined && decision !== undefined) return yield "The notary is open meanwhile.";
  if (closed === undefined) return yield "✓ The notary is open. Nothing is left to confirm.";
  if (closed === "behind")
    return yield "✗ This copy may lack entries of its log, so it stays closed. See attestry status, and docs/restore.md.";
  for (const [kind, heading] of Object.entries(headingByKind)) {
    const ofKind = grants.filter((grant) => grant.kind === kind);
    if (ofKind.length > 0) yield heading;
    for (const { id, name, roles } of ofKind) yield `  ${id}  ${name}  ${roles.join(", ")}`.trimEnd();
  }
  yield `Repeat what was done after ${backupTime}:`;
  if (closed === "restored") yield `  - ${actsToRepeat.access}`;
  for (const acts of actsToRepeat.records) yield `  - ${acts}`;
  for (const { id, subject } of erasedFiles)
    yield `  - the erasure of the stored file ${id} (${subject ?? "an upload"})`;
  for (const { register, record } of erasedValues)
    yield `  - the erasure or shielding in record ${record} of the register ${register}`;
  yield closed === "restored"
    ? "Nothing that is listed works yet. Once the lists are right: attestry reopen --confirm access"
    : "Staff, tokens and links work. Once those acts are repeated, open the registers: attestry reopen --confirm all";
}
