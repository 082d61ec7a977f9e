import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { acceptLink, newMember } from "../../test-kit/access/staff.ts";
import { delayMsAfter } from "./slow-failed-sign-ins.ts";

test("the fifth failure waits a second, and each further one twice as long, up to eight", () => {
  const delays = [1, 4, 5, 6, 7, 8, 9, 5000].map((count) => delayMsAfter(count, 1000));
  assert.deepEqual(delays, [0, 0, 1000, 2000, 4000, 8000, 8000, 8000]);
});

test("repeated failures wait and are logged, while a colleague at the same address signs in", async (t) => {
  let time = Date.now();
  const server = await startTestServer(t, { registers: [], failedSignInDelayMs: 500, clock: () => time });
  const colleague = await acceptLink(server.url, (await server.inviteAdministrator({ name: "Ana" })).link);
  const stranger = newMember(server.url);
  const fail = () => assert.rejects(stranger.staff.signIn(stranger.sign), { code: "POLICY_FORBIDDEN" });
  const countSlowings = () =>
    readFileSync(join(server.data, "security.log"), "utf8").split("sign-in-slowed").length - 1;

  for (let count = 0; count < 4; count++) await fail();
  time += 15 * 60_000;
  for (let count = 0; count < 4; count++) await server.fetch("/auth/local?code=wrong");
  assert.equal(countSlowings(), 0, "the first four failures are forgotten");

  const start = performance.now();
  await fail();
  assert.ok(performance.now() - start >= 490);
  assert.equal(countSlowings(), 1);
  await colleague.staff.signIn(colleague.sign);
});
