/**
 * Finds the releases that may hold bytes of other frames than they show. A stored release may have frames that were
 * copied by tables that were inconsistent, or misread (docs/format/recording.md, "Consistent tables").
 */
import { type Content, equalBytes, maxProofFileLength, parseProofFile, type Statement } from "@attestry/core";
import type { AuditLimit } from "@attestry/core/client";
import { createAuditLimit } from "@attestry/core/internal/audit";
import { ifValid } from "@attestry/core/internal/fallback";
import { boundedReaderOf } from "@attestry/core/internal/media";
import { filedIdsOf } from "@attestry/core/internal/orders";
import {
  hasInconsistentTables,
  parseSignedFrames,
  parseSignedVideo,
  parseUncorrectedVideo,
  parseVideo,
} from "@attestry/core/internal/rendering";
import type { Catalogue, StoredObject } from "../catalogue/catalogue.ts";

export interface MisreadingDeps {
  readonly catalogue: Pick<Catalogue, "readObject" | "findObjects">;
  /** Undefined if the object is erased, or cannot be decrypted. */
  openContent(object: StoredObject): Promise<Content | undefined>;
}

const maxProofsOfSubject = 20;

/**
 * The limit for the audit's report, if the object is such a redacted copy, or a recording whose clips are such.
 * @param content the object's, which was found intact
 */
export async function describeMisreading(
  deps: MisreadingDeps,
  { object, statement, content }: { object: StoredObject; statement: Statement; content: Content },
): Promise<AuditLimit | undefined> {
  const name = `${object.id} (${object.subject})`;
  if (statement.redaction !== undefined) {
    const copiesFrames = !statement.recipe?.isConverted;
    const isTouched = copiesFrames && ((await isInconsistent(content)) || (await hasInconsistentSource(deps, object)));
    return isTouched ? createAuditLimit("misread-copy", { name }) : undefined;
  }
  if (statement.frames === undefined) return undefined;
  if (!(await hasInconsistentTables(await parseUncorrectedVideo(content)))) return undefined;
  const isTouched = (await isInconsistent(content)) || !(await wasSignedCorrected(deps, object, statement, content));
  return isTouched ? createAuditLimit("misread-recording", { name }) : undefined;
}

const isInconsistent = async (content: Content): Promise<boolean> =>
  hasInconsistentTables(await parseVideo(boundedReaderOf(content)));

async function hasInconsistentSource({ catalogue, openContent }: MisreadingDeps, copy: StoredObject): Promise<boolean> {
  const [sourceId] = filedIdsOf(copy, "with record");
  const source = sourceId === undefined ? undefined : await catalogue.readObject(sourceId);
  const content = source && (await openContent(source));
  return content !== undefined && isInconsistent(content);
}

/** Whether a stored proof shows that the signer knew the true size of the sound's samples. */
async function wasSignedCorrected(
  { catalogue, openContent }: MisreadingDeps,
  { subject }: StoredObject,
  { entry }: Statement,
  content: Content,
): Promise<boolean> {
  for (const object of await catalogue.findObjects({ subject: `${subject}.proof`, limit: maxProofsOfSubject })) {
    const proofContent = object.size > maxProofFileLength ? undefined : await openContent(object);
    const bytes = await proofContent?.read(0, proofContent.size);
    const proof = bytes && ifValid(() => parseProofFile(bytes));
    const head = ifValid(() => proof?.frames && parseSignedFrames(proof.frames));
    if (proof === undefined || head === undefined || !equalBytes(proof.statement.entry, entry)) continue;
    return !(await hasInconsistentTables(await parseSignedVideo(content, head)));
  }
  return false;
}
