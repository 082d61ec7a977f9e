/**
 * Lets code on another system believe that it runs on Windows, with a stand-in for `icacls` and `whoami`. Its rules are
 * those of Microsoft's pages "icacls", "ACE Strings" and "ACE Inheritance Rules". It has not been compared with Windows.
 */
import assert from "node:assert/strict";
import childProcess from "node:child_process";
import { realpathSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname } from "node:path";
import type { TestContext } from "node:test";

export const user = "S-1-5-21-1-2-3-1001";

export interface Windows {
  /** The entries that apply to a path, as "FLAGS;RIGHTS;ACCOUNT". */
  entriesOf(path: string): string[];
  /** Gives a path entries of its own, as somebody's earlier choice. */
  grant(path: string, ...entries: string[]): void;
  /** "stub" does nothing and succeeds, as under Wine; "read-only" shows lists, and claims to change them. */
  icacls: "real" | "stub" | "read-only";
  calls: number;
}

/** What a drive hands down: authenticated users may change, and users may read. */
const ofDrive = ["OICI;FA;BA", "OICI;FA;SY", "OICI;0x1301bf;AU", "OICI;0x1200a9;BU"];

export function pretendWindows(t: TestContext, userSid: string = user): Windows {
  const lists = new Map<string, { entries: string[]; inherits: boolean }>(); // by file, so a renamed one keeps its list
  function listOf(path: string): { entries: string[]; inherits: boolean } {
    const { ino, birthtimeNs } = statSync(path, { bigint: true });
    const list = lists.get(`${ino} ${birthtimeNs}`) ?? { entries: [], inherits: true };
    lists.set(`${ino} ${birthtimeNs}`, list);
    return list;
  }
  function entriesOf(path: string): string[] {
    if (dirname(path) === path) return ofDrive;
    const { entries, inherits } = listOf(path);
    const handed = inherits ? entriesOf(dirname(path)).filter((entry) => entry.startsWith("OICI")) : [];
    const flags = statSync(path).isDirectory() ? "OICIID" : "ID";
    return [...entries, ...handed.map((entry) => entry.replace(/^\w*/, flags))];
  }
  function icacls([path = "", verb, ...rest]: readonly string[]): void {
    windows.calls++;
    if (windows.icacls === "stub" || (windows.icacls === "read-only" && verb !== "/save")) return;
    const list = listOf(path);
    if (verb === "/save") {
      const entries = entriesOf(path).map((entry) => `(A;${entry.replace(/;(?=[^;]*$)/, ";;;")})`);
      writeFileSync(
        rest[0] ?? "",
        `${basename(path)}\r\nD:${list.inherits ? "" : "P"}AI${entries.join("")}\r\n`,
        "utf16le",
      );
    } else if (verb === "/reset") Object.assign(list, { entries: [], inherits: true });
    else {
      assert.deepEqual([verb, rest[0], rest.at(-1)], ["/inheritance:r", "/grant:r", "/q"]);
      list.inherits = false;
      for (const grant of rest.slice(1, -1)) {
        const [, sid, handsDown] = /^\*(S-1-[\d-]+):(\(OI\)\(CI\))?F$/.exec(grant) ?? assert.fail(grant);
        assert.ok(!handsDown || statSync(path).isDirectory(), "only folders hand down");
        list.entries = [
          ...list.entries.filter((one) => !one.endsWith(`;${sid}`)),
          `${handsDown ? "OICI" : ""};FA;${sid}`,
        ];
      }
    }
  }
  const windows: Windows = {
    entriesOf,
    grant: (path, ...entries) => void listOf(path).entries.push(...entries),
    icacls: "real",
    calls: 0,
  };
  t.mock.property(process, "platform", "win32");
  t.mock.method(childProcess, "spawnSync", (program: string, args: string[]) => {
    assert.match(program, /^C:\\Windows\\System32\\(icacls|whoami)\.exe$/);
    if (program.endsWith("icacls.exe")) icacls(args);
    return {
      status: 0,
      stdout: program.endsWith("whoami.exe") ? `Name SID\r\n=== ===\r\npc\\olga ${userSid}\r\n` : "",
    };
  });
  return windows;
}

/** Lets a folder resolve to a share, as a mapped drive does. */
export function pretendShare(t: TestContext, folder: string): void {
  const { native } = realpathSync;
  const realFolder = native(folder);
  t.mock.method(realpathSync, "native", (path: string) => native(path).replace(realFolder, String.raw`\\nas\attestry`));
}
