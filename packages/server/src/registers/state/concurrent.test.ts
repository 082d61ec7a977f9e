import assert from "node:assert/strict";
import { test } from "node:test";
import { findingsOf } from "../../../test-kit/backup.ts";
import { person, startRegister } from "../../../test-kit/register.ts";

test("one person is identified as the owner of several titles at the same moment", async (t) => {
  const { server, ownTitle } = await startRegister(t);
  const owner = person();
  await Promise.all(Array.from({ length: 8 }, (_, at) => ownTitle(`KT${at}`, owner)));
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});
