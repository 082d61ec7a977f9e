/** Opens a snapshot of the tables that the settings name. */
import type { Column } from "@attestry/core/row";
import { type Settings, usage } from "../settings.ts";
import { type Drivers, openSnapshot } from "../sources/open.ts";
import type { Relation, Snapshot, Table } from "../sources/source.ts";
import { pathOf } from "../sources/source.ts";

export interface Layout {
  readonly name: string;
  readonly key: readonly string[];
  readonly columns: readonly Column[];
}

export interface NamedSnapshot extends Pick<Snapshot, "time" | "close" | "mark" | "tables"> {
  readonly layouts: readonly Layout[];
  rows(layout: Layout, most: number): ReturnType<Snapshot["rows"]>;
  find(layout: Layout, key: readonly string[]): ReturnType<Snapshot["find"]>;
}

/** Finds `SCHEMA.TABLE`, or a bare name. If several schemas have that name, the default one is chosen. */
function findNamed(listed: readonly Relation[], name: string): Relation {
  const like = (fold: (text: string) => string): Relation[] =>
    listed.filter((one) => [one.name, pathOf(one)].map(fold).includes(fold(name)));
  const exact = like(String);
  const found = exact.length > 0 ? exact : like((text) => text.toLowerCase());
  const chosen = found.length === 1 ? found[0] : found.find((one) => one.isInDefaultSchema);
  if (chosen !== undefined) return chosen;
  if (found[0]) throw usage(`Several schemas have a table ${name}. Name one: --table ${pathOf(found[0])}`);
  const cure = "Check its spelling and the login's grants. If it was dropped, find out who did that.";
  throw usage(`The source has no table ${name}. ${cure}`);
}

export async function openNamed(
  settings: Pick<Settings, "source" | "passwordFile" | "encoding" | "tables">,
  drivers: Drivers,
  scratch: string,
): Promise<NamedSnapshot> {
  const choose = (listed: readonly Relation[]): Relation[] =>
    settings.tables.map(({ name }) => findNamed(listed, name));
  const snapshot = await openSnapshot(settings, choose, drivers, scratch);
  try {
    const tables = new Map<Layout, Table>();
    for (const [at, { name, key: chosen }] of settings.tables.entries()) {
      const table = snapshot.tables[at] as Table;
      if (table.fault) throw table.fault;
      const [key, columns] = [chosen ?? table.key, table.columns.filter((one) => one.contentOf === undefined)];
      const names = columns.map((column) => column.name);
      if (key.length === 0) {
        const cure = `Add a primary key, or name columns that identify each row: --row-key ${name}:COLUMN`;
        throw usage(`The table ${name} has no primary key, so a changed row could not be named. ${cure}`);
      }
      const missing = key.find((column) => !names.includes(column));
      if (missing !== undefined)
        throw usage(`The table ${name} has no column ${missing} for its key. It has: ${names.join(", ")}.`);
      const twice = names.find((column, place) => names.indexOf(column) !== place);
      if (twice !== undefined) throw usage(`The table ${name} has two columns named "${twice}". Rename one.`);
      tables.set(
        { name, key, columns: columns.map((one) => ({ name: one.name, type: one.type })) },
        { ...table, key, columns },
      );
    }
    return {
      ...snapshot,
      layouts: [...tables.keys()],
      rows: (layout, most) => snapshot.rows(tables.get(layout) as Table, most),
      find: (layout, key) => snapshot.find(tables.get(layout) as Table, key),
    };
  } catch (error) {
    await snapshot.close();
    throw error;
  }
}
