/** Checks every file of a package for a court (docs/format/package.md). */
import { belowManifest, decodeTrustFile, isManifestPath, isProofFileName, manifestName } from "@attestry/core";
import { withFolderComparison } from "@attestry/core/internal/judge";
import { type ExhibitList, packageFileNames } from "@attestry/core/internal/package";
import { isCompanion, maxCompanionLength, maxManifestLength, type PresentFile } from "@attestry/core/manifest";
import type { VerifyInput, VerifyResult } from "../../verify/verify-messages.ts";
import type { SkippedFile } from "../verify/skipped-files.tsx";
import { createPackagedFileVerifier } from "./verify-packaged-file.ts";

export interface PackageFile {
  /** With "/" between its parts. */
  readonly path: string;
  open(): Promise<Blob>;
}

export interface CheckPackageDeps {
  /** A trust file that did not come in the package. */
  readonly externalTrustFile?: Blob | undefined;
  /** The notary to ask for cosignatures that the proofs lack. Without it, nobody is asked. */
  readonly notary?: string | undefined;
  hash(file: Blob): Promise<string>;
  verify(input: VerifyInput): Promise<VerifyResult>;
  /** @param fraction from 0 to 1 */
  onFile(path: string, fraction: number): void;
}

export interface CheckedPackage {
  /**
   * - `whole`: it has exactly the files that the notary listed, and each is verified
   * - `noted`: the same, but an exhibit has another verdict, or a warning of the notary
   * - `unconfirmed`: one of those two, but only by the agency's word, since required cosignatures are missing
   * - `differs`: files are missing, added or changed
   * - `unproven`: nothing that is trusted vouches for its list of files
   * - `none`: the folder is not that of one package
   */
  readonly outcome: "whole" | "noted" | "unconfirmed" | "differs" | "unproven" | "none";
  /** Paths are below the package's folder. */
  readonly differences: Readonly<Record<"missing" | "added" | "changed", readonly string[]>>;
  readonly resultsByPath: ReadonlyMap<string, VerifyResult>;
  /** The files whose results hold only if no witness is required. */
  readonly unconfirmedPaths?: ReadonlySet<string>;
  /** Whether the notary was asked for their cosignatures. */
  readonly contact?: "not_asked" | "reached" | "unreachable";
  /** Only if the manifest vouches for it. */
  readonly packageList?: ExhibitList | undefined;
  readonly trustHash?: string;
  /** The files that were neither verified nor compared. */
  readonly skipped?: readonly SkippedFile[];
}

const readBytes = async (file: Blob, maxBytes: number): Promise<Uint8Array> =>
  new Uint8Array(await file.slice(0, maxBytes).arrayBuffer());

/** @throws MALFORMED_TRUST_FILE; errors of reading */
export async function checkPackage(
  inputFiles: readonly PackageFile[],
  deps: CheckPackageDeps,
): Promise<CheckedPackage> {
  const resultsByPath = new Map<string, VerifyResult>();
  const failWith = (outcome: CheckedPackage["outcome"], ...missing: string[]): CheckedPackage => ({
    outcome,
    resultsByPath,
    differences: { missing, added: [], changed: [] },
  });
  const files = filesOfPackage(inputFiles);
  if (files === undefined)
    return inputFiles.some(({ path }) => isManifestPath(path)) ? failWith("none") : failWith("none", manifestName);
  const trustFile = deps.externalTrustFile ?? (await files.get(packageFileNames.trust)?.open());
  if (trustFile === undefined) return failWith("differs", packageFileNames.trust);
  const trustText = decodeTrustFile(await readBytes(trustFile, maxCompanionLength));
  const verifier = createPackagedFileVerifier(deps.verify, trustText, deps.notary);
  const unconfirmedPaths = new Set<string>();
  const trustHash = await deps.hash(trustFile);

  const presentFiles: PresentFile[] = [];
  const indexFiles = new Map<string, Blob>();
  const packageFiles = new Set(files.values());
  const skipped = inputFiles
    .filter((file) => !packageFiles.has(file))
    .map(({ path }): SkippedFile => ({ name: path, reason: "outside_package" }));
  const usedProofs = new Set<string>();
  // A file comes before its proof. Whatever is named like a proof, and serves as none, is compared like any file.
  const documents = [...files].toSorted(([a], [b]) => Number(a.endsWith(".proof")) - Number(b.endsWith(".proof")));
  for (const [index, [path, { open }]] of documents.entries()) {
    if (usedProofs.has(path)) continue;
    deps.onFile(path, Math.min(1, (index + usedProofs.size) / documents.length));
    const file = await open();
    if (await isJunkFile(path, file)) {
      skipped.push({ name: path, reason: "system_file" });
      continue;
    }
    const hash = await deps.hash(file);
    presentFiles.push([path, hash]);
    if (path === manifestName || path === packageFileNames.list) indexFiles.set(path, file);
    const proofFile = await files.get(`${path}.proof`)?.open();
    const proof = proofFile && (await readBytes(proofFile, maxCompanionLength));
    if (proof === undefined) continue;
    usedProofs.add(`${path}.proof`);
    const { result, isUnconfirmed } = await verifier.verify(file, hash, proof);
    resultsByPath.set(path, result);
    if (isUnconfirmed) unconfirmedPaths.add(path);
  }

  const manifestResult = resultsByPath.get(manifestName);
  if (manifestResult === undefined) return failWith("differs", `${manifestName}.proof`);
  const manifestBytes = await readBytes(indexFiles.get(manifestName) as Blob, maxManifestLength);
  const { folder } = withFolderComparison(
    { ...manifestResult, warnings: [] },
    { path: manifestName, bytes: manifestBytes, files: presentFiles },
  );
  // Any enrolled signer can register a manifest, but only the notary makes packages.
  if (!folder || manifestResult.report?.issuedBy?.role !== "notary") return { ...failWith("unproven"), trustHash };
  const differingPaths = new Set([...folder.added, ...folder.changed]);
  const intactPaths = presentFiles.flatMap(([path]) => (differingPaths.has(path) ? [] : path));
  const listJson = intactPaths.includes(packageFileNames.list)
    ? await indexFiles.get(packageFileNames.list)?.text()
    : undefined;
  const packageList: ExhibitList | undefined = listJson && JSON.parse(listJson);
  const exhibits = new Map(packageList?.exhibits.flatMap((exhibit) => exhibit.files.map((file) => [file.path, file])));
  /** The file is the listed one, so the fault is in the proof beside it. */
  const hasBadProof = (path: string): boolean => {
    const { verdict = "verified" } = resultsByPath.get(path) ?? {};
    return exhibits.has(path) ? verdict === "altered" || verdict === "invalid" : verdict !== "verified";
  };
  const differences = {
    missing: [...folder.missing, ...intactPaths.flatMap((path) => (resultsByPath.has(path) ? [] : `${path}.proof`))],
    added: folder.added.filter((path) => !folder.missing.some((missingPath) => path === `${missingPath}.proof`)),
    changed: [...folder.changed, ...intactPaths.filter(hasBadProof).map((path) => `${path}.proof`)],
  };
  const hasWarnings = [...exhibits.values()].some(
    ({ path, standing }) => standing !== "in_force" || resultsByPath.get(path)?.verdict !== "verified",
  );
  const differs = Object.values(differences).some(({ length }) => length > 0);
  const details = { differences, resultsByPath, packageList, trustHash, skipped, unconfirmedPaths };
  if (differs) return { outcome: "differs", ...details };
  if (packageList === undefined) return { outcome: "none", ...details };
  if (unconfirmedPaths.size > 0) {
    const contact = verifier.hasNotaryFailed() ? "unreachable" : "reached";
    return { outcome: "unconfirmed", contact: deps.notary === undefined ? "not_asked" : contact, ...details };
  }
  return { outcome: hasWarnings ? "noted" : "whole", ...details };
}

/** The files below the outermost manifest, by their paths there. Undefined unless there is exactly one. */
function filesOfPackage(inputFiles: readonly PackageFile[]): Map<string, PackageFile> | undefined {
  const manifests = inputFiles.map(({ path }) => path).filter(isManifestPath);
  const topManifest = manifests.find((candidate) =>
    manifests.every((manifest) => manifest === candidate || belowManifest(candidate, manifest)),
  );
  if (topManifest === undefined) return undefined;
  const files = inputFiles.flatMap((file) => {
    const relativePath = file.path === topManifest ? manifestName : belowManifest(topManifest, file.path);
    return relativePath === undefined ? [] : [[relativePath, file] as const];
  });
  // Two names that differ only in how their accents are written stay apart, so that one of them counts as added.
  const groups = Map.groupBy(files, ([path]) => path.normalize("NFC"));
  return new Map(
    [...groups].flatMap(([path, group]) =>
      group.map(([ownPath, file]) => [group.length > 1 ? ownPath : path, file] as const),
    ),
  );
}

/** Whether the system or an office program has put the file there. */
async function isJunkFile(path: string, file: Blob): Promise<boolean> {
  const isResourceFork = /(^|\/)\._[^/]*$/.test(path); // macOS writes one for each file on a stick, proofs included
  if (file.size > maxCompanionLength || (isProofFileName(path) && !isResourceFork)) return false;
  return isCompanion(path, await readBytes(file, maxCompanionLength));
}
