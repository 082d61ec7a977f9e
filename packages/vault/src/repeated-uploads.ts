/**
 * A repeated upload gets the object of the first one, since retention may forbid erasing a second copy for years
 * (docs/format/vault.md, "Repeated uploads"). Of two notaries that store it at once, the map lets only one succeed: each
 * first event states which copy of its content and subject it is.
 */
import { isDeepStrictEqual } from "node:util";
import { AttestryError, encodeHex, equalBytes, leafHash } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { disposalApprovalOf } from "@attestry/core/internal/orders";
import { createKeyedLock } from "@attestry/core/lock";
import type { StatedFact } from "@attestry/core/map";
import { nextFactVersion } from "@attestry/notary/internal/map";
import type { ObjectFacts } from "./catalogue/catalogue.ts";
import type { LabelStore } from "./object-labels.ts";
import type { ProvedObject } from "./state/object-reader.ts";
import type { VaultDeps } from "./vault-deps.ts";

type NewCopy = Pick<ObjectFacts, "id" | "subject" | "contentHash" | "entryIndex" | "recordClass"> & {
  /** As custody events name the caller. */
  readonly who: string;
};

/**
 * Returns the object that the upload repeats, or else the result of `store`.
 * @param store logs the first event with these facts, and throws CONFLICT_EXISTS if another event has stated them
 */
export type StoreOnce = (
  upload: NewCopy,
  store: (facts: readonly StatedFact[]) => Promise<ProvedObject>,
) => Promise<ProvedObject>;

/** The sender's copy may be the last good one, so it is stored. */
const isCopyUnusable = hasCode("UNAVAILABLE_MISMATCH", "FATAL_CORRUPT", "POLICY_ERASED", "NOT_FOUND");

export function createStoreOnce(deps: VaultDeps, labels: Pick<LabelStore, "readLabel">): StoreOnce {
  const { reader, issuer, notary } = deps;
  const lock = createKeyedLock();
  let secret: Uint8Array | undefined;
  const statementOf = async ({ entryIndex }: Pick<NewCopy, "entryIndex">) =>
    (await issuer.notaryState.log.readEntry(entryIndex)).statement;

  /** A copied file has a new time, and is still the same file. */
  async function readFileLabel(id: string): Promise<object | undefined> {
    const { file } = await labels.readLabel(id);
    return file && { ...file, modifiedAt: undefined };
  }

  /** Two runs over one folder each sign a statement. The first can stand for both, unless it has been ended. */
  async function canStandFor(copy: ObjectFacts, upload: NewCopy): Promise<boolean> {
    const [first, second] = [await statementOf(copy), await statementOf(upload)];
    if (first.issuer !== second.issuer || second.relation !== undefined) return false;
    const endings = await notary.find({ relatesTo: leafHash(first.entry), issuer: first.issuer, limit: 1 });
    return endings.entries.length === 0;
  }

  async function findIfRepeated(id: string, upload: NewCopy): Promise<ProvedObject | undefined> {
    const copy = await reader.readObject(id);
    if (copy?.state !== "whole" || copy.recordClass !== upload.recordClass) return undefined;
    if (disposalApprovalOf(copy) !== undefined || reader.isDamaged(id)) return undefined;

    const [stored] = await reader.readEvents(copy);
    const label = await readFileLabel(id);
    if (stored?.event.who !== upload.who || !isDeepStrictEqual(label, await readFileLabel(upload.id))) return undefined;
    const isSameRecord =
      copy.entryIndex === upload.entryIndex || (label !== undefined && (await canStandFor(copy, upload)));

    const current = isSameRecord ? await requireContent(deps, copy) : undefined;
    return current !== undefined && !isErased(current) ? current : undefined;
  }

  /** The other objects with that content and subject, and the fact that claims the place after them. */
  async function readCopies({ id, subject, contentHash }: NewCopy) {
    const { objects, lostEvents } = await reader.histories.readPartialFor(subject, id);
    const ids = [...objects.values()].flatMap(({ facts }) =>
      facts.id !== id && equalBytes(facts.contentHash, contentHash) ? facts.id : [],
    );
    const place = { name: `vault copy ${encodeHex(contentHash)} ${subject}`, version: ids.length };
    secret ??= issuer.deriveSecret("copies of stored files");
    const fact = nextFactVersion(secret, place, new Uint8Array(32));
    // A lost event may have taken that place, which must not keep the file from being stored.
    return { ids, facts: lostEvents.length === 0 ? [fact] : [] };
  }

  const storeUnlessRepeated: StoreOnce = async (upload, store) => {
    const { ids, facts } = await readCopies(upload);
    for (const id of ids) {
      const earlier = await findIfRepeated(id, upload).catch(fallbackIf(isCopyUnusable, undefined));
      if (earlier !== undefined) return earlier;
    }

    try {
      return await store(facts);
    } catch (error) {
      const wasOvertaken = hasCode("CONFLICT_EXISTS")(error) && (await readCopies(upload)).ids.length > ids.length;
      if (!wasOvertaken) throw error;
      return storeUnlessRepeated(upload, store);
    }
  };

  return async (upload, store) => {
    // The notary's own features look for their files themselves, and rely on the ids of their uploads.
    if (issuer.notaryState.isNotaryKey((await statementOf(upload)).key.thumbprint)) return store([]);
    return lock.run([`${encodeHex(upload.contentHash)} ${upload.subject}`], () => storeUnlessRepeated(upload, store));
  };
}

/** A restore destroys the key of an object that was erased after its snapshot. */
const isErased = ({ state, wrappedKey }: ProvedObject): boolean => state === "erased" || wrappedKey.length === 0;

/**
 * A restore may bring back an object without its content. Its sender must then upload its copy again, and not delete it.
 * @throws NOT_FOUND
 */
export async function requireContent({ objects, reader }: VaultDeps, object: ProvedObject): Promise<ProvedObject> {
  if (isErased(object) || (await objects.stat(object.storageId))?.sealed !== undefined) return object;
  const current = await reader.readObject(object.id); // an erasure may just have removed the content
  if (current !== undefined && isErased(current)) return current;
  throw new AttestryError("NOT_FOUND", "The notary has lost this file's content. Upload it again.");
}
