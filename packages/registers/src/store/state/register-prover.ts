/** The check of the registers' rows against the log. No row is used without passing through it. */

import {
  createItemProver,
  type ItemDraft,
  type ItemId,
  type ItemProver,
  type ReadScope,
} from "@attestry/notary/internal/collections";
import type { Fact, NotaryState } from "@attestry/notary/internal/map";
import type { ItemKind, ItemValues, RegisterStore } from "../register-store.ts";
import { readItems } from "../tables/item-kinds.ts";
import type { BlindingSecret } from "./blinding.ts";
import { parseTally, type RegisterTally, tallyFactName, toStoredItem } from "./register-facts.ts";

export type RegisterProver = ItemProver<ItemValues>;
export type RegisterDraft = ItemDraft<ItemValues>;

interface ProverDeps extends Pick<RegisterProver, "waitForWrites"> {
  readonly store: RegisterStore;
  readonly notaryState: NotaryState;
  readonly blinding: BlindingSecret;
}

export function createProver(
  { store, notaryState, blinding, waitForWrites }: ProverDeps,
  scope?: ReadScope,
): RegisterProver {
  const deps = { notaryState, waitForWrites, findFactStore: blinding.findFactStore, toStoredItem };
  return createItemProver<ItemValues>({ ...deps, readStoredValues: (...query) => readItems(store, ...query) }, scope);
}

export async function readTally(prover: RegisterProver, register: string): Promise<RegisterTally> {
  return parseTally((await prover.readFacts([tallyFactName(register)]))[0] as Fact);
}

/** Loads the item, and gives it its next value in the draft. */
export async function updateDraft<K extends ItemKind>(
  draft: RegisterDraft,
  item: ItemId<K>,
  updateValue: (value: ItemValues[K] | undefined) => ItemValues[K],
): Promise<void> {
  await draft.load(item.kind, item.register, [item.id]);
  draft.set(item, updateValue(draft.get(item)));
}
