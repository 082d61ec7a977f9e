// Needs a process of its own: it changes the platform and the account.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../test-kit/folder.ts";
import { pretendShare, pretendWindows } from "../test-kit/windows.ts";
import { exposureOf } from "./private-files.ts";
import { writeAtomically } from "./write-atomically.ts";

test("a service does not take away its own access on a share, and says so", async (t) => {
  const [share, disk] = [temporaryFolder(t), temporaryFolder(t)];
  const windows = pretendWindows(t, "S-1-5-80-1-2-3-4-5");
  pretendShare(t, share);
  windows.grant(share, "OICI;0x1301bf;S-1-5-21-7-8-9-1105");
  const written = t.mock.method(process.stderr, "write", () => true);
  for (const folder of [share, disk])
    await writeAtomically(join(folder, "logs/a"), "", { mode: 0o600, folderMode: 0o700 });
  assert.ok(windows.entriesOf(join(share, "logs/a")).includes("ID;0x1301bf;S-1-5-21-7-8-9-1105"));
  assert.match(String(written.mock.calls[0]?.arguments[0]), /logs is on a share/);
  assert.equal(exposureOf(join(disk, "logs/a")).state, "private");
});
