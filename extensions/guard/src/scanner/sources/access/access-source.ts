/** An Access file (.mdb, .accdb) as a source. It is read into memory, without a lock. */
import { readFile } from "node:fs/promises";
import { AttestryError } from "@attestry/core";
import { countMatches, createMemoryReaders } from "../row-batches.ts";
import {
  type ChooseRelations,
  createFaultyTable,
  createTableFault,
  type Definition,
  type Relation,
  type Row,
  retryUntilStable,
  type Snapshot,
  type SourceTable,
  unreadableSourceError,
} from "../snapshot.ts";
import { isAccessFile, isEncrypted, markDeadRows, prepareTable } from "./access-pages.ts";
import { type AccessType, accessTypes, readTypeOf, toComparable } from "./access-types.ts";

/** The part of mdb-reader that is used. It reads its buffer lazily, at each call. */
export interface AccessReader {
  getTable(name: string): {
    getColumns(): { name: string; size: number; precision?: number; scale?: number }[];
    getData(options?: { columns: readonly string[] }): Record<string, unknown>[];
  };
}

type AccessReaderClass = new (file: Buffer) => AccessReader;

/** A row of MSysObjects. */
type CatalogueEntry = { readonly Id: number; readonly Name: string; readonly Type: number; readonly Flags: number };

const localTableType = 1;
const odbcLinkType = 4;
const queryType = 5;
const linkedTableType = 6;
const systemFlags = 0x80000002;
const repairHint = "If the file is damaged, use Compact and Repair in Access.";

export async function openAccess(
  path: string,
  loadReaderClass: () => Promise<AccessReaderClass>,
  chooseRelations: ChooseRelations,
): Promise<Snapshot> {
  const time = Date.now();
  const file = await readStableFile(path);
  const { reader, entries, definitions } = readCatalogue(path, file, await loadReaderClass());
  const tableEntries = new Map(entries.filter(isTable).map((entry) => [entry.Name, entry]));
  const types = new Map<string, Map<string, AccessType | undefined>>();

  function describeTable(relation: Relation): SourceTable {
    const { name } = relation;
    if (relation.isView)
      return createFaultyTable(relation, createTableFault(`${name} is a link. Guard the source that it links to.`));
    try {
      const table = prepareTable(file, (tableEntries.get(name) as CatalogueEntry).Id & 0xffffff, readTypeOf);
      const libraryColumns = reader.getTable(name).getColumns();
      const columnTypes = table.typeCodes.map((code) => accessTypes[code]);
      types.set(name, new Map(libraryColumns.map((column, index) => [column.name, columnTypes[index]])));
      const columns = libraryColumns.map(({ name: column, size, precision, scale }, index) => {
        const type = columnTypes[index]?.name ?? "attachment or list";
        let sizes = "";
        if (type === "decimal") sizes = `(${precision},${scale})`;
        else if (type === "text") sizes = `(${size})`;
        const isUnsupported = columnTypes[index] === undefined;
        return { name: column, type: type + sizes, isWithheld: isUnsupported, isUnsupported };
      });
      return { ...relation, key: table.key.map((index) => columns[index]?.name as string), columns, definitions: [] };
    } catch (cause) {
      return createFaultyTable(relation, createTableFault(`The table ${name} cannot be read. ${repairHint}`, cause));
    }
  }

  function readRows({ name }: SourceTable, columns: readonly string[]): Row[] {
    try {
      const formatters = columns.map((column) => types.get(name)?.get(column)?.format ?? String);
      // All columns are asked for, since the library counts them to find those that an older row lacks.
      const rows = reader.getTable(name).getData();
      return rows.map((row) =>
        columns.map((column, index) =>
          row[column] === null ? null : (formatters[index]?.(row[column] as never) ?? null),
        ),
      );
    } catch (cause) {
      throw createTableFault(`The table ${name} cannot be read. ${repairHint}`, cause);
    }
  }

  const relations = [...tableEntries.values()].map(({ Name, Type }) => ({
    name: Name,
    isView: Type !== localTableType,
    isLink: Type !== localTableType,
  }));
  return {
    time,
    tables: chooseRelations(relations).map(describeTable),
    definitions,
    ...createMemoryReaders(readRows),
    async countMatchingValues(table, column, value) {
      const type = types.get(table.name)?.get(column) as AccessType;
      const expected = toComparable(type, value);
      if (expected === undefined)
        throw createTableFault(`"${value}" is no value of ${table.name}.${column}, a ${type.name}.`);
      return countMatches(
        readRows(table, [column]).filter(([text]) => text != null && toComparable(type, text) === expected),
      );
    },
    async readEquality(table, column) {
      const type = types.get(table.name)?.get(column);
      if (type?.comparisonKind !== "text") return undefined;
      return async (texts) => texts.map((text) => toComparable(type, text) ?? text);
    },
    close: async () => {},
  };
}

function isTable({ Type, Flags }: CatalogueEntry): boolean {
  return [localTableType, linkedTableType, odbcLinkType].includes(Type) && (Flags & systemFlags) === 0;
}

/** The file's objects, and its saved queries, which are its views. Those with `~` belong to a form. */
function readCatalogue(
  path: string,
  file: Buffer,
  ReaderClass: AccessReaderClass,
): { reader: AccessReader; entries: CatalogueEntry[]; definitions: Definition[] } {
  if (!isAccessFile(file)) throw new AttestryError("USAGE_FILE", `${path} is not an Access database.`);
  if (isEncrypted(file)) throw new AttestryError("USAGE_FILE", `${path} is encrypted. Guard an export of its tables.`);
  try {
    markDeadRows(file);
    const reader = new ReaderClass(file);
    const entries = reader
      .getTable("MSysObjects")
      .getData({ columns: ["Id", "Name", "Type", "Flags"] }) as CatalogueEntry[];
    const queryRowsById = Map.groupBy(reader.getTable("MSysQueries").getData(), (part) => part["ObjectId"]);
    const definitions = entries
      .filter(({ Type, Name }) => Type === queryType && !Name.startsWith("~"))
      .map(({ Id, Name }): Definition => {
        // The object's id and the order of its rows change when the file is compacted.
        const lines = (queryRowsById.get(Id) ?? []).map(({ ObjectId: _, ...part }) => JSON.stringify(part));
        return { kind: "view", name: Name, text: lines.sort().join("\n") };
      });
    return { reader, entries, definitions };
  } catch (cause) {
    throw unreadableSourceError(`the catalogue of ${path} cannot be read. ${repairHint}`, cause);
  }
}

/** The file's bytes, once two readings agree. On a network's share, a file's time does not show each write. */
function readStableFile(path: string): Promise<Buffer> {
  const read = (): Promise<Buffer> =>
    readFile(path).catch((cause: NodeJS.ErrnoException) => {
      throw new AttestryError("USAGE_FILE", `${path} cannot be read (${cause.code}).`, { cause });
    });
  let latestBytes: Buffer | undefined;
  async function readAgain(): Promise<Buffer | undefined> {
    const previousBytes = latestBytes;
    latestBytes = await read();
    return previousBytes?.equals(latestBytes) ? latestBytes : undefined;
  }
  return retryUntilStable(
    readAgain,
    (attempts) => attempts <= 20,
    `${path} is being written all the time. Scan at a quieter time.`,
  );
}
