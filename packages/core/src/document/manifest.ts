/** `@attestry/core/manifest`: the signed list of a folder's files, as `sha256sum` reads it (docs/format/manifest.md). */
import { decodeUtf8, encodeHex, encodeUtf8, equalBytes } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError, isAttestryError } from "../errors.ts";
import type { Report } from "../verify/verify-report.ts";
import { belowManifest } from "./manifest-name.ts";

export { isCompanion, maxCompanionLength } from "./companion-files.ts";

/** A file's path, with "/" between its parts, and its SHA-256 in hexadecimal. */
export type ListedFile = readonly [path: string, hash: string];

/** A file that was found in the folder. Its hash is undefined if it could not be read. */
export type PresentFile = readonly [path: string, hash: string | undefined];

/** How a folder differs from its manifest. Paths are below that folder. */
export interface ManifestReport {
  /** How many files the manifest lists. */
  readonly listed: number;
  readonly missing: readonly string[];
  readonly added: readonly string[];
  readonly changed: readonly string[];
  /** Listed, but not read. */
  readonly unchecked: readonly string[];
}

/**
 * A file counts as a manifest only if its statement has this content type. So an edited manifest that is notarized like
 * an ordinary file is not accepted as a manifest.
 */
export const manifestContentType = "text/vnd.attestry.manifest";

/** The size limit of a manifest in bytes: enough for about half a million files. */
export const maxManifestLength: number = 64 * 1024 * 1024;

const heading = "# Attestry manifest 1";
const escapes = new Map([
  ["\\", "\\\\"],
  ["\n", "\\n"],
  ["\r", "\\r"],
]);
const unescapes = new Map([...escapes].map(([character, escaped]) => [escaped, character]));

/**
 * Writes a manifest with a random salt in its first line. Without the salt, the files' names could be guessed from the
 * log, which has all the hashes.
 * @throws USAGE_FILE for two paths that differ only in how their accents are written, or too many files
 */
export function encodeManifest(files: readonly ListedFile[]): Uint8Array {
  indexByPath(files);
  const lines = files
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([path, hash]) => {
      const escaped = path.replaceAll(/[\\\n\r]/g, (character) => escapes.get(character) ?? character);
      return `${escaped === path ? "" : "\\"}${hash}  ${escaped}\n`;
    });
  const bytes = encodeUtf8(`${heading} ${encodeHex(crypto.getRandomValues(new Uint8Array(16)))}\n${lines.join("")}`);
  if (bytes.length <= maxManifestLength) return bytes;
  throw new AttestryError("USAGE_FILE", "The folder has too many files for a manifest. Give each subfolder its own.");
}

export interface ManifestQuestion {
  /** The manifest's path, in the same form as those of the files. */
  readonly path: string;
  readonly bytes: Uint8Array;
  /** From the manifest's report. The caller decides whether its verdict is good enough. */
  readonly statement: Report["statement"];
  /** Every file but the companions (`isCompanion`). Those outside the manifest's folder are ignored. */
  readonly files: Iterable<PresentFile>;
}

/**
 * Compares the files with the manifest. Undefined if the statement does not register these bytes as a manifest, or this
 * version cannot parse them as one.
 */
export function compareManifest({ path, bytes, statement, files }: ManifestQuestion): ManifestReport | undefined {
  const unmatched = parseRegisteredManifest(bytes, statement);
  if (unmatched === undefined) return undefined;
  const listedCount = unmatched.size;
  const added: string[] = [];
  const changed: string[] = [];
  const unchecked: string[] = [];
  for (const [fullPath, hash] of files) {
    const name = belowManifest(path, fullPath)?.normalize("NFC");
    if (name === undefined) continue;
    if (!unmatched.has(name)) added.push(name);
    else if (hash === undefined) unchecked.push(name);
    else if (hash !== unmatched.get(name)) changed.push(name);
    unmatched.delete(name); // a second file of that name counts as added
  }
  return { listed: listedCount, missing: [...unmatched.keys()], added, changed, unchecked };
}

/** `verified` only if the folder has exactly the listed files. */
export function manifestVerdict(report: ManifestReport | undefined): "verified" | "altered" | "incomplete" {
  if (report === undefined) return "incomplete";
  const { missing, added, changed, unchecked } = report;
  if (missing.length + added.length + changed.length > 0) return "altered";
  return unchecked.length > 0 ? "incomplete" : "verified";
}

/** The hashes by their paths. Undefined unless the statement registers these bytes as a manifest. */
export function parseRegisteredManifest(
  bytes: Uint8Array,
  statement: ManifestQuestion["statement"],
): Map<string, string> | undefined {
  const isRegistered = statement?.contentType === manifestContentType && equalBytes(statement.digest, sha256(bytes));
  return isRegistered ? parseManifest(bytes) : undefined;
}

function parseManifest(bytes: Uint8Array): Map<string, string> | undefined {
  try {
    const [firstLine = "", ...lines] = decodeUtf8(bytes).split("\n");
    if (!new RegExp(`^${heading} [0-9a-f]{32}$`).test(firstLine) || lines.pop() !== "") return undefined;
    const files = lines.map(parseLine);
    return files.every((file) => file !== undefined) ? indexByPath(files) : undefined;
  } catch (error) {
    if (isAttestryError(error)) return undefined;
    throw error;
  }
}

function parseLine(line: string): ListedFile | undefined {
  const [, isEscaped, hash, path] = /^(\\?)([0-9a-f]{64}) {2}(.+)$/s.exec(line) ?? [];
  if (hash === undefined || path === undefined) return undefined;
  return [isEscaped ? path.replaceAll(/\\[\\nr]/g, (escaped) => unescapes.get(escaped) ?? escaped) : path, hash];
}

/** Maps paths, in NFC, to hashes. Systems and archives may compose or decompose accented letters. @throws USAGE_FILE */
function indexByPath(files: readonly ListedFile[]): Map<string, string> {
  const hashes = new Map<string, string>();
  for (const [path, hash] of files) {
    if (hashes.has(path.normalize("NFC")))
      throw new AttestryError(
        "USAGE_FILE",
        `Two files are called ${path}, with differently written accents. Rename one.`,
      );
    hashes.set(path.normalize("NFC"), hash);
  }
  return hashes;
}
