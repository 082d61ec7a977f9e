// What the product finds out by itself after a restore, and what a successor in the same folder must keep working.
import assert from "node:assert/strict";
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { parseTrustFile } from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import { createRestoreClient } from "@attestry/core/internal/restore-client";
import type { Ledger } from "@attestry/ledger";
import type { LedgerConfig } from "../../../../notary/src/notary/anchoring/ledger-config.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { findingsOf } from "../../../test-kit/backup.ts";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { pairOffices, startOffice } from "../../../test-kit/pairing.ts";
import { checkPaper, handOutPaper, loseOffice, startOnFolder, startRestored } from "../../../test-kit/reopening.ts";
import { edit } from "../../../test-kit/tampering.ts";
import { backUp } from "./backup.ts";
import { restore } from "./restore.ts";

const statusOf = ({ url }: { readonly url: string }) => createNotaryClient({ url }).status();

function createLedger(name: string, readNewest: () => Promise<unknown>): LedgerConfig {
  const refuse = (): Promise<never> => Promise.reject(new Error("this ledger only answers questions"));
  const ledger = { name, readNewest, prepare: refuse, send: refuse } as unknown as Ledger;
  return { everyMs: 3_600_000, everyEntries: 1000, name, kind: "ledger", open: async () => ({ ledger, about: {} }) };
}

test("a backup of a stopped notary is not known to be whole, since that notary may have started again", async (t) => {
  const location = temporaryFolder(t);
  const first = await startTestServer(t, { registers: [] });
  await handOutPaper(first);
  await first.close();
  await backUp({ data: first.data, location, isFollowed: true });
  const copy = await startRestored(t, location, { registers: [] });
  assert.equal((await copy.client.review()).decision?.finding, "unknown");
  assert.notEqual(await copy.client.decide(), first.notary.origin);
});

test("a ledger that agrees, or gives no answer, proves nothing; successors follow each other in one backup", async (t) => {
  const { first, location, kept, lost } = await loseOffice(t);
  const anchoring = [
    createLedger("empty", async () => undefined),
    createLedger("down", () => Promise.reject(new Error("no answer"))),
  ];
  const copy = await startRestored(t, location, { anchoring });
  const { finding, sightings } = (await copy.client.review()).decision ?? assert.fail();
  assert.equal(finding, "unknown");
  assert.deepEqual(sightings, [
    { kind: "ledger", name: "empty", treeSize: 0 },
    { kind: "ledger", name: "down" },
  ]);
  const second = await copy.client.decide();
  await copy.client.confirm("all");
  const middle = await handOutPaper(copy);
  await backUp({ data: copy.data, location });
  await copy.close();

  const again = await startRestored(t, location);
  const third = await again.client.decide();
  await again.client.confirm("all");
  const trust = parseTrustFile(await (await again.fetch("/trust.json")).text());
  assert.deepEqual(new Set(trust.logs.map(({ origin }) => origin)), new Set([first.notary.origin, second, third]));
  for (const paper of [kept, middle])
    assert.partialDeepStrictEqual(await checkPaper(again, paper, trust), { outcome: "verified", contact: "reached" });
  assert.equal((await checkPaper(again, lost[0], trust)).warnings[0]?.kind, "entry_lost");
  await backUp({ data: again.data, location });
  await again.close();
  assert.deepEqual(await findingsOf({ data: again.data }), []);

  const data = join(temporaryFolder(t), "oldest");
  await restore({ location, data, snapshot: 1 });
  const sibling = await startOnFolder(t, { data });
  assert.ok(![second, third].includes(await sibling.client.decide()));
  await sibling.client.confirm("all"); // a closed copy writes to no backup of the office
  await backUp({ data, location });
});

test("a partner shows the loss unasked, and follows the successor only once its administrator has seen the count", async (t) => {
  const [location, data] = [temporaryFolder(t), temporaryFolder(t)];
  const archive = await startOffice(t, "State Archives", { witnessWait: 1 });
  let county = await startOffice(t, "Alder County", { witnessWait: 1 });
  await pairOffices(archive, county);
  await backUp({ data: county.data, location });
  for (const _ of [1, 2, 3]) await handOutPaper(county);
  const { size } = county.notary.status.head;
  await waitUntil(() => county.notary.status.witnesses[0]?.lastSize === size);
  county = await county.restart({ data }, () => restore({ location, data }));
  const client = createRestoreClient({ url: county.url, token: county.token });

  assert.partialDeepStrictEqual(await client.review(), {
    decision: { finding: "missing", missingEntries: 3, sightings: [{ name: "State Archives", treeSize: size }] },
    partners: ["State Archives"],
  });
  await assert.rejects(client.confirm("all"), { code: "UNAVAILABLE_LOG" });
  assert.ok((await archive.findings()).includes("partner-shorter"));
  assert.equal((await archive.newest()).missingEntries, 3);
  await client.decide();
  await client.confirm("all");
  assert.equal((await county.newest()).condition, "outdated", "it has new keys as a witness");
  assert.ok((await archive.findings()).includes("partner-successor"));
  assert.equal((await archive.newest()).missingEntries, 3);

  await county.client.end((await county.newest()).id); // that must be no way around the count
  await waitUntil(async () => (await archive.newest()).state === "ended");
  await archive.client.invite(false);
  await county.client.accept((await archive.newest()).invitation ?? "", true);
  const { id, code = "", missingEntries } = await archive.newest();
  assert.equal(missingEntries, 3);
  for (const count of [undefined, 0])
    await assert.rejects(archive.client.confirm(id, code, count), { code: "VERIFY_INCLUSION" });
  await archive.client.confirm(id, code, 3);
  await county.client.confirm(id, code);
  await waitUntil(async () => (await county.newest()).state === "active");
});

test("a copy that never knew that it was old still closes, and is reviewed after its successor has begun", async (t) => {
  const oldCopy = temporaryFolder(t);
  const stopped = await startTestServer(t, { registers: [] });
  await handOutPaper(stopped);
  await stopped.close();
  cpSync(stopped.data, oldCopy, { recursive: true });
  const lost = await handOutPaper(await startTestServer(t, { data: stopped.data, registers: [] }));

  const serving = await startOnFolder(t, { data: oldCopy, registers: [], serveOnly: true });
  await assert.rejects(serving.client.decide(), { code: "CONFLICT_LOCKED" });
  await serving.close();
  const copy = await startOnFolder(t, { data: oldCopy, registers: [] });
  await checkPaper(copy, lost);
  assert.equal((await statusOf(copy)).closed, "behind");
  await copy.client.decide();
  assert.equal((await statusOf(copy)).closed, "restored");
  const token = readFileSync(join(oldCopy, "admin.token"), "utf8").trim();
  const review = await createRestoreClient({ url: copy.url, token }).confirm("access");
  assert.equal(review.closed, undefined, "an office without registers opens at once");
  assert.equal(review.gap?.isRepeated, false, "but nobody has said that the lost acts were repeated");
});

test("a log that cannot be renamed stays as it was, and the notary says why", async (t) => {
  const { first, location } = await loseOffice(t);
  const data = join(temporaryFolder(t), "new");
  await restore({ location, data });
  edit(join(data, "log.db"), "UPDATE head SET note_signature = zeroblob(64) WHERE size = 1");
  const copy = await startOnFolder(t, { data });
  await assert.rejects(copy.client.decide(), /No successor log could be begun. The head is not signed/);
  assert.partialDeepStrictEqual(await statusOf(copy), { origin: first.notary.origin, closed: "restored" });
});

const postgres = postgresForTests();
test("a shared database becomes a successor where it is, once its notary runs alone", {
  skip: postgres.skip ?? false,
}, async (t) => {
  const database = await (await postgres.server()).createDatabase();
  const { first, location, kept, lost } = await loseOffice(t);
  const copy = await startRestored(t, location, { database });
  const otherData = temporaryFolder(t);
  cpSync(join(copy.data, "keys"), join(otherData, "keys"), { recursive: true });
  const other = await startTestServer(t, { data: otherData, database });
  await waitUntil(async () => (await statusOf(copy)).notaries === 2);
  await assert.rejects(copy.client.decide(), /Stop the other notaries/);
  await other.close();
  await waitUntil(async () => (await statusOf(copy)).notaries === 1);

  await checkPaper(copy, lost[0]);
  assert.notEqual(await copy.client.decide(), first.notary.origin);
  assert.partialDeepStrictEqual(await copy.client.confirm("all"), { gap: { missingEntries: 1, isRepeated: true } });
  await handOutPaper(copy);
  assert.equal((await checkPaper(copy, kept)).outcome, "verified");
  await backUp({ data: copy.data, database, location });
  await copy.close();
  assert.deepEqual(await findingsOf({ data: copy.data, database }), []);
});
