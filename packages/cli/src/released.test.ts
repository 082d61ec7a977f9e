/** Programs that were written against a released version keep working. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { startTestServer } from "../../server/test-kit/notary.ts";
import { readInterfaces } from "../test-kit/interfaces.ts";
import released from "../test-kit/released/dc46c5d.json" with { type: "json" };

test("every export, command, option, route and exit code of release dc46c5d still exists", async (t) => {
  const { url } = await startTestServer(t);
  const now = await readInterfaces(join(import.meta.dirname, "../../.."), url);
  const gone = Object.entries(released).flatMap(([part, names]) =>
    part in now ? names.filter((name) => !now[part]?.includes(name)).map((name) => `${part}: ${name}`) : [part],
  );
  assert.deepEqual(gone, []);
});
