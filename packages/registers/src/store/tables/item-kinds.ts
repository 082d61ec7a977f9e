/** Reads and writes items of any of the declared kinds (`items.ts`). */

import {
  type ItemValueChange as Change,
  checkItemFits,
  type ItemDefinition,
  type ItemStorage,
  ownedTablesOf,
  readItems as read,
  writeItems,
} from "@attestry/notary/internal/collections";
import type { DatabaseSchema } from "@attestry/platform/internal/db";
import { readWidths } from "@attestry/platform/internal/sql";
import * as declared from "./items.ts";
import { type RegisterTables, registersSchema } from "./register-schema.ts";
import type { RegisterSql } from "./store-types.ts";

/** The units of a register's state that each have a fact in the log, by kind. Each has an id within its register. */
export type ItemValues = {
  [K in keyof typeof declared]: (typeof declared)[K] extends ItemDefinition<infer Value, RegisterTables>
    ? Value
    : never;
};

export type ItemKind = keyof ItemValues;

/** An item's next value. */
export type RegisterItemChange<K extends ItemKind = ItemKind> = Change<ItemValues, K>;

export const itemKinds: { readonly [K in ItemKind]: ItemDefinition<ItemValues[K], RegisterTables> } = { ...declared };

/** Nothing that is read here is checked yet. */
export function readItems<K extends ItemKind>(
  sql: RegisterSql,
  kind: K,
  register: string,
  ids: readonly string[],
): Promise<Map<string, ItemValues[K]>> {
  return read(sql, registersSchema as DatabaseSchema, itemKinds[kind], register, ids);
}

/** Call it within a transaction. */
export function writeItem<K extends ItemKind>(sql: RegisterSql, change: RegisterItemChange<K>): Promise<void> {
  return writeItems(sql, itemKinds[change.kind], change.register, new Map([[change.id, change.value]]));
}

/** Whether a change of this item must be stored with its entry. Lists have no rows, and records come with their step. */
export function hasOwnRows<K extends ItemKind>({ kind }: { readonly kind: K }): boolean {
  return kind !== "record" && ownedTablesOf(itemKinds[kind]).length > 0;
}

export async function loadItemStorage(): Promise<ItemStorage<ItemValues>> {
  const widths = await readWidths(registersSchema);
  return {
    hasOwnRows,
    checkFits: ({ kind, register, id }, value, previousValue) =>
      checkItemFits(widths, itemKinds[kind], { register, id, value }, previousValue),
  };
}
