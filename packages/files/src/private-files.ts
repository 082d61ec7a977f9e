/** Files that only their owner may use: by their mode, or on Windows by their access list. */
import { statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { AttestryError } from "@attestry/core/errors";
import {
  changeAccessList,
  currentUserSid,
  isServiceSid,
  isTrustedSid,
  readGrants,
  restrictionArgs,
  systemSids,
} from "./access-list.ts";
import { chownToFolderOwner } from "./folder-owner.ts";
import { quoteCommandLine } from "./shell-quote.ts";
import { isOnWindowsShare } from "./windows-share.ts";

export type Exposure =
  | { readonly state: "private" }
  /** The access list cannot be read. */
  | { readonly state: "unknown" }
  /** `hint` is what to type to make it private. */
  | { readonly state: "open"; readonly remedy: string };

/** Whether others can read or change a file, or on Windows what inherits from a folder. @throws the system's error */
export function exposureOf(path: string): Exposure {
  const stats = statSync(path);
  const isFolder = stats.isDirectory();
  if (process.platform !== "win32") {
    if ((stats.mode & 0o077) === 0) return { state: "private" };
    return { state: "open", remedy: quoteCommandLine(["chmod", isFolder ? "700" : "600", path]) };
  }
  const userSid = currentUserSid();
  const grants = readGrants(resolve(path));
  if (userSid === undefined || grants === undefined) return { state: "unknown" };
  if (grants.every(({ sid, isEffective }) => isTrustedSid(sid, userSid) || !(isEffective || isFolder)))
    return { state: "private" };
  const icaclsArgLists = [[path, "/reset"], restrictionArgs(path, isFolder, [userSid, ...systemSids])];
  return { state: "open", remedy: icaclsArgLists.map((args) => quoteCommandLine(["icacls", ...args])).join(", then ") };
}

/**
 * Refuses a secret that others can read or change. If that cannot be told, it warns.
 * @throws USAGE_FILE, the system's error
 */
export function checkPrivate(path: string): void {
  const exposure = exposureOf(path);
  if (exposure.state === "unknown") warnUnreadableAcl(path);
  if (exposure.state !== "open") return;
  throw new AttestryError(
    "USAGE_FILE",
    `Others can read or change ${path}. Restrict it to yourself: ${exposure.remedy}`,
  );
}

/**
 * On Windows, restricts a file or folder to this user, the administrators and the system, unless it is private already.
 * A folder's contents inherit that. A disk without access lists, such as a FAT card, causes a warning, and
 * `checkPrivate` refuses the secrets on it.
 * @returns the state afterwards
 */
export function protect(path: string): Exposure["state"] {
  const { state } = exposureOf(path);
  if (process.platform !== "win32" || state === "private") return state;
  const userSid = currentUserSid();
  // A file server knows a service only by the computer's account, so the service would lock itself out.
  if (isServiceSid(userSid ?? "") && isOnWindowsShare(path)) {
    warnOnce(`${path} is on a share, and keeps the access list that it inherits there.`);
    return state;
  }
  const fullPath = resolve(path);
  const restrict = (sid: string): Exposure["state"] => {
    changeAccessList(restrictionArgs(fullPath, statSync(path).isDirectory(), [sid, ...systemSids]));
    return exposureOf(path).state;
  };
  let newState = userSid === undefined ? "unknown" : restrict(userSid);
  if (userSid !== undefined && newState === "open") {
    changeAccessList([fullPath, "/reset"]); // removes the entries that were not inherited
    newState = restrict(userSid);
  }
  if (newState === "unknown") warnUnreadableAcl(path);
  if (newState === "open") warnOnce(`Others can read or change ${path}, and its access list could not be changed.`);
  return newState;
}

/** For each folder that something private was created in, whether that needs a list of its own. */
const needsOwnAclByFolder = new Map<string, boolean>();

/** Gives a file or folder that was just created with this mode, and is still empty, its owner or its access list. */
export function secureNewPath(path: string, mode: number | undefined): void {
  chownToFolderOwner(path);
  if (process.platform !== "win32" || mode === undefined || (mode & 0o077) !== 0) return;
  const folder = dirname(resolve(path));
  if (needsOwnAclByFolder.get(folder) === false) return;
  const state = protect(path);
  if (!needsOwnAclByFolder.has(folder))
    needsOwnAclByFolder.set(folder, state !== "unknown" && !makesContentsPrivate(folder));
}

function makesContentsPrivate(folder: string): boolean {
  const userSid = currentUserSid() ?? "";
  const grants = readGrants(folder) ?? [];
  return grants.some(({ isInheritable }) => isInheritable) && grants.every(({ sid }) => isTrustedSid(sid, userSid));
}

function warnUnreadableAcl(path: string): void {
  warnOnce(
    `The access list of ${path} cannot be read, so it is not known whether others can read keys and secrets here.`,
  );
}

let hasWarned = false;

function warnOnce(text: string): void {
  if (!hasWarned) process.stderr.write(`attestry: ${text}\n`);
  hasWarned = true;
}
