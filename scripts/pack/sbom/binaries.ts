/** The fonts, color profiles and WebAssembly modules in `dist/`, each traced to its npm package by its bytes. */
import { hash } from "node:crypto";
import { globSync, readFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { npmPurl, type SbomComponent } from "./cyclonedx.ts";
import type { BundledLibrary } from "./libraries.ts";
import { describeWasmContents } from "./wasm-contents.ts";

const binaryFilePattern = /\.(wasm|ttf|otf|ttc|woff2?|icc|node)$/;

/** A font has one license, where its package has several. */
const fontLicenses: readonly (readonly [RegExp, string])[] = [
  [/\/(PublicSans|NotoSans)[^/]*$/, "OFL-1.1"],
  [/\/roboto-mono[^/]*$/, "Apache-2.0"],
];

const withSlashes = (path: string): string => path.replaceAll(sep, "/");

/** @throws if such a file comes from none of `libraries` */
export function describeBinaries(dist: string, libraries: readonly BundledLibrary[]): SbomComponent[] {
  const origins = new Map(
    libraries.flatMap((library) =>
      library.files
        .filter((file) => binaryFilePattern.test(file))
        .map((file) => [hash("sha256", readFileSync(file)), { library, file }] as const),
    ),
  );
  const shippedFiles = globSync("**/*", { cwd: dist }).filter((path) => binaryFilePattern.test(path));
  const components = shippedFiles.flatMap((path): SbomComponent[] => {
    const name = `dist/${withSlashes(path)}`;
    const bytes = readFileSync(join(dist, path));
    const digest = hash("sha256", bytes);
    const origin = origins.get(digest);
    if (origin === undefined) throw new Error(`${name} is from no bundled library, so the SBOM cannot name its origin`);
    const { library, file } = origin;
    const license = fontLicenses.find(([pattern]) => pattern.test(name))?.[1] ?? library.license;
    const component: SbomComponent = {
      type: "file",
      "bom-ref": name,
      name,
      version: library.version,
      purl: `${npmPurl(library.name, library.version)}#${withSlashes(relative(library.folder, file))}`,
      licenses: [{ expression: license }],
      hashes: [{ alg: "SHA-256", content: digest }],
    };
    if (!name.endsWith(".wasm")) return [component];
    const contents = describeWasmContents(library, bytes);
    const summary = `${license}, and the licenses of ${contents.map((part) => part.name).join(", ")}`;
    return [{ ...component, licenses: [{ license: { name: summary } }] }, ...contents];
  });
  // The notary and the portal each have PDFium, whose contents are listed once.
  return [...new Map(components.map((component) => [component["bom-ref"], component])).values()];
}
