/** The option `--exclude`: patterns of files and folders to skip when folders are searched. */
import { basename, dirname, matchesGlob, normalize } from "node:path";

export const excludeOption: readonly [string, string, (pattern: string, before?: readonly string[]) => string[]] = [
  "--exclude <pattern>",
  "skip files and folders with this name or path, such as '*.tmp'; may be repeated",
  (pattern, before = []) => [...before, pattern],
];

/** Whether a pattern matches the path or its base name, ignoring case and Unicode normalization. */
export function isExcluded(path: string, patterns: readonly string[]): boolean {
  return patterns.some((pattern) => [path, basename(path)].some((one) => matchesGlob(folded(one), folded(pattern))));
}

/** Whether the path, or one of the folders that contain it, is excluded (see `isExcluded`). */
export function isInExcluded(path: string, patterns: readonly string[]): boolean {
  return dirname(path) !== path && (isExcluded(path, patterns) || isInExcluded(dirname(path), patterns));
}

/** Normalizes a name, and replaces its dots with a look-alike, since `*` does not match a leading dot. */
function folded(path: string): string {
  return normalize(path)
    .replace(/[\\/]$/, "")
    .normalize("NFC")
    .toLowerCase()
    .replaceAll(".", "\u2024");
}
