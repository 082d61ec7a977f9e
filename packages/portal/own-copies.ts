/**
 * Gives a module its own copy of the libraries that it imports. The bundler never splits a file between chunks. So
 * without a copy, the first page load would include the parts of noble that only lazily loaded code uses, such as
 * SHA-512 and field arithmetic.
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
