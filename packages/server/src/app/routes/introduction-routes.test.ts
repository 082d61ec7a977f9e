import assert from "node:assert/strict";
import { test } from "node:test";
import { postJson, startTestServer } from "../../../test-kit/notary.ts";
import { introductionLimits } from "./introduction-routes.ts";

test("the first answer to an invitation counts, until it expires, and their number is bounded", async (t) => {
  const server = await startTestServer(t);
  const at = (digit: string): string => `/v1/introductions/${digit.repeat(64)}`;
  const answer = async (digit: string, sealed: string): Promise<number> =>
    (await server.fetch(at(digit), postJson({ sealed }, server.token))).status;
  const read = async (digit: string): Promise<unknown> => (await server.fetch(at(digit))).json();
  t.mock.property(introductionLimits, "maxEntries", 2);
  t.mock.property(introductionLimits, "ttlSeconds", 0);
  assert.deepEqual([await answer("0", "brief"), await read("0")], [200, {}]);
  introductionLimits.ttlSeconds = 600;
  assert.deepEqual(
    [await answer("a", "first"), await answer("a", "first"), await answer("a", "other")],
    [200, 200, 409],
  );
  assert.deepEqual([await read("a"), await read("b")], [{ sealed: "first" }, {}]);
  assert.deepEqual(
    [await answer("b", "<b>"), await answer("b", "second"), await answer("c", "third")],
    [400, 200, 503],
  );
});
