/** Names what changed in the catalogue since the last scan: one finding for each change of a definition. */
import { hash } from "node:crypto";
import type { ScanFinding } from "@attestry/core/row";
import { type Definition, qualifiedNameOf, type SourceTable } from "../sources/snapshot.ts";
import type { KnownColumn, KnownTable } from "./known-catalogue.ts";
import type { GuardedColumn, TableLayout } from "./table-layout.ts";

export interface CatalogueFindings {
  readonly alarms: ScanFinding[];
  readonly notices: ScanFinding[];
}

export function createFinding(
  reason: string,
  table: string | null,
  columns: readonly string[] = [],
  detail = "",
): ScanFinding {
  return { reason, table, columns, rows: 0, ...(detail !== "" && { detail }) };
}

export function hashDefinitions(definitions: readonly Definition[]): Definition[] {
  const hashText = (text: string): string => hash("sha256", text, "base64url");
  return definitions.map(({ kind, name, text, version }) => ({
    kind,
    name,
    text: hashText(text),
    version: version && hashText(version),
  }));
}

/** Constraints and defaults change no row that the application sees, and neither does a further view or function. */
function raisesAlarm(kind: Definition["kind"], change: string): boolean {
  if (kind === "constraint" || kind === "column") return false;
  return kind === "function" ? change === "changed" : kind !== "view" || change !== "added";
}

/** `previous` and `current` are as `hashDefinitions` returns them. */
export function compareDefinitions(
  findings: CatalogueFindings,
  table: string | null,
  previous: readonly Definition[],
  current: readonly Definition[],
): void {
  const labelOf = ({ kind, name }: Definition): string => `${kind} ${name}`;
  function addFinding(definition: Definition, change: string): void {
    // A column that comes or goes has a finding of its own.
    if (definition.kind === "column" && change !== "changed") return;
    const list = raisesAlarm(definition.kind, change) ? findings.alarms : findings.notices;
    list.push(createFinding(`definition-${change}`, table, [], labelOf(definition)));
  }
  const previousByLabel = new Map(previous.map((definition) => [labelOf(definition), definition]));
  for (const definition of current) {
    const previousDefinition = previousByLabel.get(labelOf(definition));
    previousByLabel.delete(labelOf(definition));
    if (previousDefinition === undefined) addFinding(definition, "added");
    else if (
      previousDefinition.text !== definition.text &&
      (definition.version === undefined || previousDefinition.version !== definition.version)
    )
      addFinding(definition, "changed");
  }
  for (const definition of previousByLabel.values()) addFinding(definition, "removed");
}

/** @param isSameSource false if the database was restored, so that ids say nothing */
export function compareTables(
  findings: CatalogueFindings,
  previous: KnownTable,
  current: KnownTable,
  isSameSource: boolean,
): void {
  const { name } = current;
  const oldPath = previous.at && qualifiedNameOf(previous.at);
  const newPath = qualifiedNameOf(current.at ?? current);
  const moveDetail = oldPath === undefined || oldPath === newPath ? "" : `${oldPath} → ${newPath}`;
  if (isSameSource && previous.id !== undefined && previous.id !== current.id)
    findings.alarms.push(createFinding("table-replaced", name, [], moveDetail));
  else if (moveDetail !== "") findings.alarms.push(createFinding("table-renamed", name, [], moveDetail));
  const shadows = current.namesakes?.filter((namesake) => previous.namesakes?.includes(namesake) === false) ?? [];
  if (shadows.length > 0 && moveDetail === "")
    findings.alarms.push(createFinding("table-shadowed", name, [], shadows.join(", ")));
  if (previous.partitions !== undefined) {
    const keyOf = (partition: NonNullable<SourceTable["partitions"]>[number]): string =>
      isSameSource ? partition.id : partition.name;
    const oldPartitions = previous.partitions;
    const newPartitions = current.partitions ?? [];
    for (const [reason, partitions, otherPartitions] of [
      ["partition-added", newPartitions, oldPartitions],
      ["partition-removed", oldPartitions, newPartitions],
    ] as const) {
      const otherKeys = new Set(otherPartitions.map(keyOf));
      for (const partition of partitions)
        if (!otherKeys.has(keyOf(partition))) findings.notices.push(createFinding(reason, name, [], partition.name));
    }
  }
  // A new type also changes the text of the column's default.
  const types = new Map(previous.columns.map((column) => [column.name, column.type]));
  const retypedColumns = new Set(
    current.columns.flatMap((column) => (types.get(column.name) === column.type ? [] : column.name)),
  );
  const comparedDefinitions = current.definitions?.filter(
    (definition) => definition.kind !== "column" || !retypedColumns.has(definition.name),
  );
  if (previous.definitions !== undefined)
    compareDefinitions(findings, name, previous.definitions, comparedDefinitions ?? []);
}

/** Whether another column now has the name of the stored one. */
export function isReplaced({ storedIndex, identityIndex }: GuardedColumn): boolean {
  return storedIndex >= 0 && identityIndex !== undefined && identityIndex !== storedIndex;
}

export function compareColumns(
  findings: CatalogueFindings,
  { columns: storedColumns }: KnownTable,
  layout: TableLayout,
): void {
  const storedColumnOf = ({ storedIndex }: GuardedColumn): KnownColumn => storedColumns[storedIndex] as KnownColumn;
  const keptColumns = layout.columns.filter(
    ({ storedIndex, contentOf }) => storedIndex >= 0 && contentOf === undefined,
  );
  const renamed = keptColumns.filter((column) => storedColumnOf(column).name !== column.name);
  const retyped = keptColumns.filter((column) => storedColumnOf(column).type !== column.type);
  const continuedIndexes = new Set(
    layout.columns.flatMap(({ storedIndex, identityIndex }) => [storedIndex, identityIndex]),
  );
  const lostColumns = storedColumns.filter(
    ({ name, contentOf }, index) =>
      !continuedIndexes.has(index) && contentOf === undefined && !layout.ignoredColumns.includes(name),
  );
  const isWithheld = ({ name }: KnownColumn): boolean => layout.withheldColumns.includes(name);

  const differences: [reason: string, columns: KnownColumn[], details?: string[]][] = [
    ["column-renamed", renamed, renamed.map((column) => `${storedColumnOf(column).name} → ${column.name}`)],
    ["column-retyped", retyped, retyped.map((column) => `${storedColumnOf(column).type} → ${column.type}`)],
    ["column-replaced", keptColumns.filter((column) => isReplaced(column) && !renamed.includes(column))],
    ["column-withheld", lostColumns.filter(isWithheld)],
    ["column-removed", lostColumns.filter((column) => !isWithheld(column))],
    ["column-added", layout.columns.filter(({ storedIndex }) => storedIndex < 0)],
  ];
  for (const [reason, columns, details] of differences) {
    const names = columns.map(({ name }) => name);
    const list = reason === "column-added" ? findings.notices : findings.alarms;
    if (names.length > 0) list.push(createFinding(reason, layout.name, names, details?.join(", ")));
  }
}
