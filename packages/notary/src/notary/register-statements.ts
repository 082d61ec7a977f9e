/** Registers the statements of a request: admits each by itself, sequences them together, and answers with one head. */
import { isAttestryError } from "@attestry/core";
import type { Logger } from "pino";
import type { StatementSource } from "../log/admission.ts";
import type { SequencedEntry } from "../log/sequencer.ts";
import type { CurrentHead } from "../log/store/log-store.ts";
import { type Decision, type DecisionDeps, decideStatements } from "./decide-statements.ts";
import type { Metrics } from "./metrics/notary-metrics.ts";
import type { WitnessClient } from "./witness/witness-client.ts";

/** The result for one statement of a request. */
export type RegistrationOutcome =
  { readonly index: number; readonly leafHash: Uint8Array; readonly isNew: boolean } | { readonly error: unknown };

export interface RegistrationResult {
  /** The outcomes, in the order of the statements. */
  readonly outcomes: readonly RegistrationOutcome[];
  /** A durable head that covers all the registered statements, cosigned if witnesses answered in time. */
  readonly head: CurrentHead;
}

export interface RegistrationDeps extends DecisionDeps {
  readonly metrics: Metrics;
  readonly logger: Logger;
  readonly getWitnessClient: () => WitnessClient | undefined;
  /** The most milliseconds that an answer waits for cosignatures. */
  readonly witnessTimeoutMs: number;
}

export function createRegistration(
  deps: RegistrationDeps,
): (statements: readonly Uint8Array[], origin?: StatementSource) => Promise<RegistrationResult> {
  const { sequencer, metrics, logger, getWitnessClient, witnessTimeoutMs } = deps;
  for (const outcome of ["new", "known"]) metrics.registrations.inc({ outcome }, 0); // so that the time series starts at zero

  function countRefusals(decisions: readonly Decision[]): void {
    for (const result of decisions) {
      if (!("error" in result)) continue;
      if (isAttestryError(result.error)) metrics.refusals.inc({ code: result.error.code });
      else logger.error({ err: result.error }, "admission failed");
    }
  }

  function countRegistrations(sequenced: readonly SequencedEntry[]): void {
    const newCount = sequenced.filter((result) => result.isNew).length;
    if (newCount > 0) metrics.registrations.inc({ outcome: "new" }, newCount);
    if (newCount < sequenced.length) metrics.registrations.inc({ outcome: "known" }, sequenced.length - newCount);
  }

  /** Returns a head that covers all these entries: a cosigned one if it comes in time, or else the newest of theirs. */
  async function awaitCoveringHead(sequenced: readonly SequencedEntry[]): Promise<CurrentHead> {
    const [first, ...rest] = sequenced;
    if (first === undefined) return sequencer.head;
    let newestHead = first.head;
    for (const { head } of rest) if (head.size > newestHead.size) newestHead = head;
    const client = getWitnessClient();
    if (client === undefined) return newestHead;
    return (await client.awaitCosigned(newestHead.size, witnessTimeoutMs)) ?? newestHead;
  }

  return async (statements, source = {}) => {
    const startedAt = performance.now();
    const decisions = await decideStatements(deps, statements, source);

    const sequenced = decisions.filter((decision) => "index" in decision);
    countRefusals(decisions);
    countRegistrations(sequenced);
    const outcomes = decisions.map((decision): RegistrationOutcome => {
      if ("error" in decision) return decision;
      return { index: decision.index, leafHash: decision.leafHash, isNew: decision.isNew };
    });

    const head = await awaitCoveringHead(sequenced);
    const seconds = (performance.now() - startedAt) / 1000;
    for (let request = 0; request < (source.requestCount ?? 1); request++) metrics.registrationSeconds.observe(seconds);
    return { outcomes, head };
  };
}
