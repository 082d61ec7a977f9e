/**
 * The C and C++ libraries inside the WebAssembly modules. Advisories name these, not the npm packages around them.
 * Their versions are read from those packages, so they follow an upgrade.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { SbomComponent } from "./cyclonedx.ts";
import type { BundledLibrary } from "./libraries.ts";

/** @throws if the module is new, or its package no longer says what it contains */
export function describeWasmContents(library: BundledLibrary, wasm: Buffer): SbomComponent[] {
  const components = contentReaderByPackage[library.name]?.(library, wasm) ?? [];
  if (components.length === 0)
    throw new Error(`What is in the WebAssembly of ${library.name}? Say it in scripts/pack/sbom/wasm-contents.ts.`);
  return components.map((component) => ({ ...component, description: `In the WebAssembly of ${library.name}.` }));
}

const contentReaderByPackage: Readonly<Record<string, (library: BundledLibrary, wasm: Buffer) => SbomComponent[]>> = {
  "@hyzyla/pdfium": readPdfiumNotices,
  "@imagemagick/magick-wasm": readMagickNotice,
  "sql.js": (_library, wasm) => readSqliteVersion(wasm),
  "zxing-wasm": readZxingCommit,
};

/** The module that only reads has no part of zint, which the package uses to write codes. */
function readZxingCommit({ folder }: BundledLibrary): SbomComponent[] {
  const commit = /"([\da-f]{40})"/.exec(readFileSync(join(folder, "dist/es/share.js"), "utf8"))?.[1];
  if (commit === undefined) return [];
  return [{ ...createGenericComponent("zxing-cpp", commit), licenses: [{ expression: "Apache-2.0" }] }];
}

function readSqliteVersion(wasm: Buffer): SbomComponent[] {
  const version = /\b3\.\d\d\.\d+\b/.exec(wasm.toString("latin1"))?.[0];
  if (version === undefined) return [];
  const cpe = `cpe:2.3:a:sqlite:sqlite:${version}:*:*:*:*:*:*:*`;
  return [{ ...createGenericComponent("SQLite", version), cpe, licenses: [{ expression: "blessing" }] }];
}

/** The notice has each library's license only as a text, so their names are listed here. */
const magickLicenses: Readonly<Record<string, string>> = {
  ImageMagick: "ImageMagick",
  aom: "BSD-2-Clause",
  brotli: "MIT",
  bzip2: "bzip2-1.0.6",
  de265: "LGPL-3.0-or-later",
  exr: "BSD-3-Clause",
  ffi: "MIT",
  freetype: "FTL",
  glib: "LGPL-2.1-or-later",
  heif: "LGPL-3.0-or-later",
  highway: "Apache-2.0 OR BSD-3-Clause",
  imath: "BSD-3-Clause",
  "jpeg-turbo": "IJG AND BSD-3-Clause AND Zlib",
  "jpeg-xl": "BSD-3-Clause",
  lcms: "MIT",
  lqr: "LGPL-3.0-only",
  openjpeg: "BSD-2-Clause",
  openjph: "BSD-2-Clause",
  png: "libpng-2.0",
  raw: "LGPL-2.1-only",
  tiff: "libtiff",
  webp: "BSD-3-Clause",
  xml: "MIT",
  zlib: "Zlib",
  zstd: "BSD-3-Clause",
};

/** Scanners know these two, which see every scan, by their CPE. */
const magickProducts: Readonly<Record<string, string>> = {
  tiff: "libtiff:libtiff",
  "jpeg-turbo": "libjpeg-turbo:libjpeg-turbo",
};

/** Reads the headings `[ name version (day) ]`. @throws if a library is new */
function readMagickNotice({ folder }: BundledLibrary): SbomComponent[] {
  const headings = readFileSync(join(folder, "NOTICE"), "utf8").matchAll(/^\[ (\S+) (\S+) \([\d-]+\) \]/gm);
  return [...headings].map(([, name = "", version]) => {
    const expression = magickLicenses[name];
    if (expression === undefined)
      throw new Error(`Under which license is ${name} in ImageMagick? Say it in scripts/pack/sbom/wasm-contents.ts.`);
    const product = magickProducts[name];
    const cpe = product && { cpe: `cpe:2.3:a:${product}:${version}:*:*:*:*:*:*:*` };
    return { ...createGenericComponent(name, version), ...cpe, licenses: [{ expression }] };
  });
}

/** Reads the table whose rows are `| name | [revision](address) | licenses |`. The licenses there are not all SPDX's. */
function readPdfiumNotices({ folder }: BundledLibrary): SbomComponent[] {
  const notices = readFileSync(join(folder, "THIRD_PARTY_NOTICES.md"), "utf8");
  const rows = notices.matchAll(/^\| (.+?) +\| \[(.+?)\]\((.+?)\) +\| (.+?) +\|$/gm);
  return [...rows].map(([, name = "", revision = "", url = "", license = ""]) => ({
    // Where the table has a folder of PDFium or the compiler's version, the library's own version is not known.
    ...createGenericComponent(name, /^(?:chromium\/)?([\da-f.]+)$/.exec(revision)?.[1]),
    licenses: [{ license: { name: license } }],
    externalReferences: [{ type: "vcs", url }],
  }));
}

function createGenericComponent(name: string, version: string | undefined): Omit<SbomComponent, "licenses"> {
  const unversioned = `pkg:generic/${name.toLowerCase().replaceAll(/[^a-z\d_.]+/g, "-")}`;
  const purl = version === undefined ? unversioned : `${unversioned}@${version}`;
  return { type: "library", "bom-ref": purl, name, ...(version !== undefined && { version }), purl };
}
