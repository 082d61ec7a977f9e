import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import { openSpool } from "./spool.ts";

test("each card's file waits for its own upload, although they had one path", (t) => {
  const path = join(temporaryFolder(t), "spool");
  const uploads = ["A.MP4.proof.2", "A.MP4.proof.1", "A.MP4.proof"].map((proof) => ({ path: "A.MP4", proof }));
  const first = openSpool(path);
  for (const upload of uploads) first.remove(0, upload);
  first.close();
  const spool = openSpool(path);
  try {
    assert.deepEqual(spool.listUploads(), uploads);
    spool.removeUpload("A.MP4", "A.MP4.proof.2");
    for (const upload of uploads.slice(1)) spool.addUpload(upload);
    assert.deepEqual(spool.listUploads(), uploads.slice(1));
  } finally {
    spool.close();
  }
});
