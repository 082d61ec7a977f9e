/**
 * Windows' access lists, through its own program `icacls`. Lists are read in the Security Descriptor Definition
 * Language (MS-DTYP §2.5.1), since what `icacls` prints depends on the system's language.
 *
 * Node cannot set access lists, and a native library would have to be installed before the first key file could be
 * protected.
 */
import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, win32 } from "node:path";

/** An entry that lets an account read or change something. */
export interface AclGrant {
  readonly sid: string;
  /** Whether it holds for the item itself, and not only for what a folder will contain. */
  readonly isEffective: boolean;
  /** Whether the files and folders in a folder inherit it. */
  readonly isInheritable: boolean;
}

/** Well-known accounts (MS-DTYP §2.4.2.4), by their short names in a list. */
const sidsByAlias: Readonly<Record<string, string>> = {
  WD: "S-1-1-0",
  CO: "S-1-3-0",
  OW: "S-1-3-4",
  SY: "S-1-5-18",
  LS: "S-1-5-19",
  NS: "S-1-5-20",
  BA: "S-1-5-32-544",
};

/** The system and the administrators, who can take any file anyway. */
export const systemSids: readonly string[] = ["S-1-5-18", "S-1-5-32-544"];

/** Reading, writing or deleting data, changing the list or the owner, and the generic rights that include those. */
const harmfulRights = 0x47 | 0xd_0000 | 0xd000_0000;

/** The path of one of Windows' own programs. A bare name would be looked for in the current folder first. */
export function systemProgramPath(name: string): string {
  return win32.join(process.env["SystemRoot"] ?? "C:\\Windows", "System32", `${name}.exe`);
}

function runSystemProgram(name: string, args: readonly string[]): string | undefined {
  const { spawnSync } = process.getBuiltinModule("node:child_process"); // other systems never load it
  const { status, stdout } = spawnSync(systemProgramPath(name), args, { encoding: "latin1", windowsHide: true });
  return status === 0 ? stdout : undefined;
}

let cachedSid: string | undefined;

/** The account that runs this process; undefined if Windows does not tell. */
export function currentUserSid(): string | undefined {
  cachedSid ??= runSystemProgram("whoami", ["/user"])
    ?.match(/S-1-[\d-]+/g)
    ?.at(-1);
  return cachedSid;
}

/** @returns undefined if the text is not a list */
export function parseGrants(descriptor: string): AclGrant[] | undefined {
  const [, flags, rest = ""] = /^D:([A-Z_]*?)((?:\(|S:|$).*)/.exec(descriptor) ?? [];
  if (flags === undefined) return undefined;
  if (flags.includes("NO_ACCESS_CONTROL")) return [{ sid: "S-1-1-0", isEffective: true, isInheritable: true }];
  // Entries that allow, also under a condition. Those that deny are ignored, which errs on the safe side.
  const entries = rest.matchAll(/\((?:A|OA|XA|ZA);(\w*);(\w*);[^;]*;[^;]*;([\w-]+)[;)]/g);
  return [...entries].flatMap(([, inheritance = "", rights = "", account = ""]): AclGrant[] => {
    if (rights.startsWith("0x") && (Number(rights) & harmfulRights) === 0) return [];
    const hasFlag = (flag: string): boolean => inheritance.match(/../g)?.includes(flag) ?? false;
    return [
      {
        sid: sidsByAlias[account] ?? account,
        isEffective: !hasFlag("IO"),
        isInheritable: hasFlag("OI") && hasFlag("CI"),
      },
    ];
  });
}

/** @returns undefined if the list cannot be read, whatever `icacls` claims: under Wine it succeeds and does nothing */
export function readGrants(path: string): AclGrant[] | undefined {
  const aclFile = join(tmpdir(), `attestry-${randomBytes(8).toString("hex")}.acl`);
  try {
    if (runSystemProgram("icacls", [path, "/save", aclFile, "/q"]) === undefined || !existsSync(aclFile))
      return undefined;
    const [, descriptor = ""] = readFileSync(aclFile, "utf16le").split(/\r?\n/); // the first line is the name
    return parseGrants(descriptor);
  } finally {
    rmSync(aclFile, { force: true, maxRetries: 5 });
  }
}

/** Whether an account may have the secrets of `userSid`. Services count: only an administrator can create one. */
export function isTrustedSid(sid: string, userSid: string): boolean {
  // CO and OW stand for the file's owner; LA is the built-in administrator.
  return [userSid, ...systemSids, "S-1-3-0", "S-1-3-4", "LA"].includes(sid) || isServiceSid(sid);
}

/** Whether it is a service's virtual account, which only its own machine knows. */
export const isServiceSid = (sid: string): boolean => /^S-1-5-80(-\d+){5}$/.test(sid);

/** The arguments of `icacls` that drop what an item inherits, and give these accounts full control. */
export function restrictionArgs(path: string, isFolder: boolean, sids: readonly string[]): string[] {
  const grants = [...new Set(sids)].map((sid) => `*${sid}:${isFolder ? "(OI)(CI)" : ""}F`);
  return [path, "/inheritance:r", "/grant:r", ...grants];
}

/** Runs `icacls`. Only reading the list again shows what it did. */
export function changeAccessList(args: readonly string[]): void {
  runSystemProgram("icacls", [...args, "/q"]);
}
