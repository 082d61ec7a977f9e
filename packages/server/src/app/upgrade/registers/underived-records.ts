/** Records that could not be derived when the log first got facts, because one of their steps was missing. */
import { equalBytes } from "@attestry/core";
import type { Fact } from "@attestry/notary/internal/map";
import type { RegistersUpgrade } from "@attestry/registers/internal/store";

/** The value of such a record's fact. No row matches it. */
export const underivedValue: Uint8Array = new Uint8Array(32).fill(255);

/** States the real fact of each such record whose steps are complete now. */
export const writeDerivedFacts: RegistersUpgrade["completeAfterRepair"] = async (
  { damagedItems, prover, deriveValue },
  logFacts,
) => {
  let isChanged = false;
  for (const [name, item] of damagedItems) {
    const [{ value }] = (await prover.readFacts([name])) as [Fact];
    const derivedValue =
      value !== undefined && equalBytes(value, underivedValue) ? await deriveValue?.(item) : undefined;
    if (derivedValue !== undefined) await logFacts(item.register, new Map([[name, derivedValue]]));
    isChanged ||= derivedValue !== undefined;
  }
  return isChanged;
};
