/** A verdict's title, sentence and color, on every page that shows one. For a genuine paper they follow from its standing. */
import type { Check } from "@attestry/core";
import type { Standing } from "@attestry/core/client";
import type { JudgeOutcome, VerifyResult } from "../verify/verify-messages.ts";
import type { verdicts } from "../words/en/verdicts.ts";
import type { IconName } from "./icons.tsx";

export interface Headline {
  readonly title: string;
  readonly sentence: string;
}

export interface Appearance {
  /** How far the user can rely on the paper. `good`: fully. `bad`: not at all. `caution`: they should ask first. */
  readonly tone: "good" | "bad" | "caution" | "open";
  readonly icon: IconName;
}

type Judged = Pick<VerifyResult, "outcome" | "standing">;

type HeadlineInput = Judged & Partial<Pick<VerifyResult, "report" | "reason" | "contact" | "behindSteps">>;

export function verdictHeadlineOf(words: typeof verdicts, result: HeadlineInput): Headline {
  return withStanding(words, result, outcomeHeadlineOf(words, result));
}

/** What the verdict alone says. */
export function outcomeHeadlineOf(words: typeof verdicts, { outcome, report, reason }: HeadlineInput): Headline {
  if (outcome === "incomplete" && isTooNew(reason)) return words.tooNew;
  // Lists and screen readers give the title alone, where a copy must not pass for the agency's own document.
  if (outcome === "verified" && report?.issuedBy?.capacity === "copy") return words.copy;
  const headline = words.outcomes[outcome];
  const hasManyCauses = outcome === "incomplete" || outcome === "untrusted" || outcome === "invalid";
  if (reason === undefined || !hasManyCauses || isTooNew(reason)) return headline;
  return { ...headline, sentence: `${words.checks[reason.status][reason.name]} ${headline.sentence}` };
}

/** Puts the standing first. A verified file that has not ended keeps its sentence, which says what is genuine about it. */
export function withStanding(words: typeof verdicts, result: HeadlineInput, headline: Headline): Headline {
  const { outcome, standing, contact } = result;
  // A page that asks nobody, such as a court package's, says so itself, and shows the time of a status proof.
  const isOffline = contact === "not_asked" && standing.state === "unknown" && standing.cause === "stale";
  const usual = isOffline ? undefined : standingHeadlineOf(words, standing);
  const ofStanding = isRemoved(result) ? words.standing.removed : usual;
  if (ofStanding === undefined) return headline;
  // A redacted copy must still say that it is one.
  if (outcome === "verified" && isOnlyStored(standing) && result.report?.statement?.isCopyOfStored)
    return { title: ofStanding.title, sentence: headline.sentence };
  if (outcome !== "verified" || standing.state === "ended" || isOnlyStored(standing)) return ofStanding;
  // A copy that is on record must still be called a copy.
  if (standing.state === "in_force")
    return { title: headline.title, sentence: `${headline.sentence} ${ofStanding.title}. ${ofStanding.sentence}` };
  return { title: ofStanding.title, sentence: `${ofStanding.sentence} ${headline.sentence}` };
}

export function isOnlyStored(standing: Standing): boolean {
  return standing.state === "unknown" && standing.cause === "stored";
}

/** The standing of a removed record's file is `revoked`, although nobody has revoked the file. */
function isRemoved({ standing, behindSteps = [] }: HeadlineInput): boolean {
  const hasRemoval = behindSteps.some(({ ended }) => ended?.name === "feed-removal");
  return hasRemoval && standing.state === "ended" && standing.reason === "revoked";
}

/** Undefined if the paper's verdict says all, as for one in force that is no recorded instrument. */
export function standingHeadlineOf({ standing: words }: typeof verdicts, standing: Standing): Headline | undefined {
  if (standing.state === "in_force") return standing.isOnRecord && words.onRecord;
  if (standing.state === "ended" && standing.isMistake) return words.mistake;
  if (standing.state === "ended" && standing.changedInstruments) return words.outdated;
  if (standing.state !== "unknown") return standing.state === "ended" ? words.ended[standing.reason] : words.disputed;
  const { cause } = standing;
  if (cause === "pending" || cause === "review" || cause === "attachment" || cause === "stored") return words[cause];
  if (cause === "later_instruments") return words.laterInstruments;
  if (cause === "unproven" || cause === "signer" || cause === "not_asked" || cause === "row") return undefined;
  // Only programs take a proof's own keys, ask a notary of the user's choice, or judge a hash alone.
  const pageCause = cause === "unvouched" || cause === "other_notary" || cause === "content" ? "unanswered" : cause;
  return { title: words.unknown.title, sentence: words.unknown.sentences[pageCause] };
}

const caution: Appearance = { tone: "caution", icon: "warning" };
const bad: Appearance = { tone: "bad", icon: "cross" };
const open: Appearance = { tone: "open", icon: "question" };

/** For a paper whose standing is not known. */
const appearanceByOutcome: Readonly<Record<JudgeOutcome, Appearance>> = {
  verified: caution,
  registered: caution,
  altered: bad,
  other_file: caution,
  not_found: caution,
  incomplete: open,
  unreachable: open,
  superseded: caution,
  revoked: bad,
  issuer_revoked: caution,
  untrusted: caution,
  invalid: bad,
};

/** Only what is in force is green. */
export function appearanceOf({ outcome, standing }: Judged): Appearance {
  switch (standing.state) {
    case "in_force":
      if (standing.order?.correctedOn !== undefined) return caution;
      return outcome === "registered" ? { tone: "open", icon: "info" } : { tone: "good", icon: "check" };
    case "ended":
      return standing.reason === "replaced" && !standing.isMistake ? { tone: "caution", icon: "replaced" } : bad;
    case "disputed":
      return caution;
    default:
      return ["not_asked", "stored", "row"].includes(standing.cause)
        ? { tone: "open", icon: "info" }
        : appearanceByOutcome[outcome];
  }
}

/** Whether the check is open because a later version wrote what it checks (docs/format/versions.md). */
export function isTooNew(check: Check | undefined): boolean {
  return check?.code === "UNSUPPORTED_FORMAT";
}
