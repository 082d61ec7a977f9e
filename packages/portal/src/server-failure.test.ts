import assert from "node:assert/strict";
import { test } from "node:test";
import { serverFailure } from "./server-failure.ts";

const codeOf = async (body: string) => (await serverFailure(new Response(body, { status: 503 }))).code;

test("tampered data or a full disk is not reported as an unreachable notary", async () => {
  for (const code of ["UNAVAILABLE_MISMATCH", "UNAVAILABLE_STORAGE"])
    assert.equal(await codeOf(JSON.stringify({ code })), code);
});

test("any other failure, including a gateway's error page, means that the notary cannot be reached", async () => {
  for (const body of ['{"code":"INTERNAL"}', "<h1>Bad Gateway</h1>", "null", ""])
    assert.equal(await codeOf(body), "UNAVAILABLE_SERVER");
});
