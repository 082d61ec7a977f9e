// Needs a process of its own: it changes the platform and the umask.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { pretendShare, pretendWindows } from "../../../files/test-kit/windows.ts";
import { writeFolder } from "./init-folder.ts";
import { completeAnswers } from "./init-questions.ts";

test("on a Windows share, init leaves the backup's folder to the computer's account, and refuses a scratch folder", async (t) => {
  const share = temporaryFolder(t);
  const data = join(temporaryFolder(t), "d");
  const backupTo = join(share, "notary");
  const windows = pretendWindows(t);
  pretendShare(t, share);
  windows.grant(share, "OICI;0x1301bf;S-1-5-21-7-8-9-1105");
  await assert.rejects(completeAnswers({ backupTo, backupScratch: join(share, "tmp") }, data, true), /on a local disk/);
  await writeFolder(data, { backupTo, passphrase: false }, false);
  assert.ok(windows.entriesOf(backupTo).includes("OICIID;0x1301bf;S-1-5-21-7-8-9-1105"));
});
