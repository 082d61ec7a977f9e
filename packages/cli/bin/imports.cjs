// Preloaded when the program runs from source, to shorten Node's module resolution. A relative import names its file
// exactly, and a package of this repository resolves to the same file from every importer. Skipping the search saves a
// fifth of the processor time at start-up.
const { registerHooks } = require("node:module");

const formats = new Map([
  [".ts", "module-typescript"],
  [".mjs", "module"],
]);
const ownPackages = new Map();

registerHooks({
  resolve(specifier, context, next) {
    if (specifier.startsWith("@attestry/")) {
      if (!ownPackages.has(specifier)) ownPackages.set(specifier, { ...next(specifier, context), shortCircuit: true });
      return ownPackages.get(specifier);
    }
    const format = specifier.startsWith(".") && formats.get(specifier.slice(specifier.lastIndexOf(".")));
    if (!format) return next(specifier, context);
    return { url: new URL(specifier, context.parentURL).href, format, shortCircuit: true };
  },
});
