/**
 * Judges the files inside a PDF, and inside a mail or archive that has a proof of its own. Their verdicts never become
 * that of the file around them.
 */
import { createLock } from "../../async/lock.ts";
import { sha256 } from "../../crypto/index.ts";
import { isCompanion } from "../../document/companion-files.ts";
import { type Contained, openContainer } from "../../document/container.ts";
import { isContainerName } from "../../document/container-name.ts";
import { type ContainerRefusal, containerRefusalError } from "../../document/container-refusal.ts";
import { listUnpaired, pairWithProofs } from "../../document/pair-with-proofs.ts";
import { listAttachments } from "../../document/pdf/list-attachments.ts";
import { beginsLikePdf } from "../../document/pdf-search.ts";
import { decodeSavedProof } from "../../document/saved-proof.ts";
import { isAttestryError } from "../../errors.ts";
import type { Content } from "../../recording/random-access-content.ts";
import type { ContainerRefusalReport, Exhibit, JudgedAttachment, JudgedContent } from "./judge-types.ts";
import { contentOf, mayHaveAttachments, type ReadPdf } from "./read-content.ts";

type Judge = (exhibit: Exhibit) => Promise<JudgedContent>;
type Listing = readonly Contained[] | ContainerRefusalReport;

/** What may still be unpacked, at all depths together. */
interface Budget {
  remainingFiles: number;
  remainingBytes: number;
  /** An attachment that cannot be opened spends nothing else, but takes time. */
  remainingOpenings: number;
}

const maxFiles = 64;
const maxBytes = 128 * 1024 * 1024;
const createBudget = (): Budget => ({ remainingFiles: maxFiles, remainingBytes: maxBytes, remainingOpenings: 8 });
const tooMuch: ContainerRefusalReport = {
  refusal: "limit",
  why: `There are more than ${maxFiles} files or 128 MiB inside, or more than eight that have files inside.`,
};

/** Undefined if it has none. */
export async function judgePdfAttachments(readPdf: ReadPdf, judge: Judge): Promise<JudgedContent["attachments"]> {
  const budget = createBudget();
  return judgeListing((await readPdf((pdf) => listPdfFiles(pdf, budget))) ?? [], budget, judge);
}

/** Many files may be judged at once, and only one container is unpacked. */
const memoryLock = createLock();

/** Undefined if it has none. */
export function judgeContainerAttachments(
  name: string,
  { size, read }: Content,
  judge: Judge,
): Promise<JudgedContent["attachments"]> {
  return memoryLock.run(async () => {
    const budget = createBudget();
    const listing = size > maxBytes ? tooMuch : await listContainerFiles(name, await read(0, size), budget);
    return judgeListing(listing, budget, judge);
  });
}

async function judgeListing(listing: Listing, budget: Budget, judge: Judge): Promise<JudgedContent["attachments"]> {
  if ("refusal" in listing) return listing;
  const results: JudgedAttachment[] = [];
  // The loop also visits the files that it adds.
  const files = [...listing];
  for (const { name, bytes, proof } of files) {
    if (bytes === undefined) continue;
    const exhibit = { digest: sha256(bytes), content: contentOf(bytes), isAttached: true };
    const answer = await judge({ ...exhibit, proof: proof && decodeSavedProof(proof) });
    const inner = await listInnerFiles(name, bytes, budget);
    results.push({ name, answer, ...("refusal" in inner && { unopened: inner }) });
    if (!("refusal" in inner)) files.push(...inner.map((file) => ({ ...file, name: `${name}/${file.name}` })));
  }
  return results.length === 0 ? undefined : results;
}

async function listInnerFiles(name: string, bytes: Uint8Array, budget: Budget): Promise<Listing> {
  const isContainer = isContainerName(name);
  if (!isContainer && !(beginsLikePdf(bytes) && mayHaveAttachments(bytes))) return [];
  if (--budget.remainingOpenings < 0) return tooMuch;
  return isContainer ? listContainerFiles(name, bytes, budget) : listPdfFiles(bytes, budget);
}

async function listContainerFiles(name: string, bytes: Uint8Array, budget: Budget): Promise<Listing> {
  try {
    return spend(budget, (await openContainer(name, bytes, budget.remainingBytes)).documents);
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    const refusal = error.data["reason"] as ContainerRefusal;
    return refusal === "limit" ? tooMuch : { refusal, why: error.message };
  }
}

function listPdfFiles(pdf: Uint8Array, budget: Budget): Listing {
  try {
    const attachments = listAttachments(pdf);
    if (attachments.length > budget.remainingFiles) return tooMuch;
    const files = attachments.map(({ name, read }) => ({ name, bytes: read() }));
    const pairs = pairWithProofs(files).filter(({ file }) => file !== undefined);
    // A file that is only named like a proof is a document.
    const others = listUnpaired(files, pairs).filter(({ name, bytes }) => !isCompanion(name, bytes));
    return spend(budget, [
      ...pairs.map(({ name, file, proof }) => ({ name, bytes: file?.bytes, proof: proof?.bytes })),
      ...others.map((file) => ({ ...file, proof: undefined })),
    ]);
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    if (error.data["reason"] !== "encrypted") return { refusal: "damaged", why: error.message };
    return { refusal: "unsupported", why: containerRefusalError("unsupported").message };
  }
}

function spend(budget: Budget, files: readonly Contained[]): Listing {
  const length = files.reduce((sum, { bytes }) => sum + (bytes?.length ?? 0), 0);
  if (files.length > budget.remainingFiles || length > budget.remainingBytes) return tooMuch;
  budget.remainingFiles -= files.length;
  budget.remainingBytes -= length;
  return files;
}
