// An office goes on comparing a former partner's log with the last checkpoint that it cosigned.

import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createRestoreClient } from "@attestry/core/internal/restore-client";
import { skipUnlessRelease } from "../../../../core/test-kit/runs.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { restoreOffice } from "../../../test-kit/confirmed-offices.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";
import { type Office, pairOffices, startOffice } from "../../../test-kit/pairing.ts";
import { edit } from "../../../test-kit/tampering.ts";
import { backUp } from "../../app/backup/backup.ts";
import { restore } from "../../app/backup/restore.ts";
import { replaceLogKeys } from "../../app/keys/replace-log-keys.ts";
import { retireCustodyKey } from "../../app/keys/retire-keys.ts";

const register = async (office: Office, length: number): Promise<unknown> =>
  office.batch(await Array.fromAsync({ length }, () => office.issuer.statement()));

const alarmsOf = async (office: Office): Promise<string[]> =>
  (await office.findings()).filter((code) => code !== "witness-missing" && code !== "partner-ended");

/** `earlyCopy` is from before the pairing. The backup lacks the last three cosigned entries. */
async function pair(t: TestContext) {
  const [earlyCopy, location] = [temporaryFolder(t), temporaryFolder(t)];
  const archive = await startOffice(t, "State Archives");
  const first = await startOffice(t, "Alder County", { witnessWait: 1 });
  const county = await first.restart({}, () => cpSync(first.data, earlyCopy, { recursive: true }));
  const id = await pairOffices(archive, county, false);
  await backUp({ data: county.data, location });
  await register(county, 3);
  await waitUntil(() => county.notary.status.witnesses[0]?.lastSize === county.notary.status.head.size);
  return { archive, county, id, earlyCopy, location };
}

async function pairAndEnd(t: TestContext, ender: "archive" | "county") {
  const paired = await pair(t);
  await paired[ender].client.end(paired.id);
  for (const office of [paired.archive, paired.county])
    await waitUntil(async () => (await office.newest()).state === "ended");
  return paired;
}

async function restoreAsSuccessor(t: TestContext, office: Office, location: string): Promise<Office> {
  const data = temporaryFolder(t);
  const restored = await office.restart({ data }, () => restore({ location, data }));
  const client = createRestoreClient({ url: restored.url, token: restored.token });
  await client.decide();
  await client.confirm("all");
  return restored;
}

for (const ender of ["archive", "county"] as const)
  test(`after the ${ender} has ended the pairing, a rewrite under new keys raises a lasting alarm`, {
    skip: ender === "county" && skipUnlessRelease(),
  }, async (t) => {
    let { archive, county, id, earlyCopy } = await pairAndEnd(t, ender);
    archive = await archive.restart({}, () => edit(join(archive.data, "access.db"), "DELETE FROM witnessed_logs"));
    county = await county.restart({ data: earlyCopy }, () => replaceLogKeys({ data: earlyCopy }));
    assert.deepEqual(await alarmsOf(archive), ["partner-shorter"]);
    await archive.client.end(id);
    assert.deepEqual(await alarmsOf(archive), []);

    await register(county, 20);
    assert.deepEqual(await alarmsOf(archive), ["partner-rewritten"]);
    county = await county.restart({}, async () => {
      archive = await archive.restart();
      assert.deepEqual(await alarmsOf(archive), ["partner-rewritten"]);
    });
    await archive.client.end(id);
    await register(county, 1);
    assert.deepEqual(await alarmsOf(archive), []);
    const actions = await archive.access.actions.list(undefined, 50);
    assert.equal(actions.filter(({ action }) => action === "partner-log-rewritten").length, 1);
  });

test("new keys, a restore that keeps the cosigned entries, and an office that is gone raise no alarm", async (t) => {
  let { archive, county, location } = await pairAndEnd(t, "county");
  county = await county.restart({}, () => replaceLogKeys({ data: county.data }));
  await register(county, 2);
  assert.deepEqual(await alarmsOf(archive), []);
  assert.equal((await archive.newest()).comparison, "agrees");
  await backUp({ data: county.data, location });
  county = await restoreAsSuccessor(t, county, location);
  assert.deepEqual(await alarmsOf(archive), []);
  assert.equal((await archive.newest()).comparison, "agrees");
  await county.close();
  assert.deepEqual(await alarmsOf(archive), []);
  assert.equal((await archive.newest()).comparison, "unknown");
});

test("a successor or a new log hides no missing entries, and taking note of one hides no later one", async (t) => {
  let { archive, county, id, location } = await pairAndEnd(t, "archive");
  county = await restoreAsSuccessor(t, county, location);
  await register(county, 10);
  assert.deepEqual(await alarmsOf(archive), ["partner-successor"]);
  assert.equal((await archive.newest()).missingEntries, 3);
  await archive.client.end(id);
  await archive.client.withdraw(id);
  assert.deepEqual(await alarmsOf(archive), []);

  county = await county.restart({ data: temporaryFolder(t), origin: "alder.example/new" });
  assert.deepEqual(await alarmsOf(archive), ["partner-other-log"]);
  await pairOffices(archive, county, false);
  assert.deepEqual(await alarmsOf(archive), ["partner-working"]);
});

test("a successor that claims the cosigned entries, and has others, counts as a rewrite", async (t) => {
  const { archive, county, earlyCopy } = await pairAndEnd(t, "county");
  const forger = await county.restart({ data: earlyCopy });
  await register(forger, 20);
  const location = temporaryFolder(t);
  await backUp({ data: forger.data, location });
  await restoreAsSuccessor(t, forger, location);
  assert.deepEqual(await alarmsOf(archive), ["partner-rewritten"]);
});

for (const isEnded of [false, true])
  test(`a successor's name hides no rewrite from a ${isEnded ? "former" : "present"} partner`, async (t) => {
    const earlyCopy = temporaryFolder(t);
    const archive = await startOffice(t, "State Archives");
    const first = await startOffice(t, "Alder County", { witnessWait: 1 });
    let county = await first.restart({}, () => cpSync(first.data, earlyCopy, { recursive: true }));
    const id = await pairOffices(archive, county, false);
    if (isEnded) await archive.client.end(id);
    county = await county.restart({ data: earlyCopy });
    if (isEnded) {
      assert.deepEqual(await alarmsOf(archive), ["partner-shorter"]);
      await archive.client.end(id);
    }
    await register(county, 20);
    county = await restoreOffice(t, county);
    await assert.rejects(pairOffices(archive, county, false), { code: "VERIFY_CONSISTENCY" });
    assert.deepEqual(await alarmsOf(archive), ["partner-rewritten"]);
    await archive.client.end(id);
    await pairOffices(archive, county, false);
  });

const replaceOwnKey = (office: Office): Promise<Office> => office.restart({}, () => retireCustodyKey(office.data));

for (const end of ["never", "before", "afterwards"] as const)
  test(`a new key of the notary hides no rewrite, if the pairing ends ${end}`, {
    skip: end !== "never" && skipUnlessRelease(),
  }, async (t) => {
    let { archive, county, id, earlyCopy } = await (end === "before" ? pairAndEnd(t, "county") : pair(t));
    archive = await replaceOwnKey(archive);
    if (end === "afterwards") {
      await county.client.end(id);
      await waitUntil(async () => (await archive.newest()).state === "ended");
    }
    county = await county.restart({ data: earlyCopy });
    await register(county, 20);
    if (end === "afterwards") assert.deepEqual(await alarmsOf(archive), ["partner-rewritten"]);
    await assert.rejects(pairOffices(archive, county, false), { code: "VERIFY_CONSISTENCY" });
    assert.deepEqual(await alarmsOf(archive), ["partner-rewritten"]);
  });

test("an honest partner pairs again after each change of keys", { skip: skipUnlessRelease() }, async (t) => {
  let { archive, county, location } = await pair(t);
  async function pairAgain(): Promise<void> {
    await pairOffices(archive, county, false);
    assert.deepEqual(await alarmsOf(archive), ["partner-working"]);
  }
  await archive.client.replaceWitnessKeys();
  await pairAgain();
  archive = await replaceOwnKey(archive);
  county = await county.restart({}, () => replaceLogKeys({ data: county.data }));
  assert.deepEqual(await alarmsOf(archive), ["partner-outdated"]);
  await pairAgain();
  archive = await archive.restart({}, () => replaceLogKeys({ data: archive.data }));
  county = await replaceOwnKey(county);
  await pairAgain();

  county = await county.restart({}, () => replaceLogKeys({ data: county.data }));
  await backUp({ data: county.data, location });
  await register(county, 3);
  await waitUntil(() => county.notary.status.witnesses[0]?.lastSize === county.notary.status.head.size);
  archive = await replaceOwnKey(archive);
  county = await restoreAsSuccessor(t, county, location);
  county = await county.restart(); // until then, `county.notary` is the predecessor's
  await archive.client.invite(false);
  await county.client.accept((await archive.newest()).invitation ?? "", true);
  assert.equal((await archive.newest()).missingEntries, 3);
  await pairAgain();
});

test("a former partner that has its entries back pairs again once the loss is noted", {
  skip: skipUnlessRelease(),
}, async (t) => {
  let { archive, county, id, earlyCopy } = await pairAndEnd(t, "archive");
  const { data } = county;
  county = await county.restart({ data: earlyCopy });
  assert.deepEqual(await alarmsOf(archive), ["partner-shorter"]);
  county = await county.restart({ data });
  await assert.rejects(pairOffices(archive, county, false), { code: "VERIFY_CONSISTENCY", message: /take note/ });
  assert.deepEqual(await alarmsOf(archive), ["partner-shorter"]);
  await archive.client.end(id);
  await pairOffices(archive, county, false);
  assert.deepEqual(await alarmsOf(archive), ["partner-working"]);
});

test("a successor that paired by an older invitation pairs again", { skip: skipUnlessRelease() }, async (t) => {
  const archive = await startOffice(t, "State Archives");
  let county = await startOffice(t, "Alder County", { witnessWait: 1 });
  await archive.client.invite(false);
  const { id, invitation = "" } = await archive.newest();
  await pairOffices(archive, county, false);
  county = await restoreOffice(t, county);
  await county.client.accept(invitation, true);
  const { code = "" } = await county.newest();
  for (const office of [archive, county]) await office.client.confirm(id, code, 0);
  await waitUntil(async () => (await county.newest()).state === "active");
  await pairOffices(archive, county, false);
  assert.deepEqual(await alarmsOf(archive), ["partner-working"]);
});
