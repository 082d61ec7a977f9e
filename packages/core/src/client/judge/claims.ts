/** All that is known about some content before its verdict is decided (docs/format/verification.md). */
import type { Check, Verdict } from "../../verify/verify-report.ts";
import type { JudgeResult, Unchecked } from "./judge-types.ts";

/**
 * Where a claim on the content comes from:
 * - `named`: the proof, link or QR code that the user gave
 * - `text`: what a credential or a row's proof says of itself
 * - `seal`: the intact seal that ends a PDF
 * - `entry`: the log's entry of the content, or the result of a search that found none
 * - `step`: the registered steps that have the content among their documents
 * - `broken_seal`: a PDF's last seal, if it is damaged or something was appended to it
 * - `revision`: the entry of an earlier revision of a PDF
 */
export type ClaimKind = "named" | "text" | "seal" | "entry" | "step" | "broken_seal" | "revision";

export interface Claim {
  readonly kind: ClaimKind;
  /** What the verdict would be if this were the only claim. */
  readonly result: JudgeResult;
}

/** A sealed document that the content was made from, or the entry that the content certifies. */
export interface Source {
  readonly result: JudgeResult;
  /** Set if its seal ends the file, so that nothing was added to it. */
  readonly isWholeFile?: boolean;
  /** Set if the content is a copy that only names it. */
  readonly isNamed?: boolean;
  /** Set, with `isNamed`, if the content is the certificate of its entry. */
  readonly isCertified?: boolean;
}

/** A check that does not belong to one proof, and the best verdict that it allows. */
export interface Limit {
  readonly check: Check;
  readonly limit: Verdict;
}

export interface Gathered {
  /** At least one. */
  readonly claims: readonly Claim[];
  readonly sources?: readonly Source[];
  readonly limits?: readonly Limit[];
  readonly unchecked?: readonly Unchecked[];
}

export function mergeGathered(...parts: readonly Partial<Gathered>[]): Gathered {
  return {
    claims: parts.flatMap(({ claims = [] }) => claims),
    sources: parts.flatMap(({ sources = [] }) => sources),
    limits: parts.flatMap(({ limits = [] }) => limits),
    unchecked: parts.flatMap(({ unchecked = [] }) => unchecked),
  };
}

/** A limit to `incomplete`, for something that the verdict needs and that could not be checked. */
export function incompleteLimit(name: Check["name"], detail: string): Limit {
  return { check: { name, status: "unknown", detail, trust: "nothing" }, limit: "incomplete" };
}
