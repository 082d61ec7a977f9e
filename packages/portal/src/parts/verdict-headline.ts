/** A verdict's title and sentence, on every page that shows one. */
import type { Check } from "@attestry/core";
import type { VerifyResult } from "../verify/verify-messages.ts";
import type { verdicts } from "../words/en/verdicts.ts";

export interface Headline {
  readonly title: string;
  readonly sentence: string;
}

export function verdictHeadlineOf(
  words: typeof verdicts,
  { outcome, report, reason }: Pick<VerifyResult, "outcome" | "report" | "reason">,
): Headline {
  if (outcome === "incomplete" && isTooNew(reason)) return words.tooNew;
  const order = voidingOrderOf({ outcome, report });
  if (order !== undefined)
    return {
      title: outcome === "verified" ? words.struck.title : words.struck.titleWithoutFile,
      sentence: words.struck.sentence(order),
    };
  // Lists and screen readers give the title alone, where a copy must not pass for the agency's own document.
  if (outcome === "verified" && report?.issuedBy?.capacity === "copy") return words.copy;
  return words.outcomes[outcome];
}

/** The court's order that has struck the instrument, if nothing else speaks against its copy or extract. */
export function voidingOrderOf({ outcome, report }: Pick<VerifyResult, "outcome" | "report">): string | undefined {
  return outcome === "verified" || outcome === "registered" ? report?.issuedBy?.voidedBy : undefined;
}

/** Whether the check is open because a later version wrote what it checks (docs/format/versions.md). */
export function isTooNew(check: Check | undefined): boolean {
  return check?.code === "UNSUPPORTED_FORMAT";
}
