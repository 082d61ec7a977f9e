/**
 * Stores an application's documents in the vault, and an examiner's requests for more documents. Only the vault objects
 * listed in the application's notes can be read through it, so naming somebody else's document by its hash gives no
 * access.
 */

import { AttestryError, concatBytes, encodeHex, encodeUtf8, isAttestryError, sha256 } from "@attestry/core";
import type { ApplicationDocument } from "@attestry/core/client";
import { secondsPerDay } from "@attestry/core/internal/units";
import { type RegisterParty, recordsOf } from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import { paperContentTypes } from "@attestry/vault/internal/papers";
import type { Actor, Vault } from "@attestry/vault/internal/vault";
import type { Viewer } from "../model/viewer.ts";
import { mayAnswerRequests } from "../records/audience/viewer-grants.ts";
import type { ApplicationNote, DocumentNote } from "../store/register-store.ts";
import type { RegisterApplication } from "../store/state/application-state.ts";
import type { ReadContext, RegisterContext } from "../store/state/register-context.ts";
import { requireApplication } from "./application-actions.ts";
import { hasPendingRequest } from "./describe-application.ts";

export type DocumentVault = Pick<
  Vault,
  "storePaper" | "onErased" | "papers" | "recover" | "readLabel" | "readObject" | "read"
>;

export type DocumentAccess = "read" | "list" | "none";
export type ListDocuments = (accessTo: (note: DocumentNote) => DocumentAccess) => Promise<ApplicationDocument[]>;

export interface NewDocument {
  readonly content: Uint8Array;
  readonly name: string;
  /** Who may read the document besides the examiners. */
  readonly readers: readonly RegisterParty[];
  /** Who adds the document, for the custody record. */
  readonly addedBy: string;
}

/** The maximum number of notes (documents and requests) on one application. */
const maxNotes = 64;

/** Seconds after which the same open request counts as a reminder, and is sent again. */
const reminderAfterSeconds = secondsPerDay;

export function documentsOf({ notes = [] }: RegisterApplication): DocumentNote[] {
  return notes.filter((note) => note.kind === "document");
}

/** Whether an examiner's request for more awaits this viewer's answer. */
export async function mustAnswerRequest(
  context: ReadContext,
  application: RegisterApplication,
  viewer: Viewer,
): Promise<boolean> {
  if (!hasPendingRequest(application)) return false;
  const { register, step } = application;
  const records = await context.reader.readIntactRecords(register, recordsOf(step));
  return mayAnswerRequests(context.ruleBook.current(register).rules, viewer, step, records);
}

/** @throws POLICY_FORBIDDEN, POLICY_TOO_LARGE, CONFLICT_EXISTS */
export function checkAcceptsNotes({ number, state, notes = [] }: RegisterApplication, isNamedInStep = false): void {
  if (state === "received") {
    const message = `Application ${number} is not listed yet. Approve it first, or have an officer or a holder sign it.`;
    throw new AttestryError("POLICY_FORBIDDEN", message);
  }
  // A registered application still accepts the documents that its step names, because a single signature can register
  // it before they are uploaded.
  if (state === "refused" || (state === "registered" && !isNamedInStep))
    throw new AttestryError("CONFLICT_EXISTS", `Application ${number} was already decided. It was ${state}.`);
  if (notes.filter(({ kind }) => kind !== "overtaken").length >= maxNotes)
    throw new AttestryError("POLICY_TOO_LARGE", `An application has at most ${maxNotes} documents and requests.`);
}

/** Reads the application again and adds the note, unless it repeats one that is there. */
export function addNote(
  context: RegisterContext,
  staleApplication: RegisterApplication,
  note: ApplicationNote,
): Promise<RegisterApplication> {
  return context.transact(async (tx) => {
    const application = await requireApplication(tx, staleApplication.register, staleApplication.number);
    if (isRepeated(application, note)) return application;
    // A document is already in the vault, so it is attached even if the application was decided in the meantime.
    if (note.kind === "request") checkAcceptsNotes(application);
    return tx.addNote(application, note);
  }, staleApplication.step);
}

/** A note that was answered with a storage error may still have been added, so sending it again must be safe. */
function isRepeated(application: RegisterApplication, note: ApplicationNote): boolean {
  if (note.kind === "document") return documentsOf(application).some(({ hash }) => hash === note.hash);
  const last = hasPendingRequest(application) ? application.notes?.at(-1) : undefined;
  return (
    note.kind === "request" &&
    last?.kind === "request" &&
    last.text === note.text &&
    note.time - last.time < reminderAfterSeconds
  );
}

/**
 * Stores the document inside a message (RFC 5322) with an id that nobody can guess. The notary registers that message,
 * not the file. Registering the file itself would let anybody have a forged extract registered under the notary's own
 * key. Repeated after a failure, it makes the same message, and attaches the object that is already in the vault.
 */
export async function storeDocument(
  context: RegisterContext,
  vault: DocumentVault,
  application: RegisterApplication,
  { content, name, readers, addedBy }: NewDocument,
): Promise<RegisterApplication> {
  const hash = encodeHex(sha256(content));
  const idDigits = (await context.loadSecrets()).messageIdOf(
    `${application.register} ${application.number} ${hash} ${name}`,
  );
  const messageId = idDigits.slice(0, 32);
  const subject = `document ${idDigits.slice(32)}`; // only the subject is public
  const headers = [
    `Message-ID: <${messageId}@attestry.invalid>`,
    "MIME-Version: 1.0",
    "Content-Type: application/octet-stream",
    `Content-Disposition: attachment; filename*=UTF-8''${Buffer.from(name).toString("hex").replace(/../g, "%$&")}`,
    "Content-Transfer-Encoding: binary",
  ];
  const message = concatBytes(encodeUtf8(`${headers.join("\r\n")}\r\n\r\n`), content);
  const claims = { contentType: paperContentTypes.document, subject };
  const objectId = await storeMimeWrapped(context, vault, {
    message,
    name,
    claims,
    actor: actorFor(application, addedBy),
  });
  const { register, record, number } = application;
  await vault.papers.claim([{ paper: { subject }, register, number: record, application: number }]);
  const note = {
    kind: "document",
    hash,
    size: content.length,
    object: objectId,
    by: readers,
    time: context.now(),
  } as const;
  return addNote(context, application, note);
}

export interface MimeWrappedFile {
  readonly message: Uint8Array;
  readonly name: string;
  /** Nothing else is ever registered under this subject. */
  readonly claims: { readonly contentType: string; readonly subject: string; readonly also?: readonly string[] };
  readonly actor: Actor;
}

/** Registers and stores a message, unless that is done already. Returns the id of the vault's object. */
export async function storeMimeWrapped(
  { issuer }: ReadContext,
  vault: DocumentVault,
  { message, name, claims, actor }: MimeWrappedFile,
): Promise<string> {
  const [registeredIndex] = await issuer.notaryState.listEventIndexes(claims.contentType, claims.subject);
  const storedId = registeredIndex === undefined ? undefined : await findStoredObjectId(vault, claims.subject);
  return storedId ?? vault.storePaper({ message, name, claims, actor, entryIndex: registeredIndex });
}

/** The file in a stored message. @param start the length of the message's head */
export async function readMimeWrapped(
  vault: DocumentVault,
  objectId: string,
  actor: Actor,
  start: number,
): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  for await (const part of (await vault.read(objectId, actor, { start })).content) parts.push(Buffer.from(part)); // the vault may reuse its memory
  return Buffer.concat(parts);
}

/** The id of the object that an earlier attempt stored, unless it is erased. */
async function findStoredObjectId(vault: DocumentVault, subject: string): Promise<string | undefined> {
  await vault.recover();
  const object = await vault.papers.find(subject);
  return object?.state === "whole" ? object.id : undefined;
}

const actorFor = ({ register, number }: RegisterApplication, actorName: string): Actor => ({
  who: actorName,
  purpose: `application ${number} in the register ${register}`,
});

export function createDocumentLister(vault: DocumentVault, application: RegisterApplication): ListDocuments {
  return (accessTo) =>
    Promise.all(
      documentsOf(application)
        .filter((note) => accessTo(note) !== "none")
        .map(async (note): Promise<ApplicationDocument> => {
          const { hash, size, time, object } = note;
          const summary = {
            sha256: hash,
            size,
            addedAt: toIsoTime(time),
            signed: application.step.instruments.includes(hash),
          };
          if (accessTo(note) !== "read") return { ...summary, state: "withheld" };
          try {
            const { file } = await vault.readLabel(object);
            return { ...summary, state: "readable", object, ...(file && { name: file.name }) };
          } catch (error) {
            if (isAttestryError(error) && error.code === "POLICY_ERASED")
              return { ...summary, state: "erased", object };
            throw error;
          }
        }),
    );
}

/** The document as it is listed for somebody who may not read it. An erased one stays as it is. */
export function withhold(document: ApplicationDocument): ApplicationDocument {
  const { object: _object, name: _name, ...summary } = document;
  return document.state === "readable" ? { ...summary, state: "withheld" } : document;
}

/**
 * Reads a document from the vault, which records the access as a custody event.
 * @throws POLICY_ERASED, FATAL_CORRUPT
 */
export async function readDocument(
  vault: DocumentVault,
  application: RegisterApplication,
  { sha256: hash, size, object = "" }: Pick<ApplicationDocument, "sha256" | "size" | "object">,
  actorName: string,
): Promise<Uint8Array> {
  const start = (await vault.readObject(object)).size - size;
  const content = await readMimeWrapped(vault, object, actorFor(application, actorName), start);
  if (encodeHex(sha256(content)) === hash) return content;
  throw new AttestryError("FATAL_CORRUPT", `The vault's object ${object} is not the application's document.`);
}
