/** Finds the values that a scan saw in a row: among those that the guard keeps, or in the source. */
import { AttestryError } from "@attestry/core";
import type { TableDescription } from "@attestry/core/row";
import { openTables } from "./catalogue/locate.ts";
import { answersTo, readCatalogue } from "./catalogue/pinned.ts";
import { survey } from "./catalogue/survey.ts";
import type { Guard } from "./guard.ts";
import { withFiles } from "./scan/files.ts";
import { earlierTexts } from "./scan/retyped.ts";
import type { Row } from "./sources/source.ts";
import { hasValue } from "./state/cells.ts";
import { readLastScan } from "./state/scans.ts";

type Values = Map<string, string | null>;

export interface Sought {
  readonly table: TableDescription;
  readonly cells: Buffer;
  readonly kept: Row | undefined;
  /** The values of its key. Undefined if the table has none. */
  readonly key: readonly string[] | undefined;
}

/** Returns the wanted values that are still available, each checked against its cell's hash. */
export async function findValues(
  { state, drivers }: Guard,
  sought: Sought,
  wanted: ReadonlySet<string>,
): Promise<Values> {
  const { table, cells, kept, key } = sought;
  const values: Values = new Map(key?.map((value, at) => [table.key[at] as string, value]));
  for (const [at, { name }] of table.columns.entries())
    if (kept !== undefined && hasValue(cells, at, kept[at] ?? null)) values.set(name, kept[at] ?? null);
  if ([...wanted].every((name) => values.has(name))) return values;

  const last = readLastScan(state);
  const [all, catalogue] = [state.settings(), readCatalogue(state, last)];
  const own = all.tables.find(({ name }) => name === table.name) ?? { name: table.name, rules: [] };
  const settings = { ...all, all: false, ignore: undefined, tables: [own] };
  const { snapshot, located } = await openTables(settings, catalogue, drivers, state.scratch);
  try {
    const { reading } = survey({ settings, catalogue, last, isSameSettings: true }, snapshot, located).tables[0] ?? {};
    if (reading === undefined || reading instanceof AttestryError)
      throw new AttestryError("USAGE", `The table ${table.name} cannot be read. ${reading?.message}`);
    const { layout } = reading;
    const { columns, source } = layout;
    const indexOf = (name: string): number => {
      const at = columns.findIndex((column) => column.name === name);
      return at >= 0 ? at : columns.findIndex((column) => answersTo(column, name));
    };
    const places = table.columns.map(({ name }) => indexOf(name));
    function seen(row: Row, at: number): string | null | undefined {
      const [place, was] = [places[at] as number, table.columns[at]?.type as string];
      const [value, is = was] = [row[place], columns[place]?.type];
      const texts = typeof value === "string" && was !== is ? earlierTexts(value, was, is) : [value];
      return texts.find((text) => text !== undefined && hasValue(cells, at, text));
    }
    const keyPlaces = table.key.map((name) => table.columns.findIndex((column) => column.name === name));
    const keyNames = table.key.flatMap((name) => columns[indexOf(name)]?.name ?? []);
    const isNamed = key !== undefined && keyNames.length === key.length;
    let found: Row | undefined;
    for await (const batch of isNamed
      ? [await snapshot.find({ ...source, key: keyNames }, key)]
      : snapshot.rows(source, 2000)) {
      found = batch.find((row) => keyPlaces.every((at) => seen(row, at) !== undefined));
      if (found !== undefined) break;
    }
    await snapshot.close();
    const row = found && (await withFiles(layout, found));
    for (const [at, { name }] of table.columns.entries()) {
      const value = row && seen(row, at);
      if (value !== undefined) values.set(name, value);
    }
    return values;
  } finally {
    await snapshot.close();
  }
}
