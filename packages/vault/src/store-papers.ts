/**
 * Stores papers, which the notary has whole in its memory, and signs itself. They need none of an upload's locks, and
 * those that arrive together share each transaction, each sync of a folder and each head of the log.
 *
 * A group goes through an upload's states, so recovery, the sweep, the audit and backups need nothing of their own:
 * 1. The uploads' rows keep the sweep from the ciphertext. They have no seal, so nobody can resume or commit them.
 * 2. The ciphertext becomes durable, and then the statements are logged.
 * 3. The rows get their seals together with their pending events. From here on, a crash is completed by recovery.
 * 4. The events are logged, and the uploads become objects.
 */
import { AttestryError, equalBytes, parseStatement, sha256 } from "@attestry/core";
import { batchCalls } from "@attestry/platform/internal/system";
import type { UploadContent, UploadRow } from "./catalogue/catalogue.ts";
import { checkActor, type FirstEvent } from "./custody-event-logger.ts";
import { segmentCapacity, segmentStart } from "./format/segment-geometry.ts";
import { createSegmentStream, newDataKey, type SegmentStream } from "./format/segment-stream.ts";
import { wrapperIdOf } from "./keys/key-wrapper.ts";
import { encryptLabelPart } from "./object-labels.ts";
import { newObjectId } from "./objects/object-store.ts";
import { writeObjects } from "./objects/write-objects.ts";
import { defaultRecordClass, retentionEndFor } from "./retention.ts";
import type { NewPaper } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";
import { keepKeysCurrent, removeUpload } from "./vault-uploads.ts";

interface SignedPaper extends NewPaper {
  readonly hash: Uint8Array;
  /** A signed statement, or the index of a registered one. */
  readonly statement: Uint8Array | number;
}

interface PaperUpload {
  readonly paper: SignedPaper;
  readonly row: UploadRow & { readonly content: UploadContent };
  readonly dataKey: Uint8Array;
  readonly stream: SegmentStream;
}

const contentType = "message/rfc822";
/** A clerk's paper waits for one group at most, and then for its own. */
const maxGroupSize = 128;

/** Returns the function that stores a paper, as `Vault.storePaper`. */
export function createPaperStore(deps: VaultDeps): (paper: NewPaper) => Promise<string> {
  const store = batchCalls<SignedPaper, string>((papers, attempt) => {
    attempt.isCommitting = true; // a failed group is not tried again, since what is left to fail is the storage
    return storeGroup(deps, papers);
  }, maxGroupSize);
  return async (paper) => {
    checkActor(paper.actor);
    return store(await signPaper(deps, paper));
  };
}

async function signPaper({ issuer }: VaultDeps, paper: NewPaper): Promise<SignedPaper> {
  const { message, claims, entryIndex } = paper;
  if (entryIndex === undefined) {
    const statement = await issuer.sign(message, claims);
    return { ...paper, statement, hash: parseStatement(statement).digest };
  }
  const { digest, subject } = (await issuer.notaryState.log.readEntry(entryIndex)).statement;
  if (subject !== claims.subject || !equalBytes(digest, sha256(message))) throw new AttestryError("VERIFY_DIGEST");
  return { ...paper, statement: entryIndex, hash: digest };
}

function countSegments(size: number): number {
  let count = 1;
  while (segmentStart(count) < size) count += 1;
  return count;
}

function* encryptSegments({ paper, row, stream }: PaperUpload): Generator<Uint8Array> {
  for (let index = 0; index < row.content.segments; index++) {
    const plaintext = paper.message.subarray(segmentStart(index), segmentStart(index) + segmentCapacity(index));
    const segment = stream.encryptSegment(index, plaintext, index === row.content.segments - 1);
    yield segment;
    (segment.buffer as ArrayBuffer).transfer(0); // frees it: such buffers would otherwise cause most collections of garbage
  }
}

async function createUpload({ keys, clock }: VaultDeps, paper: SignedPaper, dataKey: Uint8Array): Promise<PaperUpload> {
  const id = newObjectId();
  const stream = createSegmentStream(dataKey, id);
  const wrappedKey = await keys.wrap(dataKey, id);
  const size = paper.message.length;
  const now = clock();
  const row = {
    id,
    header: stream.header,
    wrappedKey,
    wrapperId: wrapperIdOf(wrappedKey),
    storageId: id,
    recordClass: defaultRecordClass,
    contentType,
    declaredSize: size,
    metadata: "",
    who: paper.actor.who,
    createdAt: now,
    touchedAt: now,
    tail: undefined,
    content: { hash: paper.hash, size, segments: countSegments(size) },
  };
  return { paper, row, dataKey, stream };
}

/** Returns each paper's entry. */
async function registerStatements({ issuer }: VaultDeps, papers: readonly SignedPaper[]): Promise<number[]> {
  const statements = papers.flatMap(({ statement }) => (typeof statement === "number" ? [] : [statement]));
  const outcomes = statements.length === 0 ? [] : [...(await issuer.submitAll(statements))];
  return papers.map(({ statement }) => {
    if (typeof statement === "number") return statement;
    const outcome = outcomes.shift() ?? { error: new AttestryError("FATAL_INTERNAL") };
    if ("error" in outcome) throw outcome.error;
    return outcome.index;
  });
}

async function toFirstEvent(deps: VaultDeps, { paper, row }: PaperUpload, entryIndex: number): Promise<FirstEvent> {
  const { subject } = paper.claims;
  // An exhibit would need its class's retention, and the links to its sidecars.
  if (!(await deps.papers.isPaper({ subject, entryIndex })))
    throw new AttestryError("FATAL_INTERNAL", "Only a register's paper can be stored without an upload.");
  const { id: objectId, recordClass, content } = row;
  const { hash: contentHash, size, segments } = content;
  return {
    identity: { objectId, contentHash, subject },
    ciphertext: row,
    actor: paper.actor,
    buildAct: (time) => ({ action: "stored", size, segments, recordClass, contentType, retainUntil: time, entryIndex }),
    uploadSeal: await deps.uploadReader.seal(row),
  };
}

async function storeGroup(deps: VaultDeps, papers: readonly SignedPaper[]): Promise<string[]> {
  const { catalogue, objects, eventLogger } = deps;
  retentionEndFor(deps.recordClasses(), defaultRecordClass, 0); // refuses a class that does not exist
  await deps.checkKeyCurrent?.();
  const dataKeys = papers.map(() => newDataKey());
  let uploads: PaperUpload[] = [];
  try {
    uploads = await Promise.all(papers.map((paper, index) => createUpload(deps, paper, dataKeys[index] as Uint8Array)));
    await catalogue.addLabelledUploads(
      uploads.map(({ paper, row, dataKey }) => ({
        upload: row,
        fileLabel: encryptLabelPart(dataKey, row.id, "file", { name: paper.name }),
      })),
    );
    await keepKeysCurrent(deps, uploads);
    await writeObjects(
      objects,
      uploads.map((upload) => ({ id: upload.row.id, segments: encryptSegments(upload) })),
    );
    const indexes = await registerStatements(deps, papers);
    await eventLogger.logFirstEvents(
      await Promise.all(uploads.map((upload, position) => toFirstEvent(deps, upload, indexes[position] as number))),
    );
    return uploads.map(({ row }) => row.id);
  } catch (error) {
    await Promise.allSettled(uploads.map(({ row }) => removeUpload(deps, row))); // harmless: clean-up; the sweep removes the rest
    throw error;
  } finally {
    for (const dataKey of dataKeys) dataKey.fill(0);
  }
}
