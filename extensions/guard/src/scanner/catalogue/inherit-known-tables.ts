/** When a guard gets new settings: which known table each chosen one continues, whatever it is called in them. */
import { qualifiedNameOf, type Relation, type SourceTable } from "../sources/snapshot.ts";
import type { KnownCatalogue, KnownTable } from "./known-catalogue.ts";
import { type LocatedTable, pairRenamedTables, pathKeyOf } from "./locate-tables.ts";

/**
 * Gives each table the guard's name of the one that it continues, and with it that one's rows.
 * @param chosenTables each has a table
 * @param sourceRelations all that the source has
 */
export function inheritKnownTables(
  chosenTables: readonly LocatedTable[],
  { tables: knownTables }: KnownCatalogue,
  sourceRelations: readonly Relation[],
  areIdsValid: boolean,
): LocatedTable[] {
  const knownByLocated = new Map<LocatedTable, KnownTable>();
  const unmatchedKnown = new Set(knownTables);
  function matchBy(
    knownKeyOf: (knownTable: KnownTable) => string | undefined,
    tableKeyOf: (table: SourceTable, name: string) => string | undefined,
  ): void {
    const knownByKey = new Map([...unmatchedKnown].map((knownTable) => [knownKeyOf(knownTable), knownTable]));
    for (const located of chosenTables) {
      const matchKey = knownByLocated.has(located)
        ? undefined
        : tableKeyOf(located.table as SourceTable, located.settings.name);
      const knownTable = matchKey === undefined ? undefined : knownByKey.get(matchKey);
      if (knownTable !== undefined && unmatchedKnown.delete(knownTable)) knownByLocated.set(located, knownTable);
    }
  }
  matchBy(
    ({ at, name }) => at && pathKeyOf(at) + name,
    (table, name) => pathKeyOf(table) + name,
  );
  matchBy(({ at }) => at && pathKeyOf(at), pathKeyOf);
  if (areIdsValid)
    matchBy(
      ({ id }) => id,
      ({ id }) => id,
    );
  matchBy(
    ({ name }) => name,
    (_, name) => name,
  );
  // A known table may lack `at`, and then has only a name.
  for (const nameOf of [qualifiedNameOf, (table: SourceTable) => table.name])
    matchBy(({ at, name }) => (at ? undefined : name), nameOf);

  const presentKeys = new Set(sourceRelations.map(pathKeyOf));
  const orphanedKnown = [...unmatchedKnown].filter(({ at }) => at !== undefined && !presentKeys.has(pathKeyOf(at)));
  const unmatchedTables = new Map(
    chosenTables.flatMap((located) => (knownByLocated.has(located) ? [] : [[located.table, located]])),
  );
  for (const { table, knownTable } of pairRenamedTables([
    ...orphanedKnown.map((orphan) => ({
      settings: { name: orphan.name, rules: [] },
      knownTable: orphan,
      table: undefined,
      namesakes: [],
    })),
    ...[...unmatchedTables.values()].map((located) => ({ ...located, knownTable: undefined })),
  ]))
    if (table !== undefined && knownTable !== undefined)
      knownByLocated.set(unmatchedTables.get(table) as LocatedTable, knownTable);

  const knownNames = new Set(knownTables.map(({ name }) => name));
  const usedNames = new Set([...knownNames, ...chosenTables.map(({ settings }) => settings.name)]);
  return chosenTables.map((located) => {
    const knownTable = knownByLocated.get(located);
    const table = located.table as SourceTable;
    const requestedName = located.settings.name;
    if (knownTable === undefined && !knownNames.has(requestedName)) return { ...located, knownTable };
    let name = knownTable?.name ?? `${requestedName}+`;
    while (knownTable === undefined && usedNames.has(name)) name += "+";
    usedNames.add(name);
    const defaultName = table.isInDefaultSchema ? table.name : qualifiedNameOf(table);
    const displayName =
      requestedName === table.name || requestedName === qualifiedNameOf(table) ? requestedName : defaultName;
    return {
      ...located,
      knownTable,
      settings: { ...located.settings, name, called: displayName === name ? undefined : displayName },
    };
  });
}
