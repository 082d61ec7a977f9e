/** Opens a notary's log with its keys and issuers, and checks that they belong together. */

import { AttestryError, isAttestryError } from "@attestry/core";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import { type DatabaseSchema, lockFolder, openStorage, type Storage } from "@attestry/platform/internal/db";
import { checkMayMigrate, createVersionWatch } from "@attestry/platform/internal/sql";
import {
  createHeadSigner,
  createHeadVerifier,
  defaultOrigin,
  type HeadSigner,
  openLogKeys,
  readLogPublicKeys,
} from "./head-signer.ts";
import type { IssuerStore } from "./issuers/issuer-store.ts";
import { lacksIssuers, openIssuerStore } from "./issuers/sql-issuer-store.ts";
import { checkLastKeyChange, finishKeyChange } from "./key-change-files.ts";
import { readHighWaterMark } from "./store/high-water.ts";
import type { LogStore, SignedHead } from "./store/log-store.ts";
import { hasLog, openLogStore } from "./store/open-log-store.ts";

export interface OpenLogOptions {
  readonly origin?: string;
  /** The notary's address, whose host begins the default origin of a new log. */
  readonly publicUrl?: string | undefined;
  readonly passphrase?: string;
  /** Address of a database on PostgreSQL or SQL Server; default: files in the data folder. */
  readonly database?: string;
  /** The schemas that will be opened in that database. If one cannot be migrated now, nothing is written. */
  readonly schemas?: readonly DatabaseSchema[];
  /** Opens an existing log for reading only, even if it has lost entries. */
  readonly serveOnly?: boolean | undefined;
  /** Creates no log if there is none. */
  readonly mustExist?: boolean | undefined;
}

export interface OpenedLog {
  readonly storage: Storage;
  readonly store: LogStore;
  readonly signer: HeadSigner;
  readonly issuerStore: IssuerStore;
  close(): Promise<void>;
}

/** @throws as `createNotary` */
export async function openLog(folder: DataFolder, options: OpenLogOptions): Promise<OpenedLog> {
  await using cleanup = new AsyncDisposableStack();
  // The folder is locked even if the log is in a database, since the folder's marks must have only one writer.
  cleanup.defer(lockFolder(folder.folder));
  const storage = await openStorage(folder, options.database, { versionWatch: createVersionWatch() });
  cleanup.defer(storage.close);
  if (storage.database !== undefined && options.schemas !== undefined)
    await checkMayMigrate(storage.database, options.schemas);
  if (options.mustExist === true && !(await hasLog(storage))) throw noLogError(folder);
  const { store, signer } = await openStore(storage, folder, options, cleanup);
  const size = (await store.readHead())?.size ?? 0;
  if (size > 0 && lacksIssuers(storage)) throw missingIssuersError(folder);
  const issuerStore = cleanup.adopt(await openIssuerStore(storage), (resource) => resource.close());
  const resources = cleanup.move();
  return { storage, store, signer, issuerStore, close: () => resources.disposeAsync() };
}

async function openStore(
  storage: Storage,
  folder: DataFolder,
  { origin, publicUrl, passphrase, serveOnly = false }: OpenLogOptions,
  cleanup: AsyncDisposableStack,
): Promise<Pick<OpenedLog, "store" | "signer">> {
  const open = async (logOrigin: string | undefined): Promise<LogStore> =>
    cleanup.adopt(
      await openLogStore(storage, {
        origin: logOrigin,
        readOnly: serveOnly,
        isOwnHead: createHeadSignatureCheck(folder),
      }),
      (resource) => resource.close(),
    );
  const watermarkSize = serveOnly ? 0 : (readHighWaterMark(folder.folder)?.size ?? 0);
  const exists = serveOnly || (await hasLog(storage));
  if (watermarkSize > 0 && !exists) throw logElsewhereError(storage, watermarkSize);
  // A new log without a given origin is opened only after its keys, since the default origin is derived from a key.
  const existingStore = origin !== undefined || exists ? await open(origin) : undefined;
  const head = await existingStore?.readHead();
  if (existingStore !== undefined) await finishKeyChange(folder.keys, existingStore);
  const keys = await openLogKeys(folder.keys, { passphrase, create: head === undefined }).catch((error) => {
    throw storage.isShared && isAttestryError(error) && error.code === "NOT_FOUND" ? missingKeysError(error) : error;
  });
  const store = existingStore ?? (await open(defaultOrigin(keys, publicUrl)));
  const signer = createHeadSigner(store.origin, keys);
  if (head !== undefined)
    await signer.checkCurrent(head).catch((error) => {
      throw isAttestryError(error) && ["VERIFY_SIGNATURE", "VERIFY_UNTRUSTED"].includes(error.code)
        ? otherKeysError(error)
        : error;
    });
  await checkLastKeyChange(store, signer);
  return { store, signer };
}

function createHeadSignatureCheck({ keys }: DataFolder): (origin: string, head: SignedHead) => Promise<boolean> {
  return async (origin, head) => {
    try {
      await createHeadVerifier(origin, await readLogPublicKeys(keys)).check(head);
      return true;
    } catch {
      return false; // harmless: probe; the signature is wrong, or the folder has no keys
    }
  };
}

function noLogError({ folder }: DataFolder): AttestryError {
  const message = `There is no log in ${folder}. Name the notary's folder with --data, and its database with --database.`;
  return new AttestryError("USAGE", message);
}

/**
 * The error for a log that is stored elsewhere. Usually the database's address is missing or mistyped, so no empty log
 * is created in its place.
 */
function logElsewhereError({ folder, isShared }: Storage, size: number): AttestryError {
  const message = `The log had ${size} entries, but there is no log in ${isShared ? "this database" : folder.folder}. If it is in ${isShared ? "another" : "a"} database, name that with --database or ATTESTRY_DATABASE. If it was lost, restore it (docs/operate/restore.md#restore).`;
  return new AttestryError("FATAL_CORRUPT", message);
}

function otherKeysError(cause: AttestryError): AttestryError {
  const message = `${cause.message} If the log's keys were replaced after a theft, or by an earlier version, copy the newest folder keys/ here, or join with a new file in an empty folder (docs/reference/deployment.md#shared-keys).`;
  return new AttestryError(cause.code, message, { cause });
}

function missingKeysError(cause: AttestryError): AttestryError {
  const message =
    "The database has a log whose keys are not in this data folder. Join with a file from a notary that has them (attestry join), or copy its folder keys/.";
  return new AttestryError("NOT_FOUND", message, { cause });
}

function missingIssuersError({ issuers }: DataFolder): AttestryError {
  const message = `The log has entries, but ${issuers}, the list of enrolled and revoked issuers, is missing. Restore it from a backup.`;
  return new AttestryError("FATAL_CORRUPT", message, { data: { path: issuers } });
}
