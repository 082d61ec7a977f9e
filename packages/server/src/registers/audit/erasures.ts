/** Finds erased values that are in the store again, as happens when an old backup is restored. */
import { type Hash, isByName, parseErasure, parseRegisteredStep, parseStep, partiesIn } from "@attestry/core/register";
import type { Finding } from "../../log/audit/finding.ts";
import type { RegisterStore } from "../store.ts";
import { cure } from "./records.ts";

/** Call `add` for each erasure and `afterStep` for each step, in the log's order. */
export interface ErasureWatch {
  /** @returns how many values the erasure names */
  add(entry: number, erasure: Uint8Array): Promise<number>;
  /**
   * Drops the findings about those of the step's parties that have keys. Such a party's name is stored under the
   * party's hash, so the step may store a new name there. The audit in `tables.ts` checks that the stored name is not
   * the erased one.
   */
  afterStep(registered: Uint8Array): void;
  findings(): Iterable<Finding>;
}

export function watchErasures(store: RegisterStore): ErasureWatch {
  const returned = new Map<Hash, Finding>();
  return {
    async add(entry, erasure) {
      const { register, record, digests } = parseErasure(erasure);
      const message = `What an order erased of record ${record} is in ${store.location} again. ${cure}`;
      const finding = { record: "record", problem: "extra", at: { register, record, entry }, message } as const;
      for (const hash of (await store.readSecrets(digests)).keys()) returned.set(hash, finding);
      return digests.length;
    },
    afterStep(registered) {
      if (returned.size === 0) return;
      const { change } = parseStep(parseRegisteredStep(registered).step);
      for (const party of partiesIn(change)) if (!isByName(party)) returned.delete(party);
    },
    findings: () => new Set(returned.values()),
  };
}
