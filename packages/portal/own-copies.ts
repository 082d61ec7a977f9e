/**
 * Gives a module its own copy of the libraries that it imports. The bundler does not split a file: without a copy, the
 * first load would have all of noble's files that any code loaded later uses, SHA-512 and field arithmetic among them.
 */
import type { Plugin } from "vite";

const mark = "?copy";

export function ownCopies(of: RegExp): Plugin {
  return {
    name: "own-copies",
    enforce: "pre",
    async resolveId(source, importer) {
      if (importer === undefined || !(of.test(importer) || importer.endsWith(mark))) return null;
      const found = await this.resolve(source, importer.replace(mark, ""), { skipSelf: true });
      return found?.id.includes("node_modules") ? { ...found, id: found.id + mark } : found;
    },
  };
}
