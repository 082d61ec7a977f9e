import { isAbsolute, relative, sep } from "node:path";

/** Whether the path is that folder, or below it. */
export function isInside(folder: string, path: string): boolean {
  const relativePath = relative(folder, path);
  return !isAbsolute(relativePath) && relativePath.split(sep)[0] !== "..";
}
