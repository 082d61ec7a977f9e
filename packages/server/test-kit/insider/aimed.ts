import assert from "node:assert/strict";
import { encodeStep, parseStep } from "@attestry/core/register";
import type { Edit } from "./edits.ts";
import { type Scene, sale } from "./scene.ts";
import type { Row } from "./tables.ts";

/** Targeted edits that a real insider would try, and that random edits would seldom produce. */
export function aimedEdits({ registers, vault, earlier }: Scene, rows: ReadonlyMap<string, readonly Row[]>): Edit[] {
  function change(
    table: string,
    isMeant: (row: Row) => boolean,
    column: string,
    value: (row: Row) => Row[string],
  ): Edit {
    const row = rows.get(table)?.find(isMeant) ?? assert.fail(`no such row in ${table}`);
    return { table, kind: "change", column, ways: [{ removed: [row], added: [{ ...row, [column]: value(row) }] }] };
  }
  const isFrozen = (row: Row): boolean => row["record"] === "2";
  const isSale = (row: Row): boolean => row["register"] === "land" && row["number"] === registers.pending.application;
  const toThief = (row: Row): Buffer =>
    Buffer.from(encodeStep({ ...parseStep(row["step"] as Buffer), change: sale(registers.owner, registers.thief) }));
  return [
    change("records", isFrozen, "state", () => earlier.get("records")?.find(isFrozen)?.["state"] ?? null),
    change("applications", isSale, "step", toThief),
    change(
      "vault_object",
      (row) => row["id"] === vault.held.id,
      "holds",
      () => "[]",
    ),
    change(
      "credentials",
      (row) => row["name"] === "camera",
      "roles",
      () => "administrator",
    ),
  ];
}

/** Deletes the mortgage's step, the court's order and the hold's event, of which the log has only the hashes. */
export function losses({ registers, vault }: Scene, rows: ReadonlyMap<string, readonly Row[]>): Edit[] {
  function remove(table: string, isMeant: (row: Row) => boolean): Edit {
    const row = rows.get(table)?.findLast(isMeant) ?? assert.fail(`no such row in ${table}`);
    return { table, kind: "delete", ways: [{ removed: [row], added: [] }] };
  }
  return [
    remove("steps", (row) => row["register"] === "land" && row["number"] === registers.charge.application),
    remove("orders", (row) => row["number"] === "17"),
    remove("vault_custody", (row) => row["object_id"] === vault.held.id),
  ];
}
