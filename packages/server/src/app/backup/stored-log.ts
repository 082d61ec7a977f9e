/** The log of a data folder, opened to be read and compared. */

import { AttestryError, createFrontier, equalBytes, isAttestryError, leafHash } from "@attestry/core";
import {
  type CurrentHead,
  createHeadVerifier,
  type HeadVerifier,
  type LogStore,
  readLogPublicKeys,
  type SeenHead,
} from "@attestry/notary/internal/log";
import { hasLog, openLogStore } from "@attestry/notary/internal/log-store";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import { openStorage } from "@attestry/platform/internal/db";

export interface ObservedHead extends SeenHead {
  /** The checkpoint signed by the log; absent if the head comes from a ledger or a mark file, which store none. */
  readonly note?: Uint8Array;
}

export interface StoredLog extends AsyncDisposable {
  readonly store: LogStore;
  readonly verifier: HeadVerifier;
  /** The log's signed head when it was opened. */
  readonly head: CurrentHead;
  /** Whether the log once had this head. */
  hasHead(head: SeenHead): Promise<boolean>;
}

/** @throws USAGE_FILE when there is no log; VERIFY_SIGNATURE, FATAL_CORRUPT, FATAL_VERSION, UNAVAILABLE_STORAGE */
export async function openStoredLog(data: string, database?: string): Promise<StoredLog> {
  const folder = dataFolder(data);
  await using cleanup = new AsyncDisposableStack();
  const storage = cleanup.adopt(await openStorage(folder, database), (resource) => resource.close());
  if (!(await hasLog(storage))) throw noLogError(data);
  const store = await openLogStore(storage, { readOnly: true });
  cleanup.defer(store.close);
  const head = await store.readHead();
  if (head === undefined) throw noLogError(data);
  const verifier = createHeadVerifier(store.origin, await readLogPublicKeys(folder.keys));
  await verifier.checkCurrent(head);
  const resources = cleanup.move();
  return {
    store,
    verifier,
    head,
    async hasHead({ size, rootHash }) {
      const storedHead = await store.readHeadOf(size - 1);
      return size === 0 || (storedHead?.size === size && equalBytes(storedHead.rootHash, rootHash));
    },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}

function noLogError(data: string): AttestryError {
  const message = `${data} has no log. Name the notary's folder with --data and, where it has one, its database with --database.`;
  return new AttestryError("USAGE_FILE", message);
}

const pageSize = 2048;

/** Whether the stored entries hash to the root that the log signed. */
export async function entriesMatchRoot({ store, head }: StoredLog): Promise<boolean> {
  const tree = createFrontier(0, []);
  try {
    while (tree.size < head.size) {
      const entries = await store.readEntries(tree.size, Math.min(head.size, tree.size + pageSize));
      for (const entry of entries) tree.append(leafHash(entry));
    }
  } catch (error) {
    if (!isAttestryError(error) || error.code !== "FATAL_CORRUPT") throw error;
  }
  return equalBytes(tree.root(), head.rootHash);
}
