/** Judges the documents in a mail or ZIP archive that has no proof of its own. */
import { createLock } from "../../async/lock.ts";
import { encodeHex } from "../../bytes.ts";
import { sha256 } from "../../crypto/index.ts";
import { type Contained, type OpenedContainer, openContainer } from "../../document/container.ts";
import { maxContainerLength } from "../../document/container-name.ts";
import { type ContainerRefusal, containerRefusalError } from "../../document/container-refusal.ts";
import type { PresentFile } from "../../document/manifest.ts";
import { isManifestPath } from "../../document/manifest-name.ts";
import { decodeSavedProof } from "../../document/saved-proof.ts";
import { type AttestryError, isAttestryError } from "../../errors.ts";
import type { Content } from "../../recording/random-access-content.ts";
import { sourceNameOf } from "../../track/track-view-header.ts";
import { findSignatureFault } from "./container-signature-check.ts";
import { withFolderComparison } from "./judge-folder.ts";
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
      contents: await judgeEach(documents, judge),
      ...(skipped.length > 0 && { skipped }),
      ...(signatures.length > 0 && { containerSignatures: signatures }),
      ...(check && { check }),
    };
  });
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
  const documents: JudgedDocument[] = [];
  for (const { name, bytes, digest, proof, hidden = [] } of hashedFiles) {
    if (bytes === undefined || digest === undefined) {
      documents.push({ name, proof, found: undefined });
      continue;
    }
    // `openContainer` has opened those containers that have no proof. One with a proof needs its name, to be looked into.
    const exhibit = { digest, content: contentOf(bytes), ...(proof && { name, proof: decodeSavedProof(proof) }) };
    const fileResult = await judge({ ...exhibit, findSource: async () => findSource(contents, name) });
    const result = isManifestPath(name)
      ? withFolderComparison(fileResult, { path: name, bytes, files: [...presentFiles, ...hidden] })
      : fileResult;
    documents.push({ name, proof, found: { bytes, digest, answer: result } });
  }
  return documents;
}

function findSource(
  contents: readonly Contained[],
  viewName: string,
): { content: Content; proof: Uint8Array } | undefined {
  const { bytes, proof } = contents.find(({ name }) => name === sourceNameOf(viewName)) ?? {};
  return bytes && proof && { content: contentOf(bytes), proof: decodeSavedProof(proof) };
}
