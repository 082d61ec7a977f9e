/**
 * Notarizes a program's upload and stores it. Whatever can refuse the file comes before its entry. A repeated request
 * finds the first one's entry and object, so it also completes a request that a crash interrupted.
 */
import { AttestryError, checkCustodyText, defaultSubject, encodeHex, type Statement, tidyText } from "@attestry/core";
import type { EndingScope } from "@attestry/core/internal/versions";
import type { FoundEntry } from "@attestry/notary/internal/log";
import { createEntrySource, type Notary } from "@attestry/notary/internal/notary";
import { type Actor, retentionEndFor, type Upload, type Vault, type VaultObject } from "@attestry/vault/internal/vault";
import type { ApiClientRequest, ApiClientSigning, EndingResult, NotarizeResult } from "./api-client-signing.ts";

interface NotarizeUploadDeps {
  readonly notary: Notary;
  readonly vault: Vault;
  readonly signing: ApiClientSigning;
}

interface Replacement {
  readonly entry: number;
  readonly reason: string;
  readonly scope: EndingScope | undefined;
}

/** What a program asks for, apart from the content. */
export interface FileRequest extends ApiClientRequest {
  readonly actor: Actor;
  readonly subject: string | undefined;
  readonly recordClass: string | undefined;
  readonly supersedes: Replacement | undefined;
  readonly revive: boolean | undefined;
  readonly addPage: boolean | undefined;
}

export interface StoredFile extends NotarizeResult, Partial<Pick<EndingResult, "alsoEnded" | "stillInForce">> {
  readonly object: VaultObject;
}

type FileIdentity = Pick<Statement, "digest" | "issuer" | "subject">;

/** An object, and the class that it was stored in. A custodian may have changed its class since. */
type OwnCopy = VaultObject & { readonly firstClass: string };

/** The most entries of one file under one record number that are searched for one in force. */
const maxEntries = 1000;

/**
 * Checks what can be checked before the content arrives.
 * @returns the entry that the request replaces, if any
 * @throws MALFORMED_REQUEST, NOT_FOUND, CONFLICT_EXISTS
 */
export async function checkFileRequest(
  { notary, vault }: NotarizeUploadDeps,
  { actor, subject, recordClass, supersedes }: FileRequest,
): Promise<FoundEntry | undefined> {
  checkCustodyText(actor.purpose, "purpose");
  if (subject !== undefined) checkCustodyText(subject, "record number");
  if (recordClass !== undefined) retentionEndFor(vault.recordClasses(), recordClass, 0);
  if (supersedes === undefined) return undefined;

  await notary.state.refresh();
  const replaced = await notary.entry(supersedes.entry);
  const { statement } = replaced;
  if (subject === undefined || subject === tidyText(statement.subject)) return replaced;
  const message = `A replacement keeps its record number, and entry ${supersedes.entry} has ${statement.subject}. Check "supersedes" and "subject".`;
  throw new AttestryError("CONFLICT_EXISTS", message);
}

/**
 * @param upload complete, with that digest. Undefined if it is gone, as it is when a request is repeated.
 * @throws NOT_FOUND if the upload is gone and the file is not stored; POLICY_ERASED, POLICY_WITHDRAWN; as
 *   `checkFileRequest`, `ApiClientSigning` and `Vault.commitUpload`
 */
export async function notarizeUpload(
  deps: NotarizeUploadDeps,
  request: FileRequest,
  { upload, digest }: { readonly upload: Upload | undefined; readonly digest: Uint8Array },
): Promise<StoredFile> {
  const { vault } = deps;
  const replaced = await checkFileRequest(deps, request);
  const subject = replaced?.statement.subject ?? request.subject ?? defaultSubject(digest);
  const file = { digest, subject, issuer: request.program.name };

  const copy = chooseCopy(await listOwnCopies(vault, file, request.actor), request);
  if (copy === undefined && !request.revive) await checkNotErased(vault, digest, request.actor);
  const id = upload?.id ?? copy?.id;
  if (id === undefined) throw new AttestryError("NOT_FOUND", "There is no such upload.");

  // A class that no longer exists is refused here, because the vault would refuse it only after the entry is made.
  const recordClass = copy?.recordClass ?? request.recordClass;
  if (recordClass !== undefined) retentionEndFor(vault.recordClasses(), recordClass, 0);
  else if (replaced?.statement.issuer === file.issuer) await vault.findVersionClass(replaced);

  const registered = await register(deps, request, file, (upload ?? copy)?.contentType);
  await checkNotEnded(deps.notary, registered.index);

  const object = await vault.commitUpload(id, { entryIndex: registered.index, recordClass }, request.actor);
  return { ...registered, object };
}

/** The objects of that file which the actor has stored, newest first. */
export async function listOwnCopies(vault: Vault, file: FileIdentity, { who }: Actor): Promise<OwnCopy[]> {
  const copies: OwnCopy[] = [];
  for (const object of await vault.listStoredFor(file)) {
    const event = await readFirstEvent(vault, object);
    if (event?.who === who) copies.push({ ...object, firstClass: event.recordClass });
  }
  return copies;
}

/** The copy that an earlier request has stored, if it is still there. @throws POLICY_ERASED, CONFLICT_EXISTS */
function chooseCopy(copies: readonly OwnCopy[], { recordClass, revive }: FileRequest): OwnCopy | undefined {
  const copy = copies.find(({ state }) => state === "whole");
  if (copy === undefined && copies.length > 0 && !revive) throw erasedError();

  if (copy === undefined || [undefined, copy.recordClass, copy.firstClass].includes(recordClass)) return copy;
  const message = `This file is already stored in the class ${copy.recordClass}. A custodian can change its class.`;
  throw new AttestryError("CONFLICT_EXISTS", message);
}

/**
 * Content whose newest copy was erased is not stored under another record number either. Only the actor's own copies
 * count, so that a refusal tells nothing about anybody else's files.
 * @throws POLICY_ERASED
 */
async function checkNotErased(vault: Vault, contentHash: Uint8Array, { who }: Actor): Promise<void> {
  const findOwn = async (state: VaultObject["state"]): Promise<VaultObject | undefined> => {
    for (const object of (await vault.find({ contentHash, state, limit: 200 })).objects)
      if ((await readFirstEvent(vault, object))?.who === who) return object;
    return undefined;
  };
  const erased = await findOwn("erased");
  if (erased !== undefined && erased.storedIndex > ((await findOwn("whole"))?.storedIndex ?? -1)) throw erasedError();
}

const erasedError = (): AttestryError =>
  new AttestryError("POLICY_ERASED", "This content was erased, so it was not stored again.");

async function readFirstEvent(vault: Vault, { id }: VaultObject) {
  const event = (await vault.readCustodyEvents(id))[0]?.event;
  return event?.action === "stored" ? event : undefined;
}

/** Returns the file's entry that is in force, or makes one. */
async function register(
  { notary, signing }: NotarizeUploadDeps,
  { program, idempotencyKey: callerKey, supersedes, revive, addPage }: FileRequest,
  { digest, subject, issuer }: FileIdentity,
  contentType: string | undefined,
): Promise<Omit<StoredFile, "object">> {
  const entries = await createEntrySource(notary).list({ digest, subject, issuer }, maxEntries);

  // Requests that see the same entries sign the same statement, which the log takes only once, on whichever server.
  // Only the caller's own key can tell a repeated revival from one that follows a further revocation.
  const derivedKey = JSON.stringify([encodeHex(digest), subject, entries[0]?.index]);
  const request = { program, idempotencyKey: (revive ? callerKey : undefined) ?? derivedKey };
  if (supersedes !== undefined) {
    const { entry, reason, scope } = supersedes;
    return signing.endEntry(request, entry, reason, { digest, contentType, revive }, scope);
  }

  const current = entries.findLast(
    ({ status, relation }) => relation?.kind !== "revokes" && (status === "in_force" || status === "unknown"),
  );
  if (current !== undefined) return { index: current.index, proof: await notary.proofFile(current.index) };
  return signing.notarize(request, { digest, subject, contentType, revive, addPage });
}

/** A repeated request must not pass for success once its entry has ended. @throws POLICY_WITHDRAWN */
async function checkNotEnded(notary: Notary, index: number): Promise<void> {
  const [status] = await notary.statusesOf([await notary.entry(index)]);
  if (status !== "revoked" && status !== "superseded") return;
  const message = `This file was registered as entry ${index}, and has since been revoked or replaced.`;
  throw new AttestryError("POLICY_WITHDRAWN", message);
}
