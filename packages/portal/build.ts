/**
 * Builds the portal into `dist/`: `node packages/portal/build.ts`. With `--if-needed` it builds only if the sources
 * have changed since the last build. The new folder is built elsewhere and renamed into place, so readers never see a
 * partial one. `--uncompressed` leaves the compressed variants to a later build: they take a third of the time, and the
 * demo serves only this machine.
 */
import { createHash } from "node:crypto";
import { existsSync, globSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";
import type { InlineConfig } from "vite";
import { writeAtomicallySync } from "../files/src/index.ts";
import { recordInputs, writeInputs } from "./bundle-inputs.ts";
import { chunkGroups } from "./chunks.ts";
import { updateManual } from "./manual.ts";
import { addOldBrowserNotice, oldestBrowsers } from "./oldest-browsers.ts";

const root: string = join(import.meta.dirname, "../..");
/** The folder that the notary serves. */
export const distFolder: string = join(import.meta.dirname, "dist");
const stampFile = ".stamp";

/** The Vite settings shared by the builds and `npm run dev`. */
export const viteConfig: InlineConfig & { readonly root: string } = {
  configFile: false,
  root: import.meta.dirname,
  logLevel: "warn",
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
};

/** Hash of everything that `dist/` is built from. */
function sourcesStamp(): string {
  const hash = createHash("sha256");
  const patterns = [
    "packages/portal/{src,public}/**/*",
    "packages/portal/*.ts",
    "packages/{core,intake}/src/**/*.ts",
    "extensions/*/src/portal.ts",
    "extensions/*/src/{pages,style,words}/**/*",
  ];
  const single = ["packages/portal/index.html", "package-lock.json"];
  const files = globSync(patterns, { cwd: root, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.endsWith(".test.ts"))
    .map((entry) => join(entry.parentPath, entry.name));
  for (const file of [...files.sort(), ...single.map((name) => join(root, name))]) {
    hash
      .update(`${file.slice(root.length)}\0`)
      .update(readFileSync(file))
      .update("\0");
  }
  return hash.digest("hex");
}

function isCurrent(stamp: string): boolean {
  const path = join(distFolder, stampFile);
  return existsSync(path) && readFileSync(path, "utf8") === stamp;
}

/** Brings `dist/` up to date, if necessary. */
export async function buildIfNeeded(): Promise<void> {
  await buildUncompressedIfNeeded();
  await compressMissing(distFolder);
}

async function buildUncompressedIfNeeded(): Promise<void> {
  const stamp = sourcesStamp();
  if (!isCurrent(stamp)) await build(stamp);
  await updateManual(root, distFolder);
}

async function build(stamp: string): Promise<void> {
  const folder = join(root, ".tmp", `portal-${process.pid}`);
  mkdirSync(folder, { recursive: true });
  try {
    const inputs = new Set<string>();
    await bundle(folder, inputs);
    await (await import("./package-page.ts")).buildPackagePage(
      { ...viteConfig, plugins: [recordInputs(inputs)] },
      folder,
    );
    writeInputs(folder, inputs);
    (await import("./page-list.ts")).writePageList(folder);
    await updateManual(root, folder); // after bundling, so that the service worker does not cache the manual
    writeFileSync(join(folder, stampFile), stamp);
    replaceDist(folder, stamp);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Replaces `dist/`, unless a concurrent build has just done so: its result is as good, and may already be in use. */
function replaceDist(folder: string, stamp: string): void {
  if (isCurrent(stamp)) return;
  // The old folder is moved away first: deleting it in place is slow, and could delete files of another build's new
  // folder.
  const old = `${folder}-old`;
  try {
    moveIfThere(distFolder, old);
    renameSync(folder, distFolder);
  } catch (error) {
    if (!isCurrent(stamp)) throw error;
  } finally {
    rmSync(old, { recursive: true, force: true });
  }
}

function moveIfThere(from: string, to: string): void {
  try {
    renameSync(from, to);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
  }
}

/** Large files that few visitors need. They stay out of the offline cache. */
const rarelyLoaded = /^import-|^remux-|^sql-wasm|^codes-|^pdfium|^zxing/;
/** Of the pages' own code, only the readers of files stay out. */
const readers = /intake[\\/]src[\\/]table[\\/]files[\\/]/;
const importModules = /packages[\\/]intake|registers[\\/]import|node_modules[\\/](proj4|fflate|sql\.js)/;
const codeModules = /node_modules[\\/](zxing-wasm|@hyzyla)|code-worker\.ts/;

/**
 * The readers of register imports and of QR codes are large and need the notary anyway. Their prefixes keep them out of
 * the offline cache.
 */
function fileNameOf({ moduleIds }: { readonly moduleIds: readonly string[] }): string {
  if (moduleIds.some((id) => codeModules.test(id))) return "assets/codes-[name]-[hash].js";
  return `assets/${moduleIds.some((id) => importModules.test(id)) ? "import-" : ""}[name]-[hash].js`;
}

/** @param inputs receives the paths of the bundled files */
async function bundle(outDir: string, inputs: Set<string>): Promise<void> {
  const { build: viteBuild } = await import("vite");
  const { styleSheets } = await import("./style-sheets.ts");
  const { ownCopies } = await import("./own-copies.ts");
  await viteBuild({
    ...viteConfig,
    build: {
      target: oldestBrowsers,
      outDir,
      emptyOutDir: true,
      assetsInlineLimit: 0,
      modulePreload: { polyfill: false },
      rolldownOptions: {
        // Turns off the warning about dynamic imports: core's client loads some register code on demand, which the
        // registers' pages import statically.
        checks: { pluginTimings: false, ineffectiveDynamicImport: false },
        output: {
          codeSplitting: { groups: chunkGroups },
          chunkFileNames: ({ moduleIds }) => fileNameOf({ moduleIds: moduleIds.filter((id) => readers.test(id)) }),
        },
      },
    },
    worker: {
      format: "es",
      plugins: () => [ownCopies(/crypto[\\/]noble-common\.ts$/), recordInputs(inputs)],
      rolldownOptions: {
        checks: { pluginTimings: false },
        output: {
          codeSplitting: { groups: [{ name: "start", tags: ["$initial"] }] },
          // Vite would keep comments for a later bundler. The licenses are listed from `bundle-inputs.ts`.
          comments: false,
          minify: true,
          entryFileNames: fileNameOf,
          chunkFileNames: fileNameOf,
        },
      },
    },
    plugins: [styleSheets(), recordInputs(inputs), { name: "old-browser", transformIndexHtml: addOldBrowserNotice }],
    // Scripts and styles find each other by relative addresses, so that a mirror can serve them below any path.
    experimental: { renderBuiltUrl: (_name, { hostType }) => ({ relative: hostType !== "html" }) },
  });
  const assets = globSync("**/*", { cwd: outDir, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== "index.html" && !rarelyLoaded.test(entry.name))
    .map((entry) => join(entry.parentPath, entry.name).slice(outDir.length).replaceAll("\\", "/"))
    .sort();
  const version = createHash("sha256")
    .update(readFileSync(join(outDir, "index.html")))
    .digest("hex")
    .slice(0, 12);
  await viteBuild({
    ...viteConfig,
    publicDir: false,
    plugins: [recordInputs(inputs)],
    define: { __ASSETS__: JSON.stringify(["/", ...assets]), __VERSION__: JSON.stringify(version) },
    build: {
      target: oldestBrowsers,
      outDir,
      emptyOutDir: false,
      modulePreload: false,
      rolldownOptions: {
        input: join(import.meta.dirname, "src/service-worker.ts"),
        output: { entryFileNames: "sw.js" },
      },
    },
  });
}

/**
 * Writes compressed variants, `.br` and `.gz`, beside each text file that lacks them. WebAssembly is large, and gets only
 * the first.
 */
async function compressMissing(folder: string): Promise<void> {
  const names = globSync(["index.html", "{,assets/}*.{js,css,svg,webmanifest,wasm}"], { cwd: folder });
  const paths = names.map((name) => join(folder, name)).filter((path) => !existsSync(`${path}.br`));
  await Promise.all(paths.map(compress));
}

/** Writes `.br` last, so that the next build repeats a file that was interrupted. */
async function compress(path: string): Promise<void> {
  const bytes = readFileSync(path);
  if (!path.endsWith(".wasm")) writeAtomicallySync(`${path}.gz`, await promisify(gzip)(bytes, { level: 9 }));

  // The best quality takes twenty times as long, which pays only for files that most visitors load.
  const quality = rarelyLoaded.test(basename(path)) ? 9 : constants.BROTLI_MAX_QUALITY;
  // Direct codes for short distances (RFC 7932 §4) make minified scripts a little smaller.
  const params = { [constants.BROTLI_PARAM_QUALITY]: quality, [constants.BROTLI_PARAM_NDIRECT]: 15 };
  writeAtomicallySync(`${path}.br`, await promisify(brotliCompress)(bytes, { params }));
}

if (import.meta.main) {
  if (!process.argv.includes("--if-needed")) await build(sourcesStamp());
  await (process.argv.includes("--uncompressed") ? buildUncompressedIfNeeded() : buildIfNeeded());
}
