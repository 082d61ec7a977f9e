/**
 * Decides which of the source's tables each guarded one is. The name comes first, with the schema that it had when the
 * settings were made, since the application reads by names. If nothing has that name, the table's identity finds it.
 */
import { isIgnored, type Settings, type TableSettings, usage } from "../settings.ts";
import { type Drivers, openSnapshot } from "../sources/open.ts";
import { pathOf, type Relation, type Snapshot, type Table } from "../sources/source.ts";
import type { Catalogue, Path, Pinned } from "./pinned.ts";

export interface Located {
  /** For a table that was noticed later, it has only a name. */
  readonly settings: TableSettings;
  readonly pinned: Pinned | undefined;
  /** Undefined if the source does not have it. */
  readonly table: Table | undefined;
  readonly namesakes: readonly string[];
}

export type Locating = Pick<Settings, "source" | "passwordFile" | "encoding" | "tables" | "all" | "ignore">;

type Placed = Omit<Located, "table" | "namesakes"> & { relation?: Relation | undefined };

/** Opens a snapshot of the guarded tables. The caller closes it. @throws as `openSnapshot` */
export async function openTables(
  settings: Locating,
  catalogue: Catalogue,
  drivers: Drivers,
  scratch: string,
): Promise<{
  readonly snapshot: Snapshot;
  readonly located: readonly Located[];
  readonly listed: readonly Relation[];
}> {
  let [placed, listed]: [readonly Placed[], readonly Relation[]] = [[], []];
  function choose(all: readonly Relation[], source?: string): Relation[] {
    [placed, listed] = [place(settings, catalogue, all, source === catalogue.source), all];
    return [...new Set(placed.flatMap(({ relation }) => relation ?? []))];
  }
  const snapshot = await openSnapshot(settings, choose, drivers, scratch);
  const tables = new Map(snapshot.tables.map((table) => [keyOf(table), table]));
  const byName = Map.groupBy(listed, ({ name }) => name);
  const located = placed.map(({ relation, ...one }) => ({
    ...one,
    table: relation && tables.get(keyOf(relation)),
    namesakes: relation ? (byName.get(relation.name) ?? []).filter((other) => other !== relation).map(pathOf) : [],
  }));
  return { snapshot, located: pairRenamed(located), listed };
}

export function keyOf({ schema, name }: Path): string {
  return JSON.stringify([schema, name]);
}

function place(settings: Locating, catalogue: Catalogue, listed: readonly Relation[], areIdsValid: boolean): Placed[] {
  const pins = new Map(catalogue.tables.map((pinned) => [pinned.name, pinned]));
  const names = new Set(settings.tables.map(({ name }) => name));
  const isWanted = (name: string, path: Path): boolean => !isIgnored(settings.ignore, [name, pathOf(path)], undefined);
  const noticed = catalogue.tables.filter(
    (one) => settings.all && !names.has(one.name) && isWanted(one.name, one.at ?? one),
  );
  const placed = [...settings.tables, ...noticed.map(({ name }): TableSettings => ({ name, rules: [] }))].map(
    (table): Placed => ({ settings: table, pinned: pins.get(table.name) }),
  );
  const byPath = new Map(listed.map((one) => [keyOf(one), one]));
  const byId = new Map(listed.flatMap((one) => (areIdsValid && one.id !== undefined ? [[one.id, one]] : [])));
  const at = (path: Path | undefined): Relation | undefined => path && byPath.get(keyOf(path));
  for (const one of placed) {
    const { called, schema } = one.settings;
    const [name, home] = called === undefined ? [one.settings.name, one.pinned?.home] : [called];
    if (schema !== undefined)
      one.relation = at({ schema, name }) ?? at({ schema, name: name.slice(schema.length + 1) });
    else
      one.relation = at(home) ?? (home?.schema === undefined ? (at({ name }) ?? findNamed(listed, name)) : undefined);
  }
  const taken = new Set(placed.map(({ relation }) => relation));
  for (const find of [(pinned: Pinned) => byId.get(pinned.id ?? ""), (pinned: Pinned) => at(pinned.at)])
    for (const one of placed) {
      const found = one.relation === undefined && one.pinned !== undefined ? find(one.pinned) : undefined;
      if (found === undefined || taken.has(found)) continue;
      one.relation = found;
      taken.add(found);
    }
  for (const { name } of noticed) names.add(name);
  for (const relation of settings.all ? listed : []) {
    let name = relation.isInDefaultSchema ? relation.name : pathOf(relation);
    if (relation.isView || taken.has(relation) || !isWanted(name, relation)) continue;
    while (names.has(name)) name = name === relation.name && relation.schema ? pathOf(relation) : `${name}+`;
    names.add(name);
    placed.push({ settings: { name, rules: [] }, pinned: undefined, relation });
  }
  return placed;
}

/** Finds `SCHEMA.TABLE`, or a bare name. If several schemas have that name, the default one is chosen. @throws USAGE */
function findNamed(listed: readonly Relation[], name: string): Relation | undefined {
  const like = (fold: (text: string) => string): Relation[] =>
    listed.filter((one) => fold(one.name) === fold(name) || fold(pathOf(one)) === fold(name));
  const exact = like(String);
  const found = exact.length > 0 ? exact : like((text) => text.toLowerCase());
  const chosen = found.length === 1 ? found[0] : found.find((one) => one.isInDefaultSchema);
  if (chosen !== undefined || found[0] === undefined) return chosen;
  throw usage(`Several schemas have a table ${name}. Name one: --table ${pathOf(found[0])}`);
}

/** Without identities: if one table has just gone, and one with the same columns has come, it counts as renamed. */
export function pairRenamed(located: readonly Located[]): readonly Located[] {
  const shapeOf = ({ table, pinned }: Located): string => {
    const guarded = pinned?.columns.filter(({ contentOf }) => contentOf === undefined) ?? [];
    const names = table?.columns.map(({ name }) => name) ?? [
      ...guarded.map(({ name }) => name),
      ...(pinned?.ignored ?? []),
    ];
    return JSON.stringify(names.sort());
  };
  const gone = located.filter(({ table, pinned }) => !table && pinned && pinned.id === undefined && !pinned.fault);
  if (gone.length === 0) return located;
  const come = Map.groupBy(
    located.filter(({ table, pinned }) => table && !pinned),
    shapeOf,
  );
  const pairs = new Map<Located, Located[]>();
  for (const [shape, [old, second]] of Map.groupBy(gone, shapeOf)) {
    const [added, other] = come.get(shape) ?? [];
    if (!old || !added || second || other || added.settings.rules.length > 0) continue;
    pairs.set(old, [{ ...old, table: added.table }]).set(added, []);
  }
  return located.flatMap((one) => pairs.get(one) ?? one);
}
