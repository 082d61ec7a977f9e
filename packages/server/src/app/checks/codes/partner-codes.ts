/** The codes of the check of paired offices. */

import { afterHalfAnHour, type CodeDefinition, fail, pass, warn } from "@attestry/notary/internal/feature";
import type { PartnerHealth } from "../../../features/pairing/partner-watch.ts";

export type PartnerCode = `partner-${PartnerHealth["condition"] | "ended"}`;

const callAdvice = "Call its administrator. Its URL is in Administration, Partner agencies.";
const formerAdvice =
  "Ask its administrator what was lost. Then acknowledge the warning in Administration, Partner agencies.";

export const partnerCodes: Readonly<Record<PartnerCode, CodeDefinition>> = {
  "partner-working": pass(({ about }) => `This agency is paired with ${about}.`),
  "partner-waiting": warn(
    "a pairing is not complete",
    ({ about, problem = "" }) => [
      `${about} has not cosigned yet. ${problem}`.trim(),
      "Its administrator must confirm the code too.",
    ],
    afterHalfAnHour,
  ),
  "partner-silent": warn(
    "a partner agency is not responding",
    ({ about, problem }) => [
      `${about} is not responding, so this agency cannot vouch for its new records. ${problem}`,
      callAdvice,
    ],
    afterHalfAnHour,
  ),
  "partner-refuses": fail("a partner agency has seen another history", ({ about }) => [
    `${about} has seen a different history of this log.`,
    "See docs/operate/restore.md#when-lost-entries-turn-up.",
  ]),
  "partner-shorter": fail("a partner agency has lost entries", ({ about }) => [
    `The log of ${about} lacks entries that this agency has cosigned. It was restored from an old copy, or rewritten.`,
    callAdvice,
  ]),
  // Only a former partner's finding has a count.
  "partner-successor": fail("a partner agency has started a log under a new name", ({ about, count }) =>
    count === undefined
      ? [
          `${about} has started a successor log, for example after a restore, so this agency no longer cosigns for it.`,
          "Administration, Partner agencies shows how many entries are missing. Call its administrator, and pair again.",
        ]
      : [
          `${about} has started a successor log, which lacks at least ${count} of the entries that this agency cosigned. It was restored from an older copy, or rewritten.`,
          formerAdvice,
        ],
  ),
  "partner-other-log": warn("a former partner's URL serves another log", ({ about }) => [
    `The URL of ${about} serves a log with unknown keys, which lacks entries that this agency has cosigned.`,
    formerAdvice,
  ]),
  "partner-rewritten": fail(
    "a partner agency has rewritten its log",
    ({ about }) => [
      `${about} has signed a history that contradicts the one that this agency has cosigned.`,
      "Tell the head of your agency. The evidence is in the record of actions (docs/reference/witnesses.md#partner-findings). The alarm lasts until you end the pairing or, for a former partner, acknowledge it.",
    ],
    { runsBeforeNotice: 1 },
  ),
  "partner-outdated": fail("this agency has stopped vouching for a partner", ({ about }) => [
    `This agency has new keys, for example after a restore, so it no longer cosigns for ${about}.`,
    "Pair with it again, in Administration, Partner agencies.",
  ]),
  "partner-memory-lost": fail("this agency has stopped vouching for a partner", ({ about }) => [
    `The record of what this agency has cosigned for ${about} is missing, edited or old, so it no longer cosigns.`,
    "Find out who changed the database. Then create new keys, and pair again, in Administration, Partner agencies.",
  ]),
  "partner-ended": warn(
    "a partner agency has ended the pairing",
    ({ about }) => [
      `${about} has ended the pairing. Earlier proofs keep their confirmation.`,
      "Pair with another agency (docs/trust/witness.md#pair).",
    ],
    { runsBeforeNotice: 1, endsSilently: true },
  ),
};
