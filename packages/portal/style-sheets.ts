/**
 * Compiles all style sheets in one run of Sass. Each run spends seconds on loading the design system, and Vite by
 * itself would run Sass once for each sheet.
 */
import { globSync } from "node:fs";
import { join, normalize } from "node:path";
import { pathToFileURL } from "node:url";
import { compileString } from "sass";
import type { Plugin } from "vite";

const folder = join(import.meta.dirname, "src/style");
/** An extension's sheets use the partials in `folder` too. */
const sheetPatterns = ["src/style/[!_]*.scss", "../../extensions/*/src/style/[!_]*.scss"];
const designSystem = join(import.meta.dirname, "../../node_modules/@uswds/uswds/packages");
const separator = "/* next sheet */";
/** Variants that the design system always includes, and that no page uses. */
const unusedVariant = /\.usa-(button--(accent-|inverse)|alert--(emergency|validation))/;

export function styleSheets(): Plugin {
  let sheets: ReadonlyMap<string, string | undefined> | undefined;
  return {
    name: "style-sheets",
    config: () => ({
      css: {
        postcss: {
          plugins: [
            {
              postcssPlugin: "unused-variants",
              Rule(rule) {
                if (rule.selectors.every((selector) => unusedVariant.test(selector))) rule.remove();
              },
            },
          ],
        },
      },
    }),
    load: {
      filter: { id: /\.scss$/ },
      handler(id) {
        // The development server loads every sheet again when a partial changes.
        for (const name of globSync("_*.scss", { cwd: folder })) this.addWatchFile(join(folder, name));
        sheets ??= compileAll();
        return sheets.get(normalize(id));
      },
    },
    watchChange(id) {
      if (id.endsWith(".scss")) sheets = undefined;
    },
  };
}

/** The CSS of each sheet, by its path. */
function compileAll(): Map<string, string | undefined> {
  const paths = globSync(sheetPatterns, { cwd: import.meta.dirname }).map((path) => join(import.meta.dirname, path));
  const source = `@use "sass:meta";\n${paths.map((path) => `${separator}\n@include meta.load-css("${pathToFileURL(path)}");\n`).join("")}`;
  const { css } = compileString(source, { loadPaths: [folder, designSystem], quietDeps: true });
  const [, ...sheets] = css.split(separator);
  return new Map(paths.map((path, at) => [path, sheets[at]]));
}
