/** The pages of the manual that are generated from the source. */
import { join } from "node:path";
import { buildCommandsPage } from "./commands-page.ts";
import { errorsPage } from "./errors-page.ts";
import { buildLibraryPage } from "./library-page.ts";
import { settingsPage } from "./settings-page.ts";

/** Each page's text, by its absolute path. */
export async function buildReferencePages(): Promise<Map<string, string>> {
  const pages = {
    commands: await buildCommandsPage(),
    errors: errorsPage,
    "library-reference": buildLibraryPage(),
    settings: settingsPage,
  };
  return new Map(
    Object.entries(pages).map(([name, text]) => [join(import.meta.dirname, `../../docs/reference/${name}.md`), text]),
  );
}
