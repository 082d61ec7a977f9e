/** What `attestry reopen` says of missing entries, and of a successor log. */
import type { RestoreDecision, RestoreReview } from "@attestry/core/client";
import { formatEntryCount } from "./backup-options.ts";

const adviceByObstacle: Readonly<Record<NonNullable<RestoreDecision["obstacle"]>, string>> = {
  "serve-only": "To go on under a new name, first start the notary without --serve-only.",
  moved: "This notary was moved. Go on with the new one.",
  "other-notaries": "To go on under a new name, first stop the other notaries of this database.",
  "database-rights":
    "To go on under a new name, first start the notary with the login of the database's owner in ATTESTRY_DATABASE. Afterwards, go back to the usual login.",
};

export function* describeDecision(decision: RestoreDecision): Generator<string> {
  const { finding, missingEntries, sightings, treeSize, obstacle, problem } = decision;
  if (finding === "whole")
    return yield "✓ The old notary stopped cleanly, so nothing is missing. The log keeps its name.";
  yield `This copy has ${formatEntryCount(treeSize)}.`;
  for (const { kind, name, treeSize: seenSize } of sightings)
    yield `  Seen by the ${kind} ${name}: ${seenSize === undefined ? "no answer" : formatEntryCount(seenSize)}.`;
  if (finding === "unknown") yield "? Nothing proves that the old notary registered no more.";
  else yield `✗ Entries are missing${missingEntries === undefined ? "" : `: at least ${missingEntries}`}.`;
  if (problem !== undefined) yield `✗ No successor log could be begun. ${problem}`;
  yield obstacle === undefined ? "To go on under a new name: attestry reopen --decide" : adviceByObstacle[obstacle];
}

export function* describeSuccessor({ gap, decision, partners = [] }: RestoreReview): Generator<string> {
  if (gap !== undefined && (decision?.finding ?? "whole") === "whole") {
    yield `Since ${gap.time}, the log goes on under a new name. Unless you have done so:`;
    yield "  - publish the new trust file, /trust.json, wherever the old one is";
    yield "  - enroll the log with your witnesses and ledgers; attestry status shows its name and keys";
  }
  if (partners.length > 0 && (gap !== undefined || decision !== undefined))
    yield `After the last confirmation, pair again with: ${partners.join(", ")}`;
}
