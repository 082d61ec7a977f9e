// Needs a process of its own: it holds up every sync of a file's data.
import assert from "node:assert/strict";
import { realpathSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { test } from "node:test";
import { createAccessClient, type FeedProgress } from "@attestry/core/client";
import { temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { browardExport, browardMapping, startFeedOffice, writeExport } from "../../test-kit/server/feeds.ts";
import { formatFeed } from "./format-feed.ts";
import { sendExport } from "./send-export.ts";

test("a sent night shows its progress to its sender and in the status, and survives a full disk", async (t) => {
  const { server, admin } = await startFeedOffice(t);
  const access = createAccessClient({ url: server.url, token: server.token });
  const sender = await access.addToken({ name: "exporter", roles: ["creator"] });
  await admin.propose("instruments", {
    target: "register",
    publishes: "records",
    sender: sender.id,
    mapping: browardMapping,
  });
  const folder = realpathSync(temporaryFolder(t));
  writeExport(folder, browardExport([{ number: "101" }, { number: "102" }, { number: "103" }]));
  const options = { url: server.url, token: sender.token ?? assert.fail() };

  const release = Promise.withResolvers<void>();
  await using file = await open(import.meta.filename);
  const sync = t.mock.method(Object.getPrototypeOf(file) as FileHandle, "datasync", async () => {
    await release.promise;
    throw Object.assign(new Error("no space left on device"), { code: "ENOSPC", syscall: "fdatasync" });
  });
  const heard = Promise.withResolvers<FeedProgress>();
  const sending = sendExport(options, "instruments", folder, (progress) => {
    if (sync.mock.callCount() > 0) heard.resolve(progress);
  });
  try {
    assert.deepEqual(await Promise.race([heard.promise, sending]), { phase: "taking", done: 0, total: 3 });
    const status = formatFeed(await admin.get("instruments")).join("\n");
    assert.match(status, /Importing the export: 0 of 3 records \(0%\)\. Time left: not known yet\./);
  } finally {
    release.resolve();
  }
  await assert.rejects(sending, /the disk is full/);
  assert.equal((await admin.get("instruments")).progress, undefined);

  sync.mock.restore();
  assert.equal((await sendExport(options, "instruments", folder)).nights[0]?.counts.added, 3);
});
