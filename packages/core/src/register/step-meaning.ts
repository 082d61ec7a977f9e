/**
 * Reads where a step came from, and which documents belong to it. The signed bytes say that only through the step's name
 * and the order of its `instruments` (docs/format/register.md, docs/format/feed.md), so no other code reads those.
 */

import { isCorrectionName, type Mistake, parseMistake } from "./correction-steps.ts";
import { type FeedStepKind, rewriteMark } from "./feed-steps.ts";
import type { Hash } from "./record-state.ts";
import type { Change } from "./register-step.ts";

/** What a step's name says. Rule files, labels and counts have only the name. */
export interface StepOrigin {
  /**
   * `import`: a table of old records. `feed`: the agency's own system. `correction`: the agency corrects or cancels an
   * earlier step. `application`: any other step.
   */
  readonly origin: "application" | "import" | "feed" | "correction";
  /** Set for a feed's step. */
  readonly feedKind?: FeedStepKind;
  /** Whether the step opens a record that was made elsewhere. That is true of every import, and of a feed's `entry`. */
  readonly isImported: boolean;
}

export interface StepMeaning extends StepOrigin {
  /** Set for a correction. */
  readonly mistake?: Mistake | undefined;
  /** The hash of the imported table, or of the feed's row. */
  readonly sources: readonly Hash[];
  /** The hashes of the step's documents. A scan's hash is salted. */
  readonly documents: readonly Hash[];
  /** Whether the documents are the record's earlier files, which the agency's system has saved again. Both stay valid. */
  readonly isRewrite: boolean;
  /** Whether the step gives a recorded document its scan, or another scan. */
  readonly setsScan: boolean;
}

/** A signed step, or a step as the HTTP API shows it, which has no `change`. */
interface NamedStep {
  readonly name: string;
  readonly instruments: readonly Hash[];
  readonly change?: readonly Change[];
}

export function parseStepName(name: string): StepOrigin {
  const feedKind = /^feed-(entry|correction|change|adoption|removal)(?: to |$)/.exec(name)?.[1] as
    | FeedStepKind
    | undefined;
  if (feedKind !== undefined) return { origin: "feed", feedKind, isImported: feedKind === "entry" };
  if (isCorrectionName(name)) return { origin: "correction", isImported: false };

  const isImported = /^take-over(-|$)/.test(name);
  return { origin: isImported ? "import" : "application", isImported };
}

/**
 * An import names only its table. A feed's step names its row, then its files, and last the `rewriteMark`, if any. A
 * correction names its mistake, and then the right documents.
 */
export function parseStepMeaning({ name, instruments, change = [] }: NamedStep): StepMeaning {
  const stepOrigin = parseStepName(name);
  const isCorrection = stepOrigin.origin === "correction";
  const firstDocument = { application: 0, feed: 1, correction: 1, import: instruments.length }[stepOrigin.origin];
  const isRewrite = stepOrigin.origin === "feed" && instruments.at(-1) === rewriteMark;

  return {
    ...stepOrigin,
    ...(isCorrection && { mistake: parseMistake(instruments[0]) }),
    sources: isCorrection ? [] : instruments.slice(0, firstDocument),
    documents: instruments.slice(firstDocument, isRewrite ? -1 : undefined),
    isRewrite,
    setsScan: change.some((operation) => operation.verb === "set" && operation.field === "counter-scan"),
  };
}

/** Whether the file is one of the step's documents, or its source. */
export function namesFile({ sources, documents }: StepMeaning, hash: Hash): boolean {
  return documents.includes(hash) || sources.includes(hash);
}
