/**
 * Decides which of the source's tables each guarded one is. The name comes first, with the schema that it had when the
 * settings were made, since the application reads by names. If nothing has that name, the table's identity finds it.
 */
import { tableSettingsOf } from "../default-rules.ts";
import { type GuardSettings, isIgnored, type TableSettings, usageError } from "../guard-settings.ts";
import { type Drivers, openSnapshot } from "../sources/open-snapshot.ts";
import { qualifiedNameOf, type Relation, type Snapshot, type SourceTable } from "../sources/snapshot.ts";
import type { KnownCatalogue, KnownTable, TablePath } from "./known-catalogue.ts";

export interface LocatedTable {
  /** For a table that was noticed later, it has only a name and, from its second scan on, the default rules. */
  readonly settings: TableSettings;
  readonly knownTable: KnownTable | undefined;
  /** Undefined if the source does not have it. */
  readonly table: SourceTable | undefined;
  readonly namesakes: readonly string[];
}

export type LocateSettings = Pick<
  GuardSettings,
  "source" | "passwordFile" | "encoding" | "tables" | "all" | "ignore" | "defaultRules"
>;

type TableMatch = Omit<LocatedTable, "table" | "namesakes"> & { relation?: Relation | undefined };

/** Opens a snapshot of the guarded tables. The caller closes it. @throws as `openSnapshot` */
export async function openTableSnapshot(
  settings: LocateSettings,
  catalogue: KnownCatalogue,
  drivers: Drivers,
  scratchFolder: string,
): Promise<{
  readonly snapshot: Snapshot;
  readonly locatedTables: readonly LocatedTable[];
  readonly sourceRelations: readonly Relation[];
}> {
  let matches: readonly TableMatch[] = [];
  let sourceRelations: readonly Relation[] = [];
  function chooseRelations(relations: readonly Relation[], source?: string): Relation[] {
    matches = matchRelations(settings, catalogue, relations, source === catalogue.source);
    sourceRelations = relations;
    return [...new Set(matches.flatMap(({ relation }) => relation ?? []))];
  }
  const snapshot = await openSnapshot(settings, chooseRelations, drivers, scratchFolder);
  const tables = new Map(snapshot.tables.map((table) => [pathKeyOf(table), table]));
  const byName = Map.groupBy(sourceRelations, ({ name }) => name);
  const located = matches.map(({ relation, ...match }) => ({
    ...match,
    table: relation && tables.get(pathKeyOf(relation)),
    namesakes: relation
      ? (byName.get(relation.name) ?? []).filter((namesake) => namesake !== relation).map(qualifiedNameOf)
      : [],
  }));
  return { snapshot, locatedTables: pairRenamedTables(located), sourceRelations };
}

/** The tables that `all` leaves out, since their rows are in another source. */
export function listUnguardedLinks(
  { all, ignore }: Pick<LocateSettings, "all" | "ignore">,
  sourceRelations: readonly Relation[],
  locatedTables: readonly LocatedTable[],
): string[] {
  const guardedPaths = new Set(locatedTables.map(({ table }) => table && pathKeyOf(table)));
  return sourceRelations
    .filter((relation) => all && relation.isLink && !guardedPaths.has(pathKeyOf(relation)))
    .filter((relation) => !isIgnored(ignore, [relation.name, qualifiedNameOf(relation)], undefined))
    .map(qualifiedNameOf);
}

export function pathKeyOf({ schema, name }: TablePath): string {
  return JSON.stringify([schema, name]);
}

function matchRelations(
  settings: LocateSettings,
  catalogue: KnownCatalogue,
  sourceRelations: readonly Relation[],
  areIdsValid: boolean,
): TableMatch[] {
  const knownTables = new Map(catalogue.tables.map((knownTable) => [knownTable.name, knownTable]));
  const names = new Set(settings.tables.map(({ name }) => name));
  const isNotIgnored = (name: string, path: TablePath): boolean =>
    !isIgnored(settings.ignore, [name, qualifiedNameOf(path)], undefined);
  const discoveredTables = catalogue.tables.filter(
    (knownTable) =>
      settings.all && !names.has(knownTable.name) && isNotIgnored(knownTable.name, knownTable.at ?? knownTable),
  );
  const matches = [...settings.tables, ...discoveredTables.map(({ name }) => tableSettingsOf(settings, name))].map(
    (table): TableMatch => ({ settings: table, knownTable: knownTables.get(table.name) }),
  );
  const byPath = new Map(sourceRelations.map((relation) => [pathKeyOf(relation), relation]));
  const byId = new Map(
    sourceRelations.flatMap((relation) => (areIdsValid && relation.id !== undefined ? [[relation.id, relation]] : [])),
  );
  const relationAt = (path: TablePath | undefined): Relation | undefined => path && byPath.get(pathKeyOf(path));
  for (const match of matches) {
    const { called, schema } = match.settings;
    const [name, home] = called === undefined ? [match.settings.name, match.knownTable?.home] : [called];
    if (schema !== undefined)
      match.relation = relationAt({ schema, name }) ?? relationAt({ schema, name: name.slice(schema.length + 1) });
    else
      match.relation =
        relationAt(home) ??
        (home?.schema === undefined ? (relationAt({ name }) ?? findRelationByName(sourceRelations, name)) : undefined);
  }
  const usedRelations = new Set(matches.map(({ relation }) => relation));
  for (const find of [
    (knownTable: KnownTable) => byId.get(knownTable.id ?? ""),
    (knownTable: KnownTable) => relationAt(knownTable.at),
  ])
    for (const match of matches) {
      const found = match.relation === undefined && match.knownTable !== undefined ? find(match.knownTable) : undefined;
      if (found === undefined || usedRelations.has(found)) continue;
      match.relation = found;
      usedRelations.add(found);
    }
  for (const { name } of discoveredTables) names.add(name);
  for (const relation of settings.all ? sourceRelations : []) {
    let name = relation.isInDefaultSchema ? relation.name : qualifiedNameOf(relation);
    if (relation.isView || usedRelations.has(relation) || !isNotIgnored(name, relation)) continue;
    while (names.has(name)) name = name === relation.name && relation.schema ? qualifiedNameOf(relation) : `${name}+`;
    names.add(name);
    matches.push({ settings: { name, rules: [] }, knownTable: undefined, relation });
  }
  return matches;
}

/** Finds `SCHEMA.TABLE`, or a bare name. If several schemas have that name, the default one is chosen. @throws USAGE */
function findRelationByName(sourceRelations: readonly Relation[], name: string): Relation | undefined {
  const findMatches = (normalize: (text: string) => string): Relation[] =>
    sourceRelations.filter(
      (relation) =>
        normalize(relation.name) === normalize(name) || normalize(qualifiedNameOf(relation)) === normalize(name),
    );
  const exactMatches = findMatches(String);
  const matches = exactMatches.length > 0 ? exactMatches : findMatches((text) => text.toLowerCase());
  const chosenRelation = matches.length === 1 ? matches[0] : matches.find((relation) => relation.isInDefaultSchema);
  if (chosenRelation !== undefined || matches[0] === undefined) return chosenRelation;
  throw usageError(`Several schemas have a table ${name}. Name one: --table ${qualifiedNameOf(matches[0])}`);
}

/** Without identities: if one table has just gone, and one with the same columns has come, it counts as renamed. */
export function pairRenamedTables(located: readonly LocatedTable[]): readonly LocatedTable[] {
  const shapeOf = ({ table, knownTable }: LocatedTable): string => {
    const guardedColumns = knownTable?.columns.filter(({ contentOf }) => contentOf === undefined) ?? [];
    const names = table?.columns.map(({ name }) => name) ?? [
      ...guardedColumns.map(({ name }) => name),
      ...(knownTable?.ignored ?? []),
    ];
    return JSON.stringify(names.sort());
  };
  const removedTables = located.filter(
    ({ table, knownTable }) => !table && knownTable && knownTable.id === undefined && !knownTable.fault,
  );
  if (removedTables.length === 0) return located;
  const addedByShape = Map.groupBy(
    located.filter(({ table, knownTable }) => table && !knownTable),
    shapeOf,
  );
  const pairs = new Map<LocatedTable, LocatedTable[]>();
  for (const [shape, [removed, secondRemoved]] of Map.groupBy(removedTables, shapeOf)) {
    const [added, secondAdded] = addedByShape.get(shape) ?? [];
    if (!removed || !added || secondRemoved || secondAdded || added.settings.rules.length > 0) continue;
    pairs.set(removed, [{ ...removed, table: added.table }]).set(added, []);
  }
  return located.flatMap((entry) => pairs.get(entry) ?? entry);
}
