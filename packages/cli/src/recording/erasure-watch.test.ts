import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { AttestryError } from "@attestry/core";
import { createNotaryClient, type DeviceErasurePage } from "@attestry/core/client";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { createUploadJournal } from "../notarize/upload-journal.ts";
import { watchErasures } from "./erasure-watch.ts";

/** @param pages by the query that asks for them */
async function stage(t: TestContext, pages: Readonly<Record<string, DeviceErasurePage>>) {
  const [queries, notes]: [string[], string[]] = [[], []];
  const notary = createServer((request, response) => {
    const { search } = new URL(request.url ?? "", "http://notary");
    queries.push(search);
    response.end(JSON.stringify(pages[search] ?? { ids: [] }));
  }).listen(0, "127.0.0.1");
  t.after(() => void notary.close());
  await once(notary, "listening");
  const server = `http://127.0.0.1:${(notary.address() as AddressInfo).port}`;
  const target = { server, data: temporaryFolder(t), deviceToken: "token" };
  async function runOnce(connect = async () => createNotaryClient({ url: server })): Promise<void> {
    const watch = watchErasures({ target, connection: { connect }, note: (text) => void notes.push(text) });
    await watch?.run();
    await watch?.stop();
  }
  return { ...target, queries, notes, runOnce };
}

test("the journal has each listed erasure, and the next run asks only for newer ones", async (t) => {
  const [first, second, kept] = ["a".repeat(26), "b".repeat(26), "c".repeat(26)] as const;
  const pages = { "": { ids: [first], cursor: "1" }, "?after=1": { ids: [second], cursor: "2" } };
  const { data, server, queries, runOnce } = await stage(t, pages);
  const journal = createUploadJournal(data, server);
  for (const id of [first, second, kept]) journal.save({ server, path: join(data, id), size: 1, mtime: "0", id });
  await runOnce();
  assert.deepEqual(
    [first, second, kept].filter((id) => journal.find(join(data, id))?.isErased),
    [first, second],
  );
  queries.length = 0;
  await runOnce();
  assert.deepEqual(new Set(queries), new Set(["?after=2"]));
});

test("an answer with a path in place of an id writes nothing", async (t) => {
  const { data, notes, runOnce } = await stage(t, { "": { ids: ["../other"], cursor: "1" } });
  await runOnce();
  assert.equal(existsSync(join(data, "other")), false);
  assert.match(notes.join(), /list of erased files is invalid/);
});

test("a log that the recorder refuses is not asked", async (t) => {
  const { queries, runOnce } = await stage(t, {});
  await runOnce(() => Promise.reject(new AttestryError("VERIFY_UNTRUSTED")));
  assert.deepEqual(queries, []);
});
