/** An export's files, on a disk. Finding a row's files costs the same however many there are, wherever its `*` stands. */
import type { DatabaseSync } from "node:sqlite";
import { createFileMatcher, type FeedMapping, sortNaturally, toComparablePath } from "@attestry/intake/feed";

export interface FileIndex {
  add(path: string): void;
  /** The files that match, in the order of their pages. */
  find(pattern: string): string[];
  /** How many rows of the index `find` has read so far. */
  readonly readCount: number;
}

export const fileIndexTables = `
  create table files (comparable text primary key, path text) without rowid;
  create table numbered_files (path text);
  create table fragments (fragment text, file integer, primary key (fragment, file)) without rowid`;

/** A path is indexed by this many characters from each of its positions. */
const fragmentLength = 16;
/** A longer text is looked up at this interval, so that any 13 characters of it lie within one fragment. */
const fragmentStep = 4;
const firstLimit = 4;
const lastCharacter = "\u{10ffff}";

/** Whether a cell follows a `*` in one of the mapping's paths. The start of such a path does not tell rows apart. */
export function hasCellAfterWildcard({ tables }: Pick<FeedMapping, "tables">): boolean {
  const templates = tables.flatMap(({ files = [] }) =>
    files.flatMap((value) => (typeof value === "string" ? value : [value.from, value.or ?? ""])),
  );
  return templates.some((template) => /\*.*\{/s.test(template));
}

/** The marks around a path let a text at its start or its end be found only there. */
const withEnds = (comparable: string): string => `\n${comparable}\n`;

/** Texts that every path which matches the pattern contains. */
function listFragments(comparablePattern: string): string[] {
  return withEnds(comparablePattern)
    .split("*")
    .flatMap((text) => {
      const characters = [...text];
      const lastStart = Math.max(characters.length - fragmentLength, 0);
      const starts = Array.from({ length: Math.ceil(lastStart / fragmentStep) }, (_, index) => index * fragmentStep);
      return [...starts, lastStart].map((start) => characters.slice(start, start + fragmentLength).join(""));
    })
    .filter((fragment) => fragment !== "")
    .sort((a, b) => b.length - a.length);
}

/**
 * @param database has the `fileIndexTables`
 * @param hasFragments whether paths are indexed by their inner parts too, which takes a row for each character
 */
export function createFileIndex(database: DatabaseSync, hasFragments: boolean): FileIndex {
  const addFile = database.prepare("insert or ignore into files values (?, ?)");
  const addNumbered = database.prepare("insert into numbered_files values (?)");
  const addFragments = database.prepare(`
    with recursive starts (start) as (select 1 union all select start + 1 from starts where start < length(:text))
    insert or ignore into fragments select substr(:text, start, ${fragmentLength}), :file from starts`);
  const selectBetween = database.prepare("select path from files where comparable between ? and ?");
  const selectContaining = database.prepare(`
    select path from fragments cross join numbered_files on numbered_files.rowid = file
    where fragment between ? and ? limit ?`);
  let readCount = 0;

  function toPaths(rows: readonly Record<string, unknown>[]): string[] {
    readCount += rows.length;
    return rows.map(({ path }) => path as string);
  }

  /** The files with the pattern's rarest fragment. The limit grows, so a frequent fragment is never read to its end. */
  function findByRarest(fragments: readonly string[]): string[] {
    for (let limit = firstLimit; ; limit *= 4)
      for (const fragment of fragments) {
        const paths = toPaths(selectContaining.all(fragment, fragment + lastCharacter, limit + 1));
        if (paths.length <= limit) return [...new Set(paths)];
      }
  }

  return {
    add(path) {
      const comparable = toComparablePath(path);
      if (addFile.run(comparable, path).changes === 0 || !hasFragments) return;
      addFragments.run({ text: withEnds(comparable), file: BigInt(addNumbered.run(path).lastInsertRowid) });
    },
    find(pattern) {
      const comparable = toComparablePath(pattern);
      const [start = "", ...rest] = comparable.split("*");
      if (rest.length === 0) return toPaths(selectBetween.all(start, start));
      const paths = hasFragments
        ? findByRarest(listFragments(comparable))
        : toPaths(selectBetween.all(start, start + lastCharacter));
      return sortNaturally(paths.filter(createFileMatcher(pattern)).sort());
    },
    get readCount() {
      return readCount;
    },
  };
}
