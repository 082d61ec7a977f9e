import assert from "node:assert/strict";
import { cpSync, existsSync, mkdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { acceptLink, newMember } from "../../../test-kit/access/staff.ts";
import { startTestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { officeAt, startInstruments } from "../../../test-kit/registers/counter.ts";
import { recordDeed } from "../../../test-kit/registers/restored-office.ts";
import { checkPaper, handOutPaper } from "../../../test-kit/reopening.ts";
import { backUp } from "./backup.ts";
import { type RestoreOptions, restore } from "./restore.ts";

async function stopAndBackUp(t: TestContext) {
  const location = join(temporaryFolder(t), "backup");
  const server = await startTestServer(t);
  const { data } = server;
  await server.batch([await server.issuer.statement()]);
  await backUp({ data, location, provesStop: true });
  const isProved = async (options: Partial<RestoreOptions> = {}): Promise<boolean> =>
    (await restore({ location, data: temporaryFolder(t), ...options })).stoppedAt !== undefined;
  assert.equal(await isProved(), false, "the notary was running");
  await server.close();
  await backUp({ data, location, provesStop: true });
  return { data, location, isProved };
}

test("a clean stop is proved once, for the newest state, in the location that it was written to", async (t) => {
  const { location, isProved } = await stopAndBackUp(t);
  const copy = temporaryFolder(t);
  cpSync(location, copy, { recursive: true });
  assert.equal(await isProved({ location: copy }), false);
  assert.equal(await isProved({ snapshot: 1 }), false);
  assert.equal(await isProved({ prepare: true }), false);
  assert.equal(await isProved(), true);
  assert.equal(await isProved(), false, "the first copy may have gone on");
});

/** An office with a register stops cleanly. Then its backup's share is not mounted. */
async function stopAndUnmount(t: TestContext) {
  const location = join(temporaryFolder(t), "backup");
  const first = await startTestServer(t);
  const clerkToken = await startInstruments(first);
  await recordDeed(officeAt(first.url, clerkToken), "KEPT, KIM");
  const paper = await handOutPaper(first);
  const { link } = await createStaffClient({ url: first.url, token: first.token }).invite("Ada Admin", [
    "administrator",
  ]);
  const member = await acceptLink(first.url, link);
  await first.close();
  const { data } = first;
  await backUp({ data, location, provesStop: true });
  renameSync(location, `${location}.away`);
  mkdirSync(location);
  return {
    data,
    paper,
    member,
    async start() {
      const server = await startTestServer(t, { data, port: Number(new URL(first.url).port) });
      const findCodes = async (): Promise<string[]> =>
        (await server.checks.list()).map(({ code }) => code).filter((code) => /^backup-(awaited|waived)$/.test(code));
      return { server, office: officeAt(server.url, clerkToken), findCodes };
    },
    clerkToken,
    mount(): void {
      rmSync(location, { recursive: true });
      renameSync(`${location}.away`, location);
    },
    isProved: async () => (await restore({ location, data: temporaryFolder(t) })).stoppedAt !== undefined,
  };
}

test("without its backup's location a notary serves, and takes entries once it has withdrawn the proof", async (t) => {
  const { paper, member, start, mount, isProved } = await stopAndUnmount(t);
  const { server, office, findCodes } = await start();
  const { size } = server.notary.status.head;
  assert.equal((await server.fetch("/readyz")).status, 200);
  assert.match(JSON.stringify(await office.anybody.search("instruments", "KEPT")), /KEPT, KIM/);
  const newBrowser = newMember(server.url);
  await newBrowser.staff.signIn(member.sign);
  assert.equal((await newBrowser.session()).name, "Ada Admin");
  assert.partialDeepStrictEqual(await checkPaper(server, paper), { outcome: "verified", contact: "reached" });
  await assert.rejects(handOutPaper(server), /paused until this notary reaches its backup/);
  await assert.rejects(recordDeed(office, "EARLY, EVE"), { code: "UNAVAILABLE_LOG" });
  assert.deepEqual(await findCodes(), ["backup-awaited"]);
  assert.equal(server.notary.status.head.size, size);

  mount();
  assert.ok(await waitFor(async () => !server.notary.pause.isWaiting(), 60_000));
  assert.match(await recordDeed(office, "EARLY, EVE"), /-000002$/);
  assert.deepEqual(await findCodes(), []);
  assert.equal(await isProved(), false);
});

test("an administrator goes on without the backup: that is logged, lasts, and warns until the proof is gone", async (t) => {
  const { data, clerkToken, start, mount, isProved } = await stopAndUnmount(t);
  const { server, office } = await start();
  const asClerk = createAccessClient({ url: server.url, token: clerkToken });
  await assert.rejects(asClerk.goOnWithoutBackup(), { code: "POLICY_FORBIDDEN" });
  const admin = createAccessClient({ url: server.url, token: server.token });
  await admin.goOnWithoutBackup();
  await admin.goOnWithoutBackup();
  const actions = await (
    await server.fetch("/v1/actions", { headers: { authorization: `Bearer ${server.token}` } })
  ).text();
  assert.equal(actions.match(/"action":"backup-waived"/g)?.length, 1);
  await recordDeed(office, "NEXT, NED");
  await server.close();

  const again = await start();
  await recordDeed(again.office, "LATER, LOU");
  assert.deepEqual(await again.findCodes(), ["backup-waived"]);
  mount();
  assert.ok(await waitFor(async () => !existsSync(join(data, "backup.stopped")), 60_000));
  assert.deepEqual(await again.findCodes(), []);
  assert.equal(await isProved(), false);
});
