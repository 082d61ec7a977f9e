/** What a clerk has asked for, as the model-based test of files remembers it. Nothing here calls the product. */
import { testPdf } from "../../../core/test-kit/pdf.ts";

/** One content of a file. */
export interface Version {
  readonly name: string;
  readonly bytes: Uint8Array;
  state: "unregistered" | "in force" | "withdrawn";
  storage: "none" | "stored" | "erased";
  number: string | undefined;
  /** The record numbers under which it is in force. */
  readonly numbers: Set<string>;
  /** By the id of each stored file, the record number that its caller named. */
  readonly storedNumbers: Map<string, string>;
  /** By record number, the stored file that a program's request was last answered with. A repeat must get the same. */
  readonly sentObjects: Map<string | undefined, string>;
  /** What people were given of it, besides the bare file. */
  copies: Copy[];
  /** The version that replaced it, unless it was put back in force since. */
  successor?: Version | undefined;
  /** If set, an earlier proof of this version may have ended, and can then not be replaced again. */
  hasReplacedItself?: true;
  /** If another issuer has an entry of the same bytes, the bytes alone name no record. */
  otherIssuersCopy?: Copy;
  /** The id of the file that the other issuer has stored. */
  otherIssuersObject?: string | undefined;
}

/** A file with its proof, or a sealed PDF, which has its proof inside. */
export interface Copy {
  readonly bytes: Uint8Array;
  readonly proof?: Uint8Array;
  isInForce: boolean;
}

export interface ModelFile {
  readonly path: string;
  version: Version;
  /** The version whose proof lies beside the file. */
  proofOf: Version | undefined;
}

export interface Model {
  /** Sets this story's contents and record numbers apart from those of other stories at the same server. */
  readonly id: string;
  readonly versions: Version[];
  readonly files: Map<string, ModelFile>;
  /** For each path, the versions whose proofs were overwritten there. People may still hold those versions. */
  readonly earlierVersions: Map<string, Set<Version>>;
}

export function createModel(id: string): Model {
  return { id, versions: [], files: new Map(), earlierVersions: new Map() };
}

export function addVersion({ id, versions }: Model): Version {
  const name = `version ${versions.length + 1}`;
  const bytes = testPdf(`${name} of ${id}`);
  const record = { number: undefined, numbers: new Set<string>(), storedNumbers: new Map(), sentObjects: new Map() };
  const version: Version = { name, bytes, state: "unregistered", storage: "none", copies: [], ...record };
  versions.push(version);
  return version;
}

/** Records that the version got a proof. A withdrawn version returns to force only on an explicit request. */
export function noteProof(version: Version, proof: Uint8Array, number: string | undefined, isExplicit: boolean): void {
  if (version.state === "unregistered" || (version.state === "withdrawn" && isExplicit))
    Object.assign(version, { state: "in force", successor: undefined, number });

  const isInForce = version.state === "in force";
  if (isInForce && number !== undefined) version.numbers.add(number);
  version.copies.push({ bytes: version.bytes, proof, isInForce });
}

/** Records that the proof beside the file is now of the file's version. */
export function noteProofBeside(model: Model, file: ModelFile): void {
  const { version, proofOf, path } = file;
  if (proofOf !== undefined) model.earlierVersions.set(path, new Set(model.earlierVersions.get(path)).add(proofOf));
  file.proofOf = version;
}

/** Whether the version would be a second, different file under this record number. */
export function isNumberTaken({ versions }: Model, version: Version, number: string | undefined): boolean {
  return number !== undefined && !version.numbers.has(number) && versions.some(({ numbers }) => numbers.has(number));
}

/** The versions that a clerk means by revoking or replacing the file's proof. */
export function listVersionsAt(model: Model, { path, proofOf }: ModelFile): Version[] {
  return [...(model.earlierVersions.get(path) ?? []), ...(proofOf === undefined ? [] : [proofOf])];
}

export function withdraw(version: Version): void {
  if (version.state === "unregistered") return;
  version.state = "withdrawn";
  version.numbers.clear();
  version.sentObjects.clear();
  for (const copy of version.copies) copy.isInForce = false;
}
