/** What `attestry feed send` finds in a folder, by the rules of the notary's own folders. */
import { createFileMatcher, type FeedMapping } from "@attestry/intake/feed";
import { openExportFolder } from "./export-folder.ts";
import type { ExportSource } from "./export-source.ts";
import { findMissingFile, inspectFolder } from "./find-exports.ts";
import { chooseArchivesOf, createMappedMatcher, maxHoldMs, type TableSet } from "./table-sets.ts";

export type { ExportSource, SourceFile, Unread } from "./export-source.ts";

/**
 * One source for the whole folder, whose dated sets the notary tells apart. But sets in archives may use the same names,
 * so each of those has a source of its own, oldest first.
 * @param folder a path without links
 */
export function findExportsToSend(
  folder: string,
  mapping: FeedMapping,
  nowMs: number,
  repeatsFiles = false,
): ExportSource[] {
  const isTable = createMappedMatcher(mapping);
  const { sets = [], unread } = inspectFolder(folder, mapping, nowMs);
  const unused = unread.filter(({ code }) => code === "archive_unused");
  const addUnused = (source: ExportSource): ExportSource => ({
    ...source,
    listUnread: () => [...source.listUnread(), ...unused],
  });
  const isFirstTable = createFileMatcher(mapping.tables[0]?.file ?? "");
  if (sets.length < 2 || !sets.some(({ files }) => files.some(({ path, archive }) => archive && isFirstTable(path))))
    return [addUnused(openExportFolder(folder, { isTable }))];
  const isAbandoned = ({ name, files }: TableSet): boolean =>
    findMissingFile(
      mapping,
      name,
      files.map(({ path }) => path),
    ) !== undefined && files.every(({ changedAtMs }) => nowMs - changedAtMs > maxHoldMs);
  const abandoned = sets.slice(0, -1).filter(isAbandoned);
  unused.push(...abandoned.map(({ name }) => ({ path: name, code: "archive_unused" }) as const));
  return sets
    .filter((set) => !abandoned.includes(set))
    .map((set) => {
      const chooseArchives = chooseArchivesOf(mapping, set, nowMs, { seesLater: set === sets.at(-1), repeatsFiles });
      const source = openExportFolder(folder, { isTable, chooseArchives });
      const isOwn = (path: string): boolean => !isTable(path) || set.files.some((file) => file.path === path);
      return addUnused({ ...source, listFiles: () => Iterator.from(source.listFiles()).filter(isOwn) });
    });
}
