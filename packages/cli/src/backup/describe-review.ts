/** The report of `attestry reopen`. It ends with one next step. */
import type { LastNumberQuestion, RestoreDecision, RestoreReview } from "@attestry/core/client";
import { formatEntryCount } from "./backup-options.ts";
import { describeLastNumbers } from "./last-numbers.ts";

const isolationText = "It uses no backup, shared store, partner, ledger or email.";

export const textByTakeover: Readonly<Record<NonNullable<RestoreReview["takeover"]>, string>> = {
  waiting: `This copy is checking whether the old server still runs, for up to two minutes. ${isolationText}`,
  unknown: `The old server's backup is unreachable or full, so this copy cannot tell whether that server runs. ${isolationText}`,
  rehearsal: `This copy is a rehearsal. ${isolationText} If the production server is lost, restore the backup again, because attestry reopen --take-over would make all practice on this copy real.`,
  replaced: "Another copy has taken over this server's backup, so the work here is not backed up.",
};

const stepByTakeover: typeof textByTakeover = {
  waiting: "Next: nothing. If the old server stays silent, this copy takes over by itself.",
  unknown: "Next, if the old server is gone: attestry reopen --take-over",
  rehearsal: "Next, when you are done: stop this copy, and delete it.",
  replaced: "Next, if this server is the production server and the other copy is stopped: attestry reopen --take-over",
};

const stepByObstacle: Readonly<Record<NonNullable<RestoreDecision["obstacle"]>, string>> = {
  "serve-only": "Next: start the server without --serve-only.",
  moved: "Next: continue on the server that this one was moved to.",
  "other-notaries": "Next: stop the other servers of this database.",
  "database-rights":
    "Next: start the server with the login of the database's owner in ATTESTRY_DATABASE, until it has its new name.",
};

const headingByKind = {
  person: "Staff and invitations (attestry staff):",
  token: "Tokens, certificates and devices (attestry token revoke):",
  issuer: "Issuers' keys (attestry issuer revoke):",
  link: "Open links to stored files (revoke them in the portal):",
};

/** What a backup may lack, and nobody but those who did it can know. */
const accessActs = "departures, lost passkeys and changes of roles; revoked tokens and keys; revoked disclosures";
const recordActs = [
  "lost instruments, from their stamped copies (docs/registers/recorder.md#record-a-lost-deed-again)",
  "nightly exports: deliver the lost ones again, oldest first, and wait until they are processed",
  "shielded names and blacked-out areas; sealed records; erased names and files",
  "revocations, holds, approvals of disposals, court orders, register changes, and changes of rules and officers",
  "changes of fees, and of which kinds of document are withheld; subscriptions to alerts",
  "replacements of the server's keys, and changes of its settings",
];

export function* describeReview(review: RestoreReview, lastNumbers: readonly LastNumberQuestion[]): Generator<string> {
  const { closed, takeover, decision } = review;
  if (takeover !== undefined) yield textByTakeover[takeover];
  if (decision !== undefined) yield* describeDecision(decision);
  if (closed === undefined) yield "The server is open.";
  else if (closed === "behind") yield "✗ The server is closed, since it may lack entries of its log.";
  else yield* describeConfirmations(review);
  yield* describeLastNumbers(lastNumbers);
  if (takeover !== "rehearsal" && decision === undefined) yield* describeSuccessor(review);
  if (decision === undefined) yield describeNextStep(review);
  else if (decision.obstacle !== undefined) yield stepByObstacle[decision.obstacle];
  else if (review.newerBackup)
    yield `Next, restore ${review.newerBackup.location} instead. To go on without its entries: attestry reopen --decide`;
  else yield "Next, continue under a new name: attestry reopen --decide";
}

function* describeDecision(decision: RestoreDecision): Generator<string> {
  const { finding, missingEntries, sightings, treeSize, problem } = decision;
  yield `This copy has ${formatEntryCount(treeSize)}.`;
  for (const { kind, name, treeSize: seenSize } of sightings)
    yield `  Seen by the ${kind} ${name}: ${seenSize === undefined ? "no answer" : formatEntryCount(seenSize)}.`;
  if (finding === "unknown") yield "? Nothing proves that the old server registered no further entries.";
  else yield `✗ Entries are missing${missingEntries === undefined ? "" : `: at least ${missingEntries}`}.`;
  if (problem !== undefined) yield `✗ No successor log could be started. ${problem}`;
}

function* describeConfirmations({
  closed,
  backupTime,
  grants,
  erasedFiles,
  erasedValues,
}: RestoreReview): Generator<string> {
  for (const [kind, heading] of Object.entries(headingByKind)) {
    const ofKind = grants.filter((grant) => grant.kind === kind);
    if (ofKind.length > 0) yield heading;
    for (const { id, name, roles } of ofKind) yield `  ${id}  ${name}  ${roles.join(", ")}`.trimEnd();
  }
  yield `Repeat what was done after ${backupTime}:`;
  if (closed === "restored") yield `  - ${accessActs}`;
  for (const acts of recordActs) yield `  - ${acts}`;
  for (const { id, subject } of erasedFiles)
    yield `  - the erasure of the stored file ${id} (${subject ?? "an upload"})`;
  for (const { register, record } of erasedValues)
    yield `  - the erasure or shielding in record ${record} of the register ${register}`;
  yield closed === "restored"
    ? "The server is closed, so nothing that is listed works yet."
    : "Staff, tokens and links work. The registers are closed to the public.";
}

function* describeSuccessor({ gap, partners = [] }: RestoreReview): Generator<string> {
  if (gap === undefined) return;
  yield `Since ${gap.time}, the log continues under a new name. Unless you have done so:`;
  yield "  - publish the new trust file, /trust.json, wherever the old one is";
  yield "  - enroll the log with your witnesses and ledgers; attestry status shows its name and keys";
  yield "  - have custodians send new links to stored files, and clients run attestry resubmit";
  if (partners.length > 0) yield `  - after the last confirmation, pair again with: ${partners.join(", ")}`;
}

function describeNextStep({ closed, gap, takeover }: RestoreReview): string {
  if (closed === "behind") return "Next, find out why: attestry status";
  if (closed === "restored") return "Next, once the lists are right: attestry reopen --confirm access";
  if (takeover === "unknown" || takeover === "replaced") return stepByTakeover[takeover];
  if (closed !== undefined || gap?.isRepeated === false)
    return "Next, once the staff have repeated what was lost: attestry reopen --confirm all";
  return takeover === undefined ? "✓ Nothing is left to confirm." : stepByTakeover[takeover];
}
