/**
 * A scan's report (docs/format/guard.md): how many rows changed, and which alarms it raised. It contains no row's key
 * or values.
 */
import { looseObject, v } from "../json/json-schema.ts";
import { countSchema, createDocumentParser, hashSchema, stringSchema } from "./document-schemas.ts";

export interface RowCounts {
  readonly rows: number;
  readonly added: number;
  readonly changed: number;
  readonly removed: number;
}

export type ChangeKind = "added" | "changed" | "removed";

/** Findings of one kind in one table. */
export interface ScanFinding {
  /** A code from `finding-reasons.ts`. Readers show an unknown code unchanged. */
  readonly reason: string;
  /** Null if it concerns the whole guard. */
  readonly table: string | null;
  readonly columns: readonly string[];
  /** How many row changes it concerns. */
  readonly rows: number;
  /** For a group of like changes: what happened to its rows, and whether it stands out among its table's changes. */
  readonly kind?: ChangeKind;
  readonly isOdd?: boolean;
  /** If it sums up findings that a limit left out: how many. */
  readonly more?: number;
  /** Names and types from the source's catalogue, such as `policy liens` or `price → amount`. Never a row's value. */
  readonly detail?: string;
}

export interface ScanReport {
  /** Random, so that the report cannot be guessed from its hash. */
  readonly salt: string;
  /** Seconds until the next scan is due, if the guard runs as a service. */
  readonly every: number | null;
  /** Seconds by which the source was behind when it was read, as an export or a replica may be. Absent for none. */
  readonly age?: number | undefined;
  /** Whether any change of a row could have raised an alarm, by a rule or for lack of a voucher. Absent if not stated. */
  readonly hasRules?: boolean | undefined;
  readonly tables: readonly (RowCounts & { readonly name: string })[];
  readonly alarms: readonly ScanFinding[];
  /** Findings that people should know of, but that raise no alarm. */
  readonly notices: readonly ScanFinding[];
  /** A keyed hash of the list of changed rows, which stays with the guard. */
  readonly changes: string;
}

const reportFormat = "attestry-guard-report/1";

export function encodeScanReport(report: ScanReport): string {
  return JSON.stringify({ format: reportFormat, ...report });
}

const findingSchema = looseObject({
  reason: stringSchema,
  table: v.nullable(stringSchema),
  columns: v.array(stringSchema),
  rows: countSchema,
  kind: v.exactOptional(v.picklist(["added", "changed", "removed"])),
  isOdd: v.exactOptional(v.boolean()),
  more: v.exactOptional(countSchema),
  detail: v.exactOptional(stringSchema),
});

/** @throws MALFORMED_PROOF_FILE */
export const parseScanReport: (text: string) => ScanReport = createDocumentParser(
  reportFormat,
  looseObject({
    salt: hashSchema,
    every: v.nullable(countSchema),
    age: v.optional(countSchema),
    hasRules: v.optional(v.boolean()),
    tables: v.array(
      looseObject({
        name: stringSchema,
        rows: countSchema,
        added: countSchema,
        changed: countSchema,
        removed: countSchema,
      }),
    ),
    alarms: v.array(findingSchema),
    notices: v.array(findingSchema),
    changes: hashSchema,
  }),
);
