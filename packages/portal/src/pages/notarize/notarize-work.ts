/**
 * The notarizer of this tab. It is independent of pages: dropped files are hashed, registered and stored while the user
 * looks at other pages of the portal, and the page shows them when it is opened again.
 */
import { encodeBase64Url, encodeHex } from "@attestry/core";
import { createSignerClient, createVaultClient, type VaultClient } from "@attestry/core/client";
import { hashFile } from "../../hash/hash-file.ts";
import { fetchAs, hasPermission, type Session } from "../../session.ts";
import { listenTo, sessionState } from "../../session-events.ts";
import { buildTrust, checkStoredKeys } from "../../verify/build-trust.ts";
import { loadTrustInput } from "../../verify/trust-store.ts";
import type { DeviceKey } from "./device-key.ts";
import { findDuplicate } from "./find-duplicate.ts";
import { createItemList, type ItemList } from "./item-list.ts";
import { itemStatus } from "./item-status.ts";
import type { DuplicateDecision, Journal, JournalEntry, RegisteredEntry, StoreRequest } from "./journal.ts";
import type { NotarizeItem, UploadProgress } from "./notarize-item.ts";
import { createNotarizer, type NotarizerDeps } from "./notarizer.ts";
import { rememberPdf } from "./sealed-copies.ts";
import { listOtherTabIds } from "./tab.ts";
import { createUploader } from "./uploader.ts";

export interface NotarizeWorkContext {
  readonly key: DeviceKey;
  /** The name that the key is enrolled under; undefined while it is not enrolled: then the list is read-only. */
  readonly issuer: string | undefined;
  readonly journal: Journal;
  readonly session: Session;
}

export interface NotarizeWork {
  /** Undefined for users who may not store objects. */
  readonly vault: VaultClient | undefined;
  /**
   * @param subjectOf Returns a file's record number; undefined for none.
   * @param storeRequest Undefined if the files are not stored in the vault.
   */
  add(
    files: readonly File[],
    subjectOf: (file: File) => string | undefined,
    storeRequest: StoreRequest | undefined,
  ): void;
  /** Applies the user's decision to files whose content is already in the log. */
  decideDuplicates(ids: readonly number[], decision: DuplicateDecision): void;
  /** Registers files although the notary has refused them once, or else gives them up. */
  answerRefusals(ids: readonly number[], overrules: boolean): void;
  /** Removes finished and refused items, and those that await the user's decision. */
  clearFinished(): void;
  /** Removes unfinished items: their files are not needed any more. Registered entries remain. */
  discardUnfinished(): void;
  readonly subscribe: ItemList["subscribe"];
}

interface RunningNotarizeWork extends NotarizeWork {
  /** To be called when the user may have signed in again. */
  resume(): void;
  close(): void;
}

let currentWork: { readonly id: string; readonly work: RunningNotarizeWork } | undefined;
/** The session of the page that was opened last. Running work continues with it. */
let session: Session | undefined;

/**
 * Returns the tab's work, and starts it if there is none yet. If the user or the key's enrollment has changed, the
 * previous work is ended and replaced.
 */
export function getOrStartWork(context: NotarizeWorkContext): NotarizeWork {
  const isNewSession = session !== context.session;
  session = context.session;
  const id = JSON.stringify([
    encodeBase64Url(context.key.thumbprint),
    context.issuer,
    session.name,
    session.permissions,
  ]);
  if (currentWork?.id === id) {
    if (isNewSession) currentWork.work.resume();
    return currentWork.work;
  }
  currentWork?.work.close();
  currentWork = { id, work: startWork(context) };
  return currentWork.work;
}

function startWork({ key, issuer, journal, session: initialSession }: NotarizeWorkContext): RunningNotarizeWork {
  const list = createItemList();
  let duplicateNames: readonly string[] = [];
  const vault = hasPermission(initialSession, "object:store") ? createSessionVaultClient() : undefined;
  const onItem = (entry: RegisteredEntry, uploadProgress?: UploadProgress): void =>
    list.set(entry.id, withUploadProgress(entry, uploadProgress));
  const uploader =
    vault && createUploader({ vault, mayFind: hasPermission(initialSession, "object:read"), journal, onItem });
  const loadTrust = () => buildTrust(loadTrustInput());
  const notarizer =
    issuer === undefined
      ? undefined
      : createNotarizer({
          key,
          issuer,
          journal,
          notary: createSignerClient({
            url: location.origin,
            checkKeys: (serverKeys) => checkStoredKeys(serverKeys, loadTrustInput()),
          }),
          uploader: uploader ?? noUploader,
          loadTrust,
          hashFile: async (file, onProgress) => rememberPdf(file, await hashContent(file, onProgress)),
          findDuplicate: (digest, subject) => findDuplicate(list.items, digest, subject),
          onItem: (item) => list.set(item.id, item),
          onRemoved: (id) => list.set(id, undefined),
          onDuplicate(name) {
            duplicateNames = [...duplicateNames, name];
            list.setDuplicateNames(duplicateNames);
          },
          onBlocked: list.setBlocker,
        });
  const journalLoaded = readJournal(journal).then((entries) => {
    list.initialize(entries);
    notarizer?.resume(entries);
  });
  const warnBeforeUnload = (event: BeforeUnloadEvent): void => {
    if (sessionState.hasEnded) return; // signing out has asked already
    if (notarizer?.isReading === true || uploader?.isBusy === true) event.preventDefault();
  };
  addEventListener("beforeunload", warnBeforeUnload);
  // Only the same user resumes a session, so the custody record never gets another's name.
  const stopResuming = listenTo("resumed", () => uploader?.isSignedOut === true && uploader.resume());
  return {
    vault,
    async add(files, subjectOf, storeRequest) {
      await journalLoaded; // the journal must be read first, to recognize files that are dropped again
      duplicateNames = [];
      list.setDuplicateNames(duplicateNames);
      notarizer?.add(files, subjectOf, storeRequest);
    },
    decideDuplicates(ids, decision) {
      const pendingItems = list.items.filter((item) => itemStatus(item) === "undecided" && ids.includes(item.id));
      notarizer?.decideDuplicates(
        pendingItems.filter((item) => item.state === "signed"),
        decision,
      );
    },
    answerRefusals(ids, overrules) {
      const signedItems = list.items.filter((item) => item.state === "signed");
      notarizer?.answerRefusals(
        signedItems.filter(({ id, refusal }) => refusal !== undefined && ids.includes(id)),
        overrules,
      );
    },
    clearFinished() {
      const ids = list.removeByStatus("done", "refused", "undecided").map(({ id }) => id);
      for (const id of ids) uploader?.releaseFile(id);
      void journal.delete(ids);
    },
    discardUnfinished() {
      const items = list.removeByStatus("unfinished");
      const ids = items.map(({ id }) => id);
      notarizer?.abandon(ids);
      uploader?.abandon(ids);
      const registered = items
        .filter((item) => item.state === "registered")
        .map(({ keep: _keep, uploadProgress: _uploadProgress, ...entry }) => entry);
      for (const entry of registered) list.set(entry.id, entry);
      void journal.delete(ids).then(() => journal.write(...registered));
    },
    subscribe: list.subscribe,
    resume: () => uploader?.resume(),
    close() {
      removeEventListener("beforeunload", warnBeforeUnload);
      stopResuming();
      notarizer?.close();
      uploader?.close();
      list.close();
    },
  };
}

/** Items of earlier visits that no other tab is processing. */
async function readJournal(journal: Journal): Promise<JournalEntry[]> {
  const [entries, otherTabIds] = await Promise.all([journal.read(), listOtherTabIds()]);
  const isFinished = (entry: JournalEntry): boolean => ["done", "refused"].includes(itemStatus(entry));
  return entries.filter((entry) => !otherTabIds.has(entry.tab ?? "") || isFinished(entry));
}

function createSessionVaultClient(): VaultClient {
  const fetchAsCurrentUser: typeof fetch = (input, init) =>
    (session === undefined ? fetch : fetchAs(session))(input, init);
  // A part of a file may take long on a slow connection.
  return createVaultClient({ url: location.origin, fetch: fetchAsCurrentUser, timeout: 600_000 });
}

function withUploadProgress(entry: RegisteredEntry, uploadProgress: UploadProgress | undefined): NotarizeItem {
  return uploadProgress === undefined ? entry : { ...entry, uploadProgress };
}

/** The uploader that is used when nothing can be stored in the vault. */
const noUploader: NotarizerDeps["uploader"] = {
  holdFile() {},
  releaseFile() {},
  acceptIfAwaited: () => false,
  store() {},
  storeUnderEntry: () => true,
};

/**
 * Files up to this size, in bytes, are hashed on the main thread, which finishes many small files before a worker has
 * even started.
 */
const maxMainThreadBytes = 4 * 1024 * 1024;

async function hashContent(file: File, onProgress: (fraction: number) => void): Promise<string> {
  if (file.size > maxMainThreadBytes) return hashFile(file, { onBytes: (bytes) => onProgress(bytes / file.size) });
  return encodeHex(new Uint8Array(await crypto.subtle.digest("SHA-256", await file.arrayBuffer())));
}
