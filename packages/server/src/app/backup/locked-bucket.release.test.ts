/** A notary's backup under Object Lock, over 100 days of the bucket's clock. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { refuse, startMockS3 } from "../../../../platform/test-kit/s3/mock.ts";
import { dayMs } from "../../../../platform/test-kit/s3/mock-locks.ts";
import { findingsOf } from "../../../test-kit/backup.ts";
import { randomContent, startVaultServer } from "../../../test-kit/http/vault.ts";
import { diagnose } from "../doctor/doctor.ts";
import { backUp, restore } from "./index.ts";

test("a locked bucket loses whatever is unlocked on day 100, and still restores", async (t) => {
  const s3 = await startMockS3(t, { locks: true, lockDays: 30 });
  const data = temporaryFolder(t);
  const server = await startVaultServer(t, { data });
  await server.store(randomContent(1_100_000));
  const erased = await server.store(randomContent(100));
  const env = { ...s3.env, AWS_EC2_METADATA_DISABLED: "true" };
  const where = { location: `${s3.url}/notary`, env, passphrase: "a long passphrase" };
  async function backUpOn(day: number): Promise<void> {
    s3.ahead = day * dayMs;
    await backUp({ ...where, data, keep: 2 });
  }
  const readBackupChecks = async (): Promise<string> =>
    JSON.stringify((await diagnose({ data, url: server.url })).filter(({ check }) => check === "backup"));

  await backUpOn(0);
  await server.ask("POST", `/v1/objects/${erased.id}/erase`, { body: { order: "1", purpose: "sealed" } });
  const requestsForErased: string[] = [];
  s3.intercept = ({ method, key }) => void (key.includes(erased.id) && requestsForErased.push(method));
  for (const day of [20, 40, 60]) await backUpOn(day);
  s3.intercept = ({ method, query }) =>
    method === "PUT" && query.has("retention") ? refuse(403, "AccessDenied") : undefined;
  await backUpOn(61);
  const checksWhileRefused = await readBackupChecks();
  s3.intercept = undefined;
  await server.store(randomContent(100));
  await backUpOn(85);

  s3.ahead = 100 * dayMs;
  assert.ok(s3.deleteUnlocked() > 0);
  const copy = join(temporaryFolder(t), "copy");
  const { problems, snapshot } = await restore({ ...where, data: copy });
  assert.deepEqual(problems, []);
  assert.equal(snapshot.records, 2);
  assert.deepEqual(await findingsOf({ data: copy }), []);

  assert.deepEqual(requestsForErased, ["DELETE"], "its lock is not extended, and it is deleted when that has ended");
  assert.match(checksWhileRefused, /"warn".*s3:PutObjectRetention/);
  assert.doesNotMatch(await readBackupChecks(), /lock/);
});
