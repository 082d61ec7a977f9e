/**
 * The registers' tables as collections, for the audit and the repair of their stored rows. Items that are missing, or that
 * span several rows, are found by `lacking.ts`.
 */
import { encodeHex } from "@attestry/core";
import { createSealCheck } from "../../keys/seal.ts";
import type { Collection, Sources, TablesOf } from "../../log/state/collection.ts";
import { keyOfRow, primaryKeys, type TableName, withOwnNames } from "../store/raw-rows.ts";
import { type RegisterTables, registersSchema } from "../store/schema.ts";
import type { Examiner } from "./examiner.ts";
import { rules } from "./row-rules.ts";

export interface RegisterSources extends Sources {
  readonly on: Examiner;
  /** Whether the row belongs to something that has been reported already. */
  readonly isReported?: ((row: { register?: string; record?: string; entry?: number }) => boolean) | undefined;
}

export function sourcesOf(on: Examiner, isReported?: RegisterSources["isReported"]): RegisterSources {
  const tables = (async () => on.store.tables) as TablesOf; // every collection here has the same schema
  return { on, isReported, tables, own: on.state, isSealed: createSealCheck(on.state.keys) };
}

const derivedTables: readonly TableName[] = ["touched", "records", "found_by", "likenesses", "places", "also_about", "news", "extracts", "ordered", "deliveries"]; // biome-ignore format: one line

/** For each table, the values that may make a damaged row right again. Any other damaged row is removed. */
const corrections: {
  readonly [T in TableName]?: (on: Examiner, row: RegisterTables[T]) => Partial<RegisterTables[T]>;
} = {
  applications: () => ({ seal: "" }), // one that is in the log needs no seal
  secrets: searchKeyOf,
  applied_secrets: searchKeyOf,
};

function searchKeyOf({ secrets, store }: Examiner, { digest, sealed }: RegisterTables["secrets"]) {
  try {
    const resealed = secrets?.sealAs(digest, secrets.unseal(digest, sealed));
    return resealed ? { look_up: resealed.lookUp ?? (store.isShared ? new Uint8Array() : null) } : {};
  } catch {
    return {}; // harmless: probe
  }
}

/** The most rows that a rule gets, since it may name them all in one query. */
const mostAtOnce = 400;

function declare<T extends TableName>(table: T): Collection<RegisterTables[T], RegisterSources> {
  type Row = RegisterTables[T];
  async function screen(rows: readonly Row[], { on }: RegisterSources): Promise<boolean[]> {
    const fitting: boolean[] = [];
    for (let at = 0; at < rows.length; at += mostAtOnce)
      fitting.push(...(await rules[table](on, withOwnNames(table, rows.slice(at, at + mostAtOnce)))));
    return fitting;
  }
  const keyTexts = (row: Partial<Row>): [string, string][] =>
    Object.entries(keyOfRow(table, row as Row)).map(([column, value]) => [
      column,
      value instanceof Uint8Array ? encodeHex(value) : String(value),
    ]);
  return {
    schema: registersSchema,
    table,
    key: primaryKeys[table],
    trust: derivedTables.includes(table) ? "derived" : "logged",
    record: "casework",
    secrets: ["sealed"],
    name: (row) =>
      `a row of the registers' table ${table} (${keyTexts(row)
        .map((pair) => pair.join(" "))
        .join(", ")})`,
    at: (row) => ({ table, ...Object.fromEntries(keyTexts(row)) }),
    screen,
    async expect(_wanted, { stored }, sources) {
      if (stored === undefined || sources.isReported?.(stored as object)) return { is: "any" };
      const isRight = async (row: Row): Promise<boolean> => (await screen([row], sources))[0] === true;
      await sources.on.prover.settled(); // a row is written after its entry
      if (await isRight(stored)) return { is: "any" };
      const finding = { problem: "extra", says: "was added or changed: the log does not account for it" } as const;
      const row = corrections[table]?.(sources.on, stored);
      return row && (await isRight({ ...stored, ...row }))
        ? { is: "present", row, finding }
        : { is: "absent", finding };
    },
  };
}

export const registerCollections: readonly Collection<object, RegisterSources>[] = (
  Object.keys(rules) as TableName[]
).map(declare);
