/** The audit of declared collections: each difference that `compareCollection` finds, in words. */

import { encodeHex, sha256 } from "@attestry/core";
import type { AuditValue } from "@attestry/core/client";
import { toBoundedText } from "@attestry/core/internal/audit";
import { describeOversized, differingColumns, type OversizedValue } from "@attestry/platform/internal/sql";
import type { AuditFinding } from "../audit/finding.ts";
import type { Collection, CollectionDeclaration, CollectionSources, RowFinding } from "./collection.ts";
import { compareCollection, findUnstorable, isAsExpected, type RowComparison } from "./compare-rows.ts";
import { rowKeyOf, withoutSecrets } from "./stored-rows.ts";

/**
 * Changes nothing, and may run beside the notary.
 * @param onTolerated is given the differences that are no findings
 * @throws as `compareCollection`
 */
export async function* auditCollections<TSources extends CollectionSources>(
  collections: readonly Collection<object, TSources>[],
  sources: TSources,
  onTolerated?: (collection: CollectionDeclaration<object>, difference: RowComparison) => void,
): AsyncGenerator<AuditFinding> {
  for (const collection of collections) {
    const isFile = (await sources.tablesOf(collection.schema))?.dialect.name === "sqlite";
    const storageName = (isFile && collection.schema.file?.name) || "the database";
    for await (const difference of compareCollection(collection, sources)) {
      if (isAsExpected(difference)) continue;
      if (difference.expected.isTolerated) onTolerated?.(collection, difference);
      else
        yield* toFindings(collection, difference, storageName, await findUnstorable(collection, sources, difference));
    }
  }
}

/** The row's name. The log's values are preferred to the stored ones. */
export function rowNameOf(collection: CollectionDeclaration<object>, { target, expected }: RowComparison): string {
  return expected.name ?? collection.describeRow({ ...target, ...expected.row });
}

const codeByProblem = {
  changed: "item-changed",
  signature: "item-changed",
  unreadable: "item-changed",
  missing: "item-missing",
  extra: "item-inserted",
  moved: "item-replaced",
  older: "item-restored",
} as const;

type CodedRowFinding = Omit<RowFinding, "code"> & {
  readonly code?: RowFinding["code"] | (typeof codeByProblem)[keyof typeof codeByProblem];
};

const withheld: AuditValue = { status: "withheld" };

function toFindings(
  collection: CollectionDeclaration<object>,
  difference: RowComparison,
  storageName: string,
  unstorable: OversizedValue | undefined,
): AuditFinding[] {
  const { findingKind, table, columnLabels = {}, secondaryColumns = [], secretColumns = [] } = collection;
  const { target, stored, expected } = difference;
  const row = { ...target, ...expected.row };
  const keyEntries = Object.entries(rowKeyOf(collection, row)).map(([column, value]) => [
    column,
    formatValue(column, value),
  ]);
  const location = {
    ...(collection.locationOf?.(row) ?? { table, ...Object.fromEntries(keyEntries) }),
    ...expected.at,
  };
  const name = rowNameOf(collection, difference).replace(/^./, (first) => first.toUpperCase());
  const entry = expected.name === undefined ? expected.at?.["entry"] : undefined;
  const entryReference = entry === undefined ? "" : ` See entry ${entry} of the log.`;
  const repairHint = `Run attestry repair${expected.status === "lost" ? " --from BACKUP" : ""}.`;
  const sharedName = collection.schema.tables[table]?.sharedName ?? table;
  const hint =
    unstorable === undefined
      ? repairHint
      : `It is too long for SQL Server: ${describeOversized(sharedName, unstorable)}. There, have the database's owner widen that column first. ${repairHint}`;
  const toFinding = ({ problem, description, code = codeByProblem[problem] }: CodedRowFinding): AuditFinding => ({
    code,
    record: findingKind,
    problem,
    at: location,
    message: `${name} ${description}.${entryReference} ${hint}`,
  });
  if (expected.finding !== undefined) return [toFinding(expected.finding)];
  if (stored === undefined) return [toFinding({ problem: "missing", description: `is missing from ${storageName}` })];
  if (expected.status === "absent")
    return [toFinding({ problem: "extra", description: `was inserted into ${storageName}, or changed there` })];
  if (expected.row === undefined)
    return [toFinding({ problem: "changed", description: `differs from the one in ${storageName}` })];

  const storedRow = withoutSecrets(collection, stored);
  const expectedRow = withoutSecrets(collection, expected.row);
  const columns = [...differingColumns(stored, expected.row), ...(expected.unrecoverableColumns ?? [])];
  const primaryColumns = columns.filter((column) => !secondaryColumns.includes(column));
  return (primaryColumns.length > 0 ? primaryColumns : columns.slice(0, 1)).map((column) => {
    const field = columnLabels[column] ?? column.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
    const isExpectedValueKnown = column in expectedRow && column !== "seal";
    const texts = {
      found: formatValue(column, storedRow[column]),
      expected: isExpectedValueKnown ? formatValue(column, expectedRow[column]) : "the one that the notary wrote",
    };
    const description = `in ${storageName} was edited: ${field} is ${texts.found}, not ${texts.expected}`;
    const values = {
      logged: isExpectedValueKnown ? toAuditValue(column, expectedRow[column]) : ({ status: "unknown" } as const),
      stored: toAuditValue(column, storedRow[column]),
    };
    const isSecret = secretColumns.includes(column);
    const differences = [
      { field: "fields", about: field, ...(isSecret ? { logged: withheld, stored: withheld } : values) },
    ];
    return { ...toFinding({ problem: "changed", description }), ...texts, differences, at: { ...location, field } };
  });
}

/** The most bytes that a finding shows. Of more, it shows the hash. */
const maxShownBytes = 64;

function formatValue(column: string, value: unknown): string {
  if (value instanceof Uint8Array)
    return value.length > maxShownBytes ? `of SHA-256 ${encodeHex(sha256(value))}` : encodeHex(value) || "empty";
  if (typeof value === "number" && column.endsWith("_at")) return new Date(value * 1000).toJSON() ?? String(value);
  return value === null || value === undefined ? "none" : toBoundedText(JSON.stringify(value));
}

function toAuditValue(column: string, value: unknown): AuditValue {
  if (value === null || value === undefined) return { status: "none" };
  return { status: "shown", text: typeof value === "string" ? toBoundedText(value) : formatValue(column, value) };
}
