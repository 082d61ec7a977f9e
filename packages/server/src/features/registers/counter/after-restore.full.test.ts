// The manual's way to keep the numbers of instruments that a restore has lost.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { createRestoreClient } from "@attestry/core/internal/restore-client";
import { clockFrom } from "../../../../test-kit/clock.ts";
import { startTestServer, temporaryFolder } from "../../../../test-kit/notary.ts";
import { officeAt, paper, startInstruments } from "../../../../test-kit/registers/counter.ts";
import { backUp } from "../../../app/backup/backup.ts";
import { restore } from "../../../app/backup/restore.ts";

test("before the public is let in, clerks record a lost instrument again, or import its number", async (t) => {
  const clock = clockFrom("2026-06-01T09:00:00Z");
  const home = temporaryFolder(t);
  const [location, data] = [join(home, "backup"), join(home, "copy")];
  const first = await startTestServer(t, { clock });
  const token = await startInstruments(first);
  const recordAt = async (url: string, name: string) =>
    (await officeAt(url, token).record(await paper(name), "deed", name, "OAK, ANN")).number;
  await recordAt(first.url, "KEPT");
  await backUp({ data: first.data, location });
  const [atHand, returned] = [await recordAt(first.url, "AT HAND"), await recordAt(first.url, "RETURNED")];
  await first.close();

  await restore({ location, data });
  const copy = await startTestServer(t, { data, clock });
  await createRestoreClient({ url: copy.url, token: copy.token }).confirm("access");
  const { staff, anybody } = officeAt(copy.url, token);
  assert.equal(await recordAt(copy.url, "AT HAND"), atHand);
  await staff.importRecords("instruments", { records: [{ number: returned, holders: [] }] });
  assert.deepEqual([returned, await recordAt(copy.url, "NEW")], ["2026-000003", "2026-000004"]);
  await assert.rejects(anybody.record("instruments", atHand), { code: "UNAVAILABLE_LOG" });
});
