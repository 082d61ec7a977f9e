/**
 * A running notary's note of its address, in its data folder. The note counts only while the notary holds the lock beside
 * it. The system ends that lock with the process, and no copy of the folder has it.
 */
import { existsSync, readFileSync, readlinkSync, rmSync } from "node:fs";
import { join } from "node:path";
import { isMissing } from "@attestry/core/internal/fallback";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { writeAtomicallySync } from "@attestry/files";
import { isFileLocked, lockFile, sqliteFaultOf } from "@attestry/files/internal/sqlite";
import { readWriterState } from "../folder/writer-state.ts";

export const addressNoteFileName = "address.json";
export const addressLockFileName = "address.lock";

export interface NotaryAddress {
  /** Where it listens, such as `http://0.0.0.0:8080`. */
  readonly url: string;
  /** The setting `host`, which may be a name. */
  readonly host: string;
  /** Every IP address that it listens on. `localhost` gives two. */
  readonly ips: readonly string[];
  readonly publicUrl?: string | undefined;
  /** The name of its log. */
  readonly origin?: string | undefined;
}

export interface AddressNote extends NotaryAddress {
  /** False across a container's border, where the same IP address and port lead to another program. */
  readonly isSameNetwork: boolean;
}

const urlSchema = v.pipe(
  v.string(),
  v.check((text) => URL.canParse(text)),
);
const noteSchema = v.object({
  url: urlSchema,
  host: v.string(),
  ips: v.array(v.string()),
  publicUrl: v.optional(urlSchema),
  origin: v.optional(v.string()),
  network: v.optional(v.string()),
});

/** A reader holds the lock for an instant. */
const lockTimeoutMs = 5000;

/**
 * Call it while holding the folder's own lock. Dispose of the result before the port is given up.
 * @throws the system's or SQLite's error
 */
export function writeAddressNote(folder: string, address: NotaryAddress): Disposable {
  const text = JSON.stringify({ ...address, network: readNetworkNamespace() });
  // Written first, so that the lock never vouches for the note of an earlier run.
  writeAtomicallySync(join(folder, addressNoteFileName), text, { mode: 0o600, soleWriter: true });
  const lockPath = join(folder, addressLockFileName);
  rmSync(lockPath, { force: true }); // it holds nothing, and may be damaged
  return lockFile(lockPath, lockTimeoutMs);
}

/** Undefined unless a notary runs in the folder now, and this user can read its note. It writes nothing. */
export function readAddressNote(folder: string): AddressNote | undefined {
  const lockPath = join(folder, addressLockFileName);
  const notePath = join(folder, addressNoteFileName);
  try {
    if (!existsSync(lockPath) || !isFileLocked(lockPath)) return undefined;
    const note = tryParseJson(readFileSync(notePath, "utf8"), noteSchema);
    if (note === undefined) return undefined;
    const ownNetwork = readNetworkNamespace();
    return { ...note, isSameNetwork: !note.network || !ownNetwork || note.network === ownNetwork };
  } catch (error) {
    if (isOutOfReach(error) || sqliteFaultOf(error) === "damaged") return undefined;
    throw error;
  }
}

/** A rehearsal's settings name the address of the real office. @throws as `readWriterState` */
export function isRehearsalFolder(folder: string): boolean {
  try {
    return readWriterState(folder).isolated?.oldNotary === "running";
  } catch (error) {
    if (isOutOfReach(error)) return false;
    throw error;
  }
}

/** The log of the notary that last ran in the folder. Unlike its address, that stays true when it stops. */
export function readNotedOrigin(folder: string): string | undefined {
  try {
    return tryParseJson(readFileSync(join(folder, addressNoteFileName), "utf8"), noteSchema)?.origin;
  } catch (error) {
    if (isOutOfReach(error)) return undefined;
    throw error;
  }
}

/** Undefined on a system that shows none. */
function readNetworkNamespace(): string | undefined {
  try {
    return readlinkSync("/proc/self/ns/net");
  } catch (error) {
    if (isOutOfReach(error)) return undefined;
    throw error;
  }
}

const sqliteCannotOpen = 14;

function isOutOfReach(error: unknown): boolean {
  const { code, errcode } = error as { readonly code?: string; readonly errcode?: number };
  return isMissing(error) || code === "EACCES" || code === "EPERM" || errcode === sqliteCannotOpen;
}
