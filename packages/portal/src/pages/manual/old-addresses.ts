/** Finds the place that an address of the manual means today, by the table in docs/moved.md. */
import { findElements, type ManualPage, pageHref, sectionsOf, textOf } from "./manual-content.ts";

export interface ManualPlace {
  readonly page: ManualPage;
  /** Empty for the top of the page. */
  readonly anchor: string;
  readonly hasMoved: boolean;
}

export const aliasPageName = "moved";

/** Today's address for each old `name` or `name#anchor`. */
export function readAliases(pages: readonly ManualPage[]): Map<string, string> {
  const rows = findElements(pages.find(({ name }) => name === aliasPageName)?.blocks ?? [], "tr");
  return new Map(
    rows.flatMap((row) => {
      const href = findElements([row], "a")[0]?.[1]["href"];
      return href === undefined ? [] : findElements([row], "code").map((oldName) => [textOf(oldName), href] as const);
    }),
  );
}

/** A heading without a row follows its page. If it is not there, the place is where the old page's text begins. */
export function findPlace(
  pages: readonly ManualPage[],
  name: string,
  anchor: string,
  aliases: ReadonlyMap<string, string> = readAliases(pages),
): ManualPlace | undefined {
  const headingAlias = aliases.get(`${name}#${anchor}`);
  const alias = headingAlias ?? aliases.get(name);
  const [path, aliasAnchor = ""] = (alias ?? pageHref(name)).split("#");
  const page = pages.find((candidate) => pageHref(candidate.name) === path);
  if (page === undefined) return undefined;
  if (alias === undefined) return { page, anchor, hasMoved: false };
  const keepsAnchor =
    headingAlias === undefined && anchor !== "" && sectionsOf(page).some((section) => section.anchor === anchor);
  return { page, anchor: keepsAnchor ? anchor : aliasAnchor, hasMoved: true };
}
