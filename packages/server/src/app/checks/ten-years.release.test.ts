// An office lives ten years on a controlled clock. Each failure is told before it harms or within an hour, nothing is
// told that is not so, and the first day's proof verifies on the last.
// Scheduled backups and audits run in other processes, on the real clock. So the test writes their notes as they would,
// and makes a real backup, restore and audit at the end.
// Needs a process of its own: it replaces the clock.
import assert from "node:assert/strict";
import { KeyObject } from "node:crypto";
import { once } from "node:events";
import fs from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { encodeHex, encodeUtf8, sha256, verify } from "@attestry/core";
import { createAccessClient } from "@attestry/core/client";
import { poll } from "@attestry/core/internal/every";
import { secondsPerDay } from "@attestry/core/internal/units";
import { issue, pem } from "../../../../core/test-kit/certificates.ts";
import { readOutbox } from "../../../../notary/src/access/notices/notice-outbox.ts";
import { localPrincipal } from "../../../../notary/src/access/roles.ts";
import { startMailServer } from "../../../../notary/test-kit/mail.ts";
import { saveBackupFailure, saveRestoreTrialResult } from "../../../../platform/src/folder/backup-state.ts";
import { saveBackupTime } from "../../../../platform/src/folder/last-backup.ts";
import { toIsoTime } from "../../../../platform/src/system/iso-time.ts";
import { countyAt } from "../../../../registers/test-kit/county.ts";
import { createPerson } from "../../../../registers/test-kit/register.ts";
import { now, randomDigest, startTestServer, temporaryFolder, trustIn } from "../../../test-kit/notary.ts";
import { auditData } from "../audit/audit-data.ts";
import { backUp } from "../backup/backup.ts";
import { restore } from "../backup/restore.ts";
import { replaceLogKeys } from "../keys/replace-log-keys.ts";

const intervalSeconds = 300;
const over = "a warning is resolved";

async function openOffice(t: TestContext) {
  const [smtp, data, proxy] = [await startMailServer(t), temporaryFolder(t), createServer((_, answer) => answer.end())];
  smtp.configure(data);
  await once(proxy.listen(0, "localhost"), "listening");
  t.after(() => proxy.close().closeAllConnections());
  t.mock.timers.enable({ apis: ["Date"], now: Date.now() });
  const disk = { ...fs.statfsSync(data), bsize: 1e6, blocks: 10_000, bavail: 5000 };
  t.mock.method(fs, "statfsSync", () => disk);
  const options = {
    data,
    registers: ["land"],
    agency: { name: "Kent County" },
    timeZone: "America/Detroit",
    trustProxy: true,
    publicUrl: `https://localhost:${(proxy.address() as AddressInfo).port}`,
    noticeTimes: { gatherDelayMs: 1, minIntervalMs: 20, retryDelayMs: 20 },
    clock: () => Date.now(),
  };
  let readCount = 0;
  const office = {
    smtp,
    data,
    disk,
    openedAt: now(),
    certificateEnd: 0,
    isBackingUp: true,
    server: await startTestServer(t, options),
    async restart(meanwhile?: () => Promise<unknown>): Promise<void> {
      await office.server.close();
      await meanwhile?.();
      office.server = await startTestServer(t, options);
    },
    async renewCertificate(): Promise<void> {
      office.certificateEnd = now() + 398 * secondsPerDay;
      const { der, keys } = await issue({ subject: "CN=localhost", notBefore: now(), notAfter: office.certificateEnd });
      const key = KeyObject.from(keys.privateKey).export({ type: "pkcs8", format: "pem" });
      proxy.setSecureContext({ cert: pem(der), key });
    },
    /** Lets the time pass, and returns the subjects of the mails that the notary's next run brings. */
    async pass(seconds: number): Promise<string[]> {
      t.mock.timers.tick(seconds * 1000);
      const time = toIsoTime(now());
      if (office.isBackingUp) await saveBackupTime(data, time);
      const report = { startedAt: time, endedAt: time, by: "schedule", findings: 0, named: [], limits: [] };
      fs.writeFileSync(join(data, "audit.json"), JSON.stringify(report));
      await office.server.checks.run();
      await poll(
        () => readOutbox(join(data, "outbox.json")),
        (waiting) => smtp.isDown || waiting.length === 0,
        10,
      );
      const mails = smtp.received.slice(readCount);
      readCount += mails.length;
      return mails.map(
        ({ headers }) => /^Subject: .*?Attestry: (.*?)( \(|$)/m.exec(headers.join("\n"))?.[1] ?? headers.join(),
      );
    },
    /** Exactly these things are told within the next hour. */
    async expect(...subjects: string[]): Promise<void> {
      const told = [];
      for (let run = 0; run < 3600 / intervalSeconds; run++) told.push(...(await office.pass(intervalSeconds)));
      assert.deepEqual([...new Set(told)].sort(), subjects.sort(), toIsoTime(now()));
    },
    /** Lives day by day until that time, and returns what was told how many days before it. */
    async countDown(time: number): Promise<string[]> {
      const told = [];
      while (now() < time) {
        const subjects = [
          ...(await office.pass(secondsPerDay - intervalSeconds)),
          ...(await office.pass(intervalSeconds)),
        ];
        told.push(...subjects.map((subject) => `${Math.ceil((time - now()) / secondsPerDay)}: ${subject}`));
      }
      return told;
    },
    /** Lives until that time, does the chores in time, and is told nothing. */
    async liveUntil(time: number): Promise<void> {
      while (now() < time) {
        if (office.certificateEnd - now() < 70 * secondsPerDay) await office.renewCertificate();
        await saveRestoreTrialResult(data, { time: toIsoTime(now()) });
        const seconds = Math.min(30 * secondsPerDay, time - now());
        assert.deepEqual([...(await office.pass(seconds)), ...(await office.pass(0))], [], toIsoTime(now()));
        await office.server.batch([await office.server.issuer.statement()]);
      }
    },
  };
  return office;
}

test("an office lives ten years", async (t) => {
  const office = await openOffice(t);
  const { smtp, data, disk, expect, liveUntil, countDown } = office;
  const year = (count: number): number => office.openedAt + Math.round(count * 365.25) * secondsPerDay;
  const access = () => createAccessClient({ url: office.server.url, token: office.server.token });
  async function hire(name: string, role: string) {
    const [{ people }, keys] = [office.server.access, createPerson()];
    const { id } = await people.accept((await people.invite(localPrincipal, name, [role])).secret, keys.party, "");
    return { ...keys, leave: () => office.server.access.people.offboard(localPrincipal, id, async () => {}) };
  }
  const publishTrust = async () =>
    access().markTrustPublished(
      encodeHex(sha256(encodeUtf8((await access().checklist()).trustFile))),
      "https://a.example",
    );
  const countdownOf = (thing: string, ...days: number[]): string[] =>
    days.map((left) => `${left}: ${thing} expires soon`);

  await office.renewCertificate();
  const ana = await hire("Ana", "administrator");
  await hire("Ben", "administrator");
  const officer = await hire("Cal", "registrar");
  await countyAt(office.server).admin.proposeOfficials("land", {
    officer: [officer.party, createPerson().party],
    senior: [createPerson().party, createPerson().party],
  });
  await publishTrust();
  await saveRestoreTrialResult(data, { time: toIsoTime(now()) });
  const [digest, trust] = [randomDigest(), trustIn(office.server.notary)];
  await office.server.batch([await office.server.issuer.statement({ digest })]);
  const [index = -1] = (await office.server.notary.find({ digest, limit: 1 })).entries.map((entry) => entry.index);
  const proof = await office.server.notary.proofFile(index);
  await expect("something is not set up");

  await t.test("year 2: nobody renews the certificate", async () => {
    await liveUntil(year(1.2));
    await liveUntil(office.certificateEnd - 71 * secondsPerDay);
    await office.pass(39 * secondsPerDay);
    assert.deepEqual(await countDown(office.certificateEnd), countdownOf("the TLS certificate", 29, 14, 7, 3, 1));
    await expect("the TLS certificate has expired");
    await office.renewCertificate();
    await expect(over);
  });

  await t.test("year 3: an administrator leaves, and the notary restarts", async () => {
    await liveUntil(year(2.5));
    await ana.leave();
    await expect("there is only one administrator");
    await office.restart();
    await expect();
    await hire("Dee", "administrator");
    await expect(over);
  });

  await t.test("year 4: a program's token runs out", async () => {
    const end = year(3.8);
    const { id } = await access().addToken({ name: "scanner", roles: ["reader"], expiresAt: new Date(end * 1000) });
    await liveUntil(end - 16 * secondsPerDay);
    assert.deepEqual(await countDown(end), countdownOf("a token", 13, 7, 3, 1));
    await expect("a token has expired");
    await access().revokeToken(id);
    await expect();
  });

  await t.test("year 5: the log's keys are replaced", async () => {
    await liveUntil(year(4.5));
    await office.restart(() => replaceLogKeys({ data }));
    await expect("the trust file has a new fingerprint", "a replaced key is still there");
    fs.rmSync(join(data, "keys", "previous-log-es256.pem"));
    await publishTrust();
    await expect(over);
  });

  await t.test("year 6: the disk fills up, and the backups fail", async () => {
    await liveUntil(year(5.5));
    disk.bavail = 900;
    await expect("a disk is nearly full");
    [disk.bavail, office.isBackingUp] = [10, false];
    await saveBackupFailure(data, { time: toIsoTime(now()), message: "No space is left." });
    await expect("a disk is full", "the backup failed");
    assert.deepEqual((await office.pass(secondsPerDay)).sort(), ["a disk is full", "the backup failed"]);
    [disk.bavail, office.isBackingUp] = [5000, true];
    await expect(over);
  });

  await t.test("year 7: mail fails, and what happens meanwhile is told afterwards", async () => {
    await liveUntil(year(6.5));
    const isShownToStaff = async () => {
      const response = await office.server.fetch("/v1/status", {
        headers: { authorization: `Bearer ${office.server.token}` },
      });
      return (await response.json()).noticeAlarm === true;
    };
    smtp.isDown = true;
    await expect();
    assert.equal(await isShownToStaff(), true);
    disk.bavail = 900;
    await expect();
    smtp.isDown = false;
    await expect("notices cannot be delivered", "a disk is nearly full", over);
    assert.equal(await isShownToStaff(), false);
    disk.bavail = 5000;
    await expect(over);
  });

  await t.test("year 8: nobody tries a restore", async () => {
    await liveUntil(year(7));
    await office.renewCertificate();
    await saveRestoreTrialResult(data, { time: toIsoTime(now() - 10 * secondsPerDay) });
    assert.deepEqual(await office.pass(357 * secondsPerDay), []);
    await expect("a trial restore is due");
    await saveRestoreTrialResult(data, { time: toIsoTime(now()) });
    await expect(over);
  });

  await t.test("year 10: an officer leaves, whom the rules still name", async () => {
    await liveUntil(year(10));
    await officer.leave();
    await expect("a position has only one holder");
  });

  await t.test("the first day's proof verifies on the last, and so does the one from a restored backup", async () => {
    assert.equal((await verify({ proof, digest, trust })).verdict, "verified");
    const [location, copy] = [temporaryFolder(t), join(temporaryFolder(t), "copy")];
    await backUp({ data, location });
    await office.server.close();
    await restore({ location, data: copy });
    assert.deepEqual(await Array.fromAsync(auditData({ data: copy })), []);
    const { notary } = await startTestServer(t, { data: copy, serveOnly: true, clock: () => Date.now() });
    const report = await verify({ proof: await notary.proofFile(index), digest, trust: trustIn(notary) });
    assert.equal(report.verdict, "verified");
  });
});
