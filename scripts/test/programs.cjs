// Loaded before every process and thread of a test run: if `bundle-programs.ts` has bundled its program, runs that bundle.
const { existsSync } = require("node:fs");
const { registerHooks } = require("node:module");
const { join, relative } = require("node:path");
const { fileURLToPath, pathToFileURL } = require("node:url");

/** `packages/cli/src/main.ts` becomes `packages-cli-src-main.ts.mjs`. */
function bundleNameOf(source) {
  return `${relative(join(__dirname, "../.."), source).replace(/[\\/]/g, "-")}.mjs`;
}

const folder = process.env.TEST_PROGRAMS;

// npm may run on an older Node, which has no such hooks.
if (folder !== undefined && registerHooks !== undefined) {
  const hooks = registerHooks({
    resolve(specifier, context, next) {
      const isProgram = context.parentURL === undefined && specifier.startsWith("file:");
      if (!isProgram) return next(specifier, context);
      hooks.deregister();
      const bundle = join(folder, bundleNameOf(fileURLToPath(specifier)));
      if (!existsSync(bundle)) return next(specifier, context);
      return { url: pathToFileURL(bundle).href, format: "module", shortCircuit: true };
    },
  });
}

module.exports = { bundleNameOf };
