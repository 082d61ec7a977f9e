// Needs a process of its own: it changes the platform.
import assert from "node:assert/strict";
import { globSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { exposureOf } from "@attestry/files";
import { temporaryFolder } from "../../../../../files/test-kit/folder.ts";
import { pretendShare, pretendWindows } from "../../../../../files/test-kit/windows.ts";
import { openBackupStore } from "./open-backup-store.ts";

const computer = "S-1-5-21-7-8-9-1105";

async function fill(location: string): Promise<void> {
  const store = await openBackupStore(location, {});
  for (const name of ["backup.id", "keys/backup.passphrase", "chunks/ab/1"]) await store.put(name, Uint8Array.of(1));
}

test("on a share, the computer's account keeps its access to all that the backup writes", async (t) => {
  const share = temporaryFolder(t);
  const windows = pretendWindows(t);
  pretendShare(t, share);
  windows.grant(share, `OICI;0x1301bf;${computer}`);
  await fill(join(share, "notary"));
  const paths = globSync("**/*", { cwd: share });
  assert.equal(paths.length, 7);
  for (const path of paths) assert.match(windows.entriesOf(join(share, path)).join(), new RegExp(computer), path);
  assert.equal(windows.calls, 0);
});

test("on a local disk, a new backup's folder is private, and in an open folder the generated passphrase is", async (t) => {
  const folder = temporaryFolder(t);
  pretendWindows(t);
  await fill(join(folder, "new"));
  assert.equal(exposureOf(join(folder, "new/chunks/ab/1")).state, "private");
  await fill(folder);
  assert.equal(exposureOf(join(folder, "keys/backup.passphrase")).state, "private");
  assert.equal(exposureOf(join(folder, "chunks/ab/1")).state, "open");
});
