/** Writes the list of pages into the built folder, from which the notary learns the addresses to serve. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pages } from "./src/page-routes.ts";

/** The server's routes that cover a page: its first segment, and everything below that if the page may lie there. */
function routesOf(path: RegExp): string[] {
  const [, names, rest = ""] = /^\^\\\/(?:\(\?<\w+>)?([a-z|-]*)\)?((?:\$|(?:\(\?:)?\\\/).*)$/.exec(path.source) ?? [];
  if (names === undefined) throw new TypeError(`The page at ${path} does not begin with a fixed segment.`);
  return names
    .split("|")
    .flatMap((name) => [...(path.test(`/${name}`) ? [`/${name}`] : []), ...(rest === "$" ? [] : [`/${name}/*`])]);
}

export function writePageList(folder: string): void {
  const routes = [...new Set(pages.flatMap(({ path }) => routesOf(path)))];
  writeFileSync(join(folder, "pages.json"), JSON.stringify({ routes, patterns: pages.map(({ path }) => path.source) }));
}
