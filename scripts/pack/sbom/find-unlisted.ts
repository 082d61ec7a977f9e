/** For tests: compares an installed package with its SBOM, by other evidence than the SBOM was made from. */
import { hash } from "node:crypto";
import { existsSync, globSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { type SbomComponent, sbomFileName } from "./cyclonedx.ts";

export interface Sbom {
  readonly metadata: { readonly component: SbomComponent };
  readonly components: readonly SbomComponent[];
}

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly dependencies?: Readonly<Record<string, string>>;
}

/** The first bytes of WebAssembly, WOFF, WOFF2, OpenType, TrueType and font collections. */
const binaryMagicPattern = /^(\0asm|wOFF|wOF2|OTTO|\0\x01\0\0|ttcf)/;

/**
 * Declared dependencies of which no module is bundled. Every other dependency of a workspace, direct or not, must be
 * listed. Before you add a name, make sure that the package really lacks its code.
 */
const notBundled = [
  ...["pg", "@grpc/grpc-js"], // add-ons
  "@foundry-rs/anvil", // only its binaries are used, which npm installs
  ...["openapi-types", "@types/dom-mediacapture-transform", "@types/dom-webcodecs", "@types/emscripten"], // only types
  "temporal-spec", // the same
  // The parts of libraries that import these are not used.
  ...["@scure/bip32", "@scure/bip39", "isows", "lit", "ox", "parsedbf", "pino-abstract-transport"],
  ...["real-require", "require-from-string", "unzipper-esm", "worker-f", "ws"],
  "fontkit > brotli", // on Node, fontkit uses zlib
  "@noble/post-quantum > @noble/ciphers", // other libraries bring other versions
];

const readManifest = (path: string): Manifest => JSON.parse(readFileSync(path, "utf8")) as Manifest;

export function readSbom(installFolder: string): Sbom {
  return JSON.parse(readFileSync(join(installFolder, "dist", sbomFileName), "utf8")) as Sbom;
}

export function listFiles(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
}

/** The files and libraries that the SBOM or the list of licenses lacks. @param root the repository */
export function findUnlisted(root: string, installFolder: string): string[] {
  const { components } = readSbom(installFolder);
  const hashes = new Set(components.flatMap(({ hashes = [] }) => hashes.map(({ content }) => content)));
  const files = listFiles(installFolder).filter((file) => {
    const bytes = readFileSync(file);
    return binaryMagicPattern.test(bytes.toString("latin1", 0, 4)) && !hashes.has(hash("sha256", bytes));
  });
  const listedLibraries = new Set(components.map(({ name, version }) => `${name} ${version}`));
  const licenses = `\n${readFileSync(join(installFolder, "dist/LICENCES.txt"), "utf8")}`;
  const libraries = findInManifests(root);
  return [
    ...files.map((file) => relative(installFolder, file)),
    ...[...libraries].filter((library) => !listedLibraries.has(library) || !licenses.includes(`\n${library} (`)),
  ];
}

/** The name and version of each library that the manifests say we need. */
function findInManifests(root: string): Set<string> {
  const workspaces = globSync("{packages,extensions}/*/package.json", { cwd: root }).map((path) => join(root, path));
  const bytecodeLibraryManifest = join(root, "node_modules/@openzeppelin/contracts/package.json");
  const paths = new Set([...workspaces, bytecodeLibraryManifest]);
  for (const path of paths) {
    const { name: parent, dependencies = {} } = readManifest(path);
    for (const name of Object.keys(dependencies)) {
      const isSkipped = notBundled.includes(name) || notBundled.includes(`${parent} > ${name}`);
      if (!isSkipped && !name.startsWith("@attestry/")) paths.add(findManifest(dirname(path), name));
    }
  }
  const libraries = [...paths].slice(workspaces.length).map(readManifest);
  return new Set(libraries.map(({ name, version }) => `${name} ${version}`));
}

function findManifest(from: string, name: string): string {
  const path = join(from, "node_modules", name, "package.json");
  return existsSync(path) || from === dirname(from) ? path : findManifest(dirname(from), name);
}
