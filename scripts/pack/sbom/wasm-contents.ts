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
