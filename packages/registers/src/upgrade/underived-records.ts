/** Records that could not be derived when the log first got facts, because one of their steps was missing. */
import { equalBytes } from "@attestry/core";
import type { ItemId } from "@attestry/notary/internal/collections";
import type { Fact } from "@attestry/notary/internal/map";
import type { LogFacts } from "../store/state/register-log-writer.ts";
import type { RegisterProver } from "../store/state/register-prover.ts";

/** The value of such a record's fact. No row matches it. */
export const underivedValue: Uint8Array = new Uint8Array(32).fill(255);

interface RegisterDamage {
  readonly prover: RegisterProver;
  /** The items whose rows do not match the log, by their facts' names. */
  readonly damagedItems: ReadonlyMap<string, ItemId>;
  /** The item's value as the log's steps make it, if they do. */
  deriveValue?(item: ItemId): Promise<unknown>;
}

/** After a repair, states the real fact of each such record whose steps are complete now. Returns whether there was any. */
export async function writeDerivedFacts(
  { damagedItems, prover, deriveValue }: RegisterDamage,
  logFacts: LogFacts,
): Promise<boolean> {
  let isChanged = false;
  for (const [name, item] of damagedItems) {
    const [{ value }] = (await prover.readFacts([name])) as [Fact];
    const derivedValue =
      value !== undefined && equalBytes(value, underivedValue) ? await deriveValue?.(item) : undefined;
    if (derivedValue !== undefined) await logFacts(item.register, new Map([[name, derivedValue]]));
    isChanged ||= derivedValue !== undefined;
  }
  return isChanged;
}
