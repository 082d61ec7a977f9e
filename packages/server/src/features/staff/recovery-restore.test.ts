// A restored copy may lack an objection, and shows no announcement while it is closed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createRecoveryClient } from "@attestry/core/internal/recovery";
import { createRestoreClient } from "@attestry/core/internal/restore-client";
import { openOffice } from "../../../test-kit/access/office.ts";
import { dayMs, setRecoveryScene } from "../../../test-kit/access/recovery.ts";
import { markAsCopied } from "../../app/backup/require-confirmation.ts";

test("after a restore, a recovery without a second party takes another 30 days in public", async (t) => {
  const clock = { ms: Date.now() - 200 * dayMs };
  const options = { registers: ["land"], clock: () => clock.ms };
  const first = await openOffice(t, options);
  const { changes, recover } = await (await setRecoveryScene(first.server, first.staff)).resetBoth();
  assert.equal(await recover(), "announced");
  await first.server.close();
  const { data } = first.server;
  await markAsCopied({ data });
  const { server, staff } = await openOffice(t, { ...options, data });
  clock.ms += 30 * dayMs;
  for (const scope of ["access", "all"] as const) {
    await assert.rejects(staff.recover("land", changes), /closed to the public.*attestry reopen/);
    await createRestoreClient({ url: server.url, token: server.token }).confirm(scope);
  }
  assert.deepEqual((await createRecoveryClient({ url: server.url }).list())[0]?.announcements, []);
  await assert.rejects(staff.recover("land", changes), /announced in public/);
  clock.ms += 30 * dayMs;
  assert.equal((await staff.recover("land", changes)).proposal, undefined);
});
