/**
 * Bundles programs for Node with everything that they import, and only that. A file that a program opens beside its own
 * source is included if it is named by `new URL("./…", import.meta.url)` or `import.meta.resolve("package/…")`: a
 * module (of a thread or process) as a separate program, a folder or any other file unchanged.
 */
import { cpSync, existsSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, extname, join, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import {
  type CodeSplittingGroup,
  type OutputChunk,
  type OutputOptions,
  type Plugin,
  type PluginContext,
  type RolldownOutput,
  rolldown,
} from "rolldown";

export interface BundleOptions {
  readonly root: string;
  /** Source files by output name, without `.js`. */
  readonly entries: Readonly<Record<string, string>>;
  /** Packages that are not bundled. */
  readonly external: readonly string[];
  readonly folder: string;
  /** Source files that must load quickly, in the order in which a program loads them. */
  readonly startup?: readonly string[];
  /** The entries that a web page may import. */
  readonly browserEntryNames?: readonly string[];
}

/** Returns the paths of the bundled modules, and of the single files that were copied beside them. */
export async function bundle({
  root,
  entries,
  external,
  folder,
  startup = [],
  browserEntryNames = [],
}: BundleOptions): Promise<string[]> {
  const copiedFiles: string[] = [];
  await using bundler = await rolldown({
    cwd: root,
    platform: "node",
    logLevel: "warn",
    input: { ...entries },
    external: [...external],
    preserveEntrySignatures: "allow-extension", // required by the groups below
    plugins: [includeReferencedFiles(root, folder, copiedFiles), includeStandardFonts],
  });
  const options: OutputOptions = {
    dir: folder,
    format: "esm",
    entryFileNames: "[name].js",
    chunkFileNames: "[name]-[hash].js",
    // JSDoc is left out: comments are a third of the text that each start reads.
    comments: { legal: true, annotation: true, jsdoc: false },
  };

  if (startup.length > 0) {
    const groups = groupStartupModules(chunksOf(await bundler.generate(options)), startup, browserEntryNames);
    // The groups are complete. Following their imports would also add whatever an index file exports.
    options.codeSplitting = { groups, includeDependenciesRecursively: false };
  }
  const chunks = chunksOf(await bundler.write(options));
  return [...chunks.flatMap((chunk) => chunk.moduleIds), ...new Set(copiedFiles)];
}

function chunksOf({ output }: RolldownOutput): OutputChunk[] {
  return output.filter((file) => file.type === "chunk");
}

/**
 * Groups the modules that the startup files load into a few chunks. By itself, the bundler splits `attestry verify` into
 * 150 files, and Node takes longer to find and link them than to verify. Modules share a chunk only if the same entries
 * for browsers load them, so that a web page gets no code that it does not use.
 */
function groupStartupModules(
  chunks: readonly OutputChunk[],
  startup: readonly string[],
  browserEntryNames: readonly string[],
): CodeSplittingGroup[] {
  const browserEntries = chunks.filter(({ isEntry, name }) => isEntry && browserEntryNames.includes(name));
  const browserLoads = browserEntries.flatMap((entry) => [
    listModules(chunks, [entry], ["imports"]),
    listModules(chunks, [entry], ["imports", "dynamicImports"]),
  ]);
  const usersOf = (id: string): string => browserLoads.map((modules) => Number(modules.has(id))).join("");

  // A module belongs to the first group that matches it.
  return startup.flatMap((path) => {
    const name = basename(path, ".ts");
    const modules = listModules(
      chunks,
      chunks.filter(({ moduleIds }) => moduleIds.includes(path)),
      ["imports"],
    );
    return [...Map.groupBy(modules, usersOf).values()].map((ids) => ({ name, test: (id: string) => ids.includes(id) }));
  });
}

/** The modules of the `first` chunks, and of all chunks that they load through these kinds of import. */
function listModules(
  chunks: readonly OutputChunk[],
  first: readonly OutputChunk[],
  kinds: readonly ("imports" | "dynamicImports")[],
): Set<string> {
  const loaded = new Set(first);
  // The loop also visits the chunks that it adds.
  for (const importer of loaded) {
    const names = kinds.flatMap((kind) => importer[kind]);
    for (const chunk of chunks) if (names.includes(chunk.fileName)) loaded.add(chunk);
  }
  return new Set([...loaded].flatMap(({ moduleIds }) => moduleIds));
}

/**
 * pdfkit loads its standard fonts with `require$1("./standard-fonts/…")`, a function from `createRequire`. The bundler
 * would leave those calls as they are, and the files would be missing. A plain `require` is bundled.
 */
const includeStandardFonts: Plugin = {
  name: "standard-fonts",
  transform(source) {
    const code = source.replace(/\brequire\$\d+\((?=["']\.\/standard-fonts\/)/g, "require(");
    return code === source ? null : { code };
  },
};

const relativeUrlPattern = /new URL\(\s*(["'])(\.[^"']*)\1,\s*import\.meta\.url,?\s*\)/g;
const packageResolvePattern = /import\.meta\.resolve\(\s*(["'])([^"'.][^"']*)\1\s*\)/g;

function includeReferencedFiles(root: string, folder: string, copiedFiles: string[]): Plugin {
  return {
    name: "files-beside",
    transform(source, id) {
      if (!source.includes("import.meta.")) return null;
      const toUrlExpression = (path: string): string =>
        `new URL("./${addToBundle(this, path, root, folder, copiedFiles)}", import.meta.url)`;
      const code = source
        .replace(relativeUrlPattern, (_, __, path: string) => toUrlExpression(join(dirname(id), path)))
        .replace(
          packageResolvePattern,
          (_, __, name: string) => `${toUrlExpression(resolveModulePath(name, id))}.href`,
        );
      return code === source ? null : { code };
    },
  };
}

function resolveModulePath(name: string, from: string): string {
  return fileURLToPath(import.meta.resolve(name, pathToFileURL(from)));
}

/** Adds a file or folder to the bundle and returns its name there. */
function addToBundle(
  context: PluginContext,
  path: string,
  root: string,
  folder: string,
  copiedFiles: string[],
): string {
  if (!existsSync(path)) context.error(`${path} is opened by a program and does not exist`);
  if (statSync(path).isDirectory()) {
    const name = outputNameOf(path, root);
    cpSync(path, join(folder, name), { recursive: true, filter: (from) => basename(from) !== "node_modules" });
    return `${name}/`;
  }
  if (extname(path) !== ".ts") {
    const fileName = basename(path);
    context.emitFile({ type: "asset", fileName, source: readFileSync(path) });
    copiedFiles.push(path);
    return fileName;
  }
  const fileName = `${outputNameOf(path.slice(0, -3), root)}.js`;
  context.emitFile({ type: "chunk", id: path, fileName });
  return fileName;
}

/** `packages/notary/src/log/thread` is `notary-log-thread`. */
function outputNameOf(path: string, root: string): string {
  return relative(root, path)
    .split(/[\\/]/)
    .filter((part) => !["", "packages", "extensions", "src", "dist"].includes(part))
    .join("-");
}
