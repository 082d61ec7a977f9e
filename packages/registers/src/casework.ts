/**
 * The operations of an office's casework: finding parties without a key, storing documents, and requesting more
 * documents.
 */

import { AttestryError, encodeHex, sha256 } from "@attestry/core";
import type { ApplicationDocument, ApplicationState, UnidentifiedParties } from "@attestry/core/client";
import { createKeyedLock } from "@attestry/core/lock";
import type { Hash, RegisterParty } from "@attestry/core/register";
import {
  addNote,
  checkAcceptsNotes,
  createDocumentLister,
  type DocumentVault,
  documentsOf,
  mustAnswerRequest,
  readDocument,
  storeDocument,
} from "./applications/application-documents.ts";
import { findUnidentified } from "./applications/identification.ts";
import { isSignedByKnownParty } from "./applications/stranger-applications.ts";
import type { Shown, Viewer } from "./model/viewer.ts";
import { visibilityWithoutValues } from "./records/audience/read-visibility.ts";
import { isExaminer } from "./records/audience/viewer-grants.ts";
import type { RegisterApplication } from "./store/state/application-state.ts";
import { applicationNotFoundError, type RegisterContext } from "./store/state/register-context.ts";
import { findRelation, type ViewerRelation } from "./views/application-view.ts";
import { listRecordsAwaitingStep } from "./views/list-awaiting-step.ts";
import { findNamedHolders } from "./views/named-holders.ts";
import { createRegisterView } from "./views/register-view.ts";
import type { SearchResult } from "./views/search-register.ts";

/** The viewer, and the application that they ask about. */
export interface CaseworkRequest {
  readonly register: string;
  readonly number: number;
  readonly viewer: Viewer;
  /** The name of the viewer's account, and their IP address. */
  readonly accountName?: string | undefined;
  readonly clientIp?: string | undefined;
}

export interface Casework {
  /**
   * Finds the parties without a key whose names contain the words of `name`.
   * @param hasLostKey finds the parties with a key instead
   * @throws POLICY_FORBIDDEN unless the viewer may see whole records
   */
  findUnidentified(
    register: string,
    name: string,
    viewer: Viewer,
    hasLostKey?: boolean,
  ): Promise<Shown<UnidentifiedParties>>;
  /** The record's holders who have that name. @throws POLICY_FORBIDDEN, NOT_FOUND */
  findHoldersByName(register: string, number: string, name: string, viewer: Viewer): Promise<RegisterParty[]>;
  /** Lists the records that await the office's next step. Empty for those who may not see the whole register. */
  listAwaitingRecords(register: string, viewer: Viewer): Promise<SearchResult>;
  /** Lists the application's documents. Empty if the viewer is neither a party nor an officer. */
  listDocuments(request: CaseworkRequest): Promise<Shown<ApplicationDocument[]>>;
  /**
   * Anybody may add a file whose hash is in the step. Only parties and registrars may add other files.
   * @throws POLICY_FORBIDDEN, POLICY_TOO_LARGE, CONFLICT_EXISTS when the application is decided
   */
  addDocument(request: CaseworkRequest, content: Uint8Array, name: string): Promise<Shown<ApplicationDocument[]>>;
  /** @throws POLICY_FORBIDDEN, POLICY_ERASED */
  readDocument(request: CaseworkRequest, hash: Hash): Promise<Uint8Array>;
  /**
   * Records an examiner's request for more documents. The application keeps its priority.
   * @throws the same errors as `addDocument`
   */
  requestDocuments(request: CaseworkRequest, text: string): Promise<Shown<ApplicationState>>;
}

export function createCasework(context: RegisterContext, vault: DocumentVault): Casework {
  const rulesOf = (register: string) => context.ruleBook.current(register).rules;
  /** An application takes one document at a time, so that none is stored twice, or beyond the limit. */
  const documentLock = createKeyedLock();

  async function requireVisibleApplication({ register, number, viewer }: CaseworkRequest): Promise<ViewerRelation> {
    const application = await createRegisterView(context, register, viewer).readApplication(number);
    const relation = application && (await findRelation(context, rulesOf(register), viewer, application));
    if (relation === undefined) throw applicationNotFoundError(register, number);
    return relation;
  }

  async function listVisibleDocuments(
    { register, viewer }: CaseworkRequest,
    application: RegisterApplication,
  ): Promise<Shown<ApplicationDocument[]>> {
    const documents = await createRegisterView(context, register, viewer).showDocuments(
      application,
      createDocumentLister(vault, application),
    );
    if (documents === undefined) throw applicationNotFoundError(register, application.number);
    return documents;
  }

  const actorNameOf = ({ accountName, viewer }: CaseworkRequest): string =>
    accountName ?? (viewer.parties.length === 0 ? "somebody who has the file" : `key ${viewer.parties.join(" or ")}`);

  async function addDocument(
    request: CaseworkRequest,
    content: Uint8Array,
    name: string,
  ): Promise<Shown<ApplicationDocument[]>> {
    const { viewer, clientIp } = request;
    const { application, isParty } = await requireVisibleApplication(request);
    const { instruments, applicant } = application.step;
    const record = await context.reader.readRecord(request.register, application.step.record);
    if (record !== undefined && visibilityWithoutValues(context, viewer, record).secrecy === "expunged")
      throw new AttestryError("POLICY_ERASED", `${record.number} is expunged, so it takes no documents.`);
    const hash = encodeHex(sha256(content));
    const isNamedInStep = instruments.includes(hash);
    const isRegistrar = viewer.roles.includes("officers");
    if (!isNamedInStep && !isParty && !isRegistrar && !(await mustAnswerRequest(context, application, viewer)))
      throw new AttestryError("POLICY_FORBIDDEN", "Only a party or a registrar can add a further document.");
    if (documentsOf(application).some((note) => note.hash === hash)) return listVisibleDocuments(request, application);
    checkAcceptsNotes(application, isNamedInStep);
    const isTrusted = isRegistrar || (await isSignedByKnownParty(context, application));
    if (!isTrusted && !context.strangerQuota.admitDocument(content.length, clientIp)) {
      const message = "The register takes no more documents today. Add it once an officer or a holder has signed.";
      throw new AttestryError("POLICY_TOO_LARGE", message);
    }
    const readers = isNamedInStep ? [applicant] : viewer.parties;
    return listVisibleDocuments(
      request,
      await storeDocument(context, vault, application, { content, name, readers, addedBy: actorNameOf(request) }),
    );
  }

  return {
    findUnidentified: async (register, name, viewer, hasLostKey = false) =>
      createRegisterView(context, register, viewer).readWholeRecords(() =>
        findUnidentified(context, rulesOf(register), name, hasLostKey),
      ),
    findHoldersByName: async (register, number, name, viewer) =>
      findNamedHolders(context, createRegisterView(context, register, viewer), number, name),
    listAwaitingRecords: async (register, viewer) =>
      listRecordsAwaitingStep(context, createRegisterView(context, register, viewer)),
    listDocuments: async (request) =>
      listVisibleDocuments(request, (await requireVisibleApplication(request)).application),
    addDocument: (request, content, name) =>
      documentLock.run([`${request.register} ${request.number}`], () => addDocument(request, content, name)),
    async readDocument(request, hash) {
      const { application } = await requireVisibleApplication(request);
      const document = (await listVisibleDocuments(request, application)).find(
        (listedDocument) => listedDocument.sha256 === hash,
      );
      if (document === undefined)
        throw new AttestryError("NOT_FOUND", `Application ${request.number} has no such document that you may see.`);
      if (document.state === "withheld")
        throw new AttestryError(
          "POLICY_FORBIDDEN",
          "Only its sender and those who decide can read this document. If it was recorded in error, only an auditor can.",
        );
      return readDocument(vault, application, document, actorNameOf(request));
    },
    async requestDocuments(request, text) {
      const { register, number, viewer } = request;
      const { application } = await requireVisibleApplication(request);
      if (!viewer.roles.includes("officers") && !isExaminer(rulesOf(register), viewer, application.step))
        throw new AttestryError(
          "POLICY_FORBIDDEN",
          "Only a registrar, or an official who decides it, can ask for more.",
        );
      const updatedApplication = await addNote(context, application, { kind: "request", text, time: context.now() });
      const visibleApplication = await createRegisterView(context, register, viewer).showApplication(
        updatedApplication,
      );
      if (visibleApplication === undefined) throw applicationNotFoundError(register, number);
      return visibleApplication;
    },
  };
}
