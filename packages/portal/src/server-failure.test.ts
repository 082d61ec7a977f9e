import assert from "node:assert/strict";
import { test } from "node:test";
import { serverFailure } from "./server-failure.ts";

const codeOf = async (body: string) => (await serverFailure(new Response(body, { status: 503 }))).code;

test("a refusal of tampered data is not reported as an unreachable notary", async () => {
  assert.equal(await codeOf('{"code":"UNAVAILABLE_MISMATCH"}'), "UNAVAILABLE_MISMATCH");
});

test("any other failure, including a gateway's error page, means that the notary cannot be reached", async () => {
  for (const body of ['{"code":"INTERNAL"}', "<h1>Bad Gateway</h1>", "null", ""])
    assert.equal(await codeOf(body), "UNAVAILABLE_SERVER");
});
