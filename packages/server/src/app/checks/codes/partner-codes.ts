/** The codes of the check of paired offices. */
import type { PartnerHealth } from "../../../features/pairing/partner-watch.ts";
import { afterHalfAnHour, type CodeDefinition, fail, pass, warn } from "./code-definition.ts";

export type PartnerCode = `partner-${PartnerHealth["condition"] | "ended"}`;

const callAdvice = "Call its administrator. Administration, Partner offices, has its address.";
const formerAdvice = "Ask its administrator what was lost. Then take note of it, in Administration, Partner offices.";

export const partnerCodes: Readonly<Record<PartnerCode, CodeDefinition>> = {
  "partner-working": pass(({ about }) => `This office is paired with ${about}.`),
  "partner-waiting": warn(
    "a pairing is not complete",
    ({ about, problem = "" }) => [
      `${about} has not cosigned yet. ${problem}`.trim(),
      "Its administrator must confirm the code too.",
    ],
    afterHalfAnHour,
  ),
  "partner-silent": warn(
    "a partner office is silent",
    ({ about, problem }) => [
      `${about} is silent, so this office cannot vouch for its new records. ${problem}`,
      callAdvice,
    ],
    afterHalfAnHour,
  ),
  "partner-refuses": fail("a partner office has seen another history", ({ about }) => [
    `${about} has seen a different history of this log.`,
    "See docs/operate/restore.md#when-lost-entries-turn-up.",
  ]),
  "partner-shorter": fail("a partner office has lost entries", ({ about }) => [
    `The log of ${about} lacks entries that this office has cosigned. It was restored from an old copy, or rewritten.`,
    callAdvice,
  ]),
  // Only a former partner's finding has a count.
  "partner-successor": fail("a partner office has begun a log of another name", ({ about, count }) =>
    count === undefined
      ? [
          `${about} has begun a successor log, as after a restore, so this office no longer cosigns for it.`,
          "Administration, Partner offices shows how many entries are missing. Call its administrator, and pair again.",
        ]
      : [
          `${about} has begun a successor log, which lacks at least ${count} of the entries that this office cosigned. It was restored from an older copy, or rewritten.`,
          formerAdvice,
        ],
  ),
  "partner-other-log": warn("a former partner's address serves another log", ({ about }) => [
    `The address of ${about} serves a log with unknown keys, which lacks entries that this office has cosigned.`,
    formerAdvice,
  ]),
  "partner-rewritten": fail(
    "a partner office has rewritten its log",
    ({ about }) => [
      `${about} has signed a history that contradicts the one that this office has cosigned.`,
      "Tell the head of your office. The evidence is in the record of actions (docs/trust/witness.md#when-something-is-wrong). The alarm lasts until you end the pairing or, for a former partner, take note of it.",
    ],
    { runsBeforeNotice: 1 },
  ),
  "partner-outdated": fail("this office has stopped vouching for a partner", ({ about }) => [
    `This office has new keys, as after a restore, so it no longer cosigns for ${about}.`,
    "Pair with it again, in Administration, Partner offices.",
  ]),
  "partner-memory-lost": fail("this office has stopped vouching for a partner", ({ about }) => [
    `The record of what this office has cosigned for ${about} is missing, edited or old, so it no longer cosigns.`,
    "Find out who changed the database. Then make new keys, and pair again, in Administration, Partner offices.",
  ]),
  "partner-ended": warn(
    "a partner office has ended the pairing",
    ({ about }) => [
      `${about} has ended the pairing. Earlier proofs keep their confirmation.`,
      "Pair with another office (docs/trust/witness.md#pair).",
    ],
    { runsBeforeNotice: 1, endsSilently: true },
  ),
};
