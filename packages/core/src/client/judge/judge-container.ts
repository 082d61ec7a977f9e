/** Judges the documents in a mail or ZIP archive that has no proof of its own. */
import { createLock } from "../../async/lock.ts";
import { encodeHex } from "../../bytes.ts";
import { sha256 } from "../../crypto/index.ts";
import { type Contained, type OpenedContainer, openContainer } from "../../document/container.ts";
import { isArchiveName, maxContainerLength } from "../../document/container-name.ts";
import { type ContainerRefusal, containerRefusalError } from "../../document/container-refusal.ts";
import type { PresentFile } from "../../document/manifest.ts";
import { isManifestPath } from "../../document/manifest-name.ts";
import { decodeSavedProof } from "../../document/saved-proof.ts";
import { type AttestryError, isAttestryError } from "../../errors.ts";
import type { Content } from "../../recording/random-access-content.ts";
import { sourceNameOf } from "../../track/track-view-header.ts";
import { findSignatureFault } from "./container-signature-check.ts";
import { createExhibitTest, type ExhibitTest, findMissingManifest, withFolderComparison } from "./judge-folder.ts";
import type {
  ContainerFindings,
  ContainerRefusalReport,
  Exhibit,
  JudgedContent,
  JudgedDocument,
} from "./judge-types.ts";
import { contentOf } from "./read-content.ts";

/** Many files may be judged at once, and only one container is unpacked. */
const memoryLock = createLock();

/** @param judge judges one document */
export function judgeDocuments(
  name: string,
  { size, read }: Content,
  judge: (exhibit: Exhibit) => Promise<JudgedContent>,
): Promise<ContainerFindings> {
  return memoryLock.run(async () => {
    if (size > maxContainerLength) return { contents: toRefusalReport(containerRefusalError("limit")) };
    const bytes = await read(0, size);
    let container: OpenedContainer;
    try {
      container = await openContainer(name, bytes);
    } catch (error) {
      if (isAttestryError(error)) return { contents: toRefusalReport(error) };
      throw error;
    }
    const { documents, skipped, signatures } = container;
    const check = findSignatureFault(signatures);
    return {
      contents: withMissingManifest(name, await judgeEach(documents, judge)),
      ...(skipped.length > 0 && { skipped }),
      ...(signatures.length > 0 && { containerSignatures: signatures }),
      ...(check && { check }),
    };
  });
}

/** A mail's own attachments were picked one by one, so they do not claim to be a whole folder. An archive does. */
function withMissingManifest(containerName: string, documents: JudgedDocument[]): JudgedDocument[] {
  const archived = isArchiveName(containerName) ? documents : documents.filter(({ name }) => name.includes("/"));
  const name = findMissingManifest(archived.map(({ name, found }) => ({ name, report: found?.answer.report })));
  return name === undefined ? documents : [{ name, proof: undefined, found: undefined }, ...documents];
}

function toRefusalReport({ data, message }: AttestryError): ContainerRefusalReport {
  return { refusal: data["reason"] as ContainerRefusal, why: message };
}

async function judgeEach(
  contents: readonly Contained[],
  judge: (exhibit: Exhibit) => Promise<JudgedContent>,
): Promise<JudgedDocument[]> {
  const hashedFiles = contents.map((file) => ({ ...file, digest: file.bytes && sha256(file.bytes) }));
  const presentFiles = hashedFiles.flatMap(({ name, digest }): PresentFile[] =>
    digest ? [[name, encodeHex(digest)]] : [],
  );
  const exhibitTests: ExhibitTest[] = [];

  async function judgeFile({
    name,
    bytes,
    digest,
    proof,
    hidden = [],
  }: (typeof hashedFiles)[number]): Promise<JudgedDocument> {
    if (bytes === undefined || digest === undefined) return { name, proof, found: undefined };
    // `openContainer` has opened those containers that have no proof. One with a proof needs its name, to be looked into.
    const exhibit = { digest, content: contentOf(bytes), ...(proof && { name, proof: decodeSavedProof(proof) }) };
    const isInPackage = (): boolean => exhibitTests.some((isExhibit) => isExhibit(name, encodeHex(digest)));
    let answer = await judge({ ...exhibit, isInPackage, findSource: async () => findSource(contents, name) });
    if (isManifestPath(name)) {
      exhibitTests.push(createExhibitTest(answer, { path: name, bytes }));
      answer = withFolderComparison(answer, { path: name, bytes, files: [...presentFiles, ...hidden] });
    }
    return { name, proof, found: { bytes, digest, answer } };
  }

  // Manifests are judged first, since they say which files are exhibits.
  const manifests = new Map<Contained, JudgedDocument>();
  for (const file of hashedFiles) if (isManifestPath(file.name)) manifests.set(file, await judgeFile(file));
  const documents: JudgedDocument[] = [];
  for (const file of hashedFiles) documents.push(manifests.get(file) ?? (await judgeFile(file)));
  return documents;
}

function findSource(
  contents: readonly Contained[],
  viewName: string,
): { content: Content; proof: Uint8Array } | undefined {
  const { bytes, proof } = contents.find(({ name }) => name === sourceNameOf(viewName)) ?? {};
  return bytes && proof && { content: contentOf(bytes), proof: decodeSavedProof(proof) };
}
