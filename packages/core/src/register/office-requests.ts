/** Requests: entries that block steps until an office answers them, such as a parent's request for a correction. */
import { isBlockingKind, type Rules } from "./register-rules.ts";
import { sealsOriginal } from "./vital-records.ts";

/**
 * The steps that answer an entry of this kind. There are none if the entry is no request: if it blocks nothing, or
 * lasts until its holder or a court lifts it. An adoption ends every request, but answers none.
 */
export function listAnswerSteps(rules: Rules, kind: string): string[] {
  if (!isBlockingKind(rules, kind) || rules.entries[kind]?.unless !== undefined) return [];

  return Object.entries(rules.steps).flatMap(([name, rule]) =>
    rule.change.includes(`end ${kind}`) && !sealsOriginal(rule) ? name : [],
  );
}

/** Whether an entry of this kind is a request in its applicant's own name, and so should say what they want. */
export function isOwnRequestKind(rules: Rules, kind: string): boolean {
  return rules.entries[kind]?.own === true && listAnswerSteps(rules, kind).length > 0;
}
