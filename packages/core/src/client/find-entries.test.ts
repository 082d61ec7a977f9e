import assert from "node:assert/strict";
import { test } from "node:test";
import { createNotaryClient } from "./index.ts";

const entry = { index: 7, leafHash: "00", hash: "00", issuer: "clerk", subject: "2026-004711" };

/** A notary that returns these pages in order and then repeats the last one. `cursors` records what it was sent. */
function scripted(pages: readonly object[]) {
  const cursors: (string | null)[] = [];
  const answer: typeof fetch = async (url) => {
    cursors.push(new URL(String(url)).searchParams.get("cursor"));
    return Response.json(pages[Math.min(cursors.length, pages.length) - 1]);
  };
  return { notary: createNotaryClient({ url: "http://127.0.0.1:1", fetch: answer }), cursors };
}

test("an empty page with a cursor does not end the search", async () => {
  const { notary, cursors } = scripted([
    { entries: [], next: "900" },
    { entries: [], next: "400" },
    { entries: [entry] },
  ]);
  assert.deepEqual(await notary.find({ limit: 1 }), { entries: [entry] });
  assert.deepEqual(cursors, [null, "900", "400"]);
});

test("a search reports no result only after the last page", async () => {
  const { notary } = scripted([{ entries: [], next: "900" }, { entries: [] }]);
  assert.deepEqual(await notary.find({ limit: 1 }), { entries: [] });
});

test("a page with entries is returned unchanged, with its cursor", async () => {
  const { notary, cursors } = scripted([{ entries: [entry], next: "5" }]);
  assert.deepEqual(await notary.find({ limit: 1, cursor: "9" }), { entries: [entry], next: "5" });
  assert.deepEqual(cursors, ["9"]);
});

test("a server that pages without end counts as unavailable, not as lacking the content", async () => {
  const { notary } = scripted([{ entries: [], next: "900" }]);
  await assert.rejects(notary.find({ limit: 1 }), { code: "UNAVAILABLE_SERVER" });
});

test("an entry without its issuer or subject is refused", async () => {
  for (const member of ["issuer", "subject"]) {
    const { notary } = scripted([{ entries: [{ ...entry, [member]: undefined }] }]);
    await assert.rejects(notary.find({ limit: 1 }), { code: "UNAVAILABLE_SERVER" });
  }
});
