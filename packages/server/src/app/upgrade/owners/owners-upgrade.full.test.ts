// The archive is a data folder that version 0.5.0 wrote, with the papers of `storeOwnedPapers` in a class that is kept
// forever. It also has an erased deed, one approved for disposal, and September's photos joined to December's videos.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { type CheckItem, createVaultClient } from "@attestry/core/client";
import { localPrincipal } from "../../../../../notary/src/access/roles.ts";
import { startMailServer } from "../../../../../notary/test-kit/mail.ts";
import { ownedPapersRegisters, type PaperState } from "../../../../../vault/test-kit/owned-papers.ts";
import { eventually, openBareFeatures } from "../../../../test-kit/bare-features.ts";
import { clockFrom } from "../../../../test-kit/clock.ts";
import { startVaultServer } from "../../../../test-kit/http/vault.ts";
import { temporaryFolder } from "../../../../test-kit/notary.ts";
import { auditData } from "../../audit/audit-data.ts";
import type { AuditReport } from "../../audit/audit-report.ts";
import { redactReport } from "../../audit/redact-items.ts";

type FileName =
  | PaperState
  | "lost"
  | "approved"
  | "subtitles"
  | `${"filed" | "loose" | "erased"}Photo`
  | `${"first" | "second"}Video`;

function unpack(t: TestContext) {
  const folder = temporaryFolder(t);
  execFileSync("tar", ["xzf", join(import.meta.dirname, "files-of-0.5.0.tar.gz"), "-C", folder]);
  const ids: Record<FileName, string> = JSON.parse(readFileSync(join(folder, "ids.json"), "utf8"));
  // Both approved disposals are due on that day.
  const clock = clockFrom("2027-01-10T12:00:00Z");
  return { ids, options: { data: join(folder, "notary"), registers: ownedPapersRegisters, clock } };
}

test("the files of version 0.5.0 get their owners at the first start", async (t) => {
  const { ids, options } = unpack(t);
  const mail = await startMailServer(t);
  mail.configure(options.data);
  const server = await startVaultServer(t, options);
  const vault = createVaultClient({ url: server.url, token: server.token });
  await eventually("the upgrade and the expungement have finished", async () => {
    const checks: CheckItem[] = (await (await server.ask("GET", "/v1/checks")).json()).items;
    return !checks.some(({ check }) => check === "file-owners" || check === "expungements");
  });
  await server.ask("POST", "/v1/vault/sweep");

  await t.test("papers obey their records, and an expungement that a class had stopped is finished", async () => {
    const reader = createVaultClient({ url: server.url, token: await server.tokenFor("Reader", "reader") });
    const papers = (await reader.find({})).objects.filter(({ paper }) => paper !== undefined);
    assert.deepEqual(
      papers.map(({ id }) => id),
      [ids.open, ids.approved, ids.lost],
    );
    const sealed = await vault.object(ids.sealed);
    assert.deepEqual(sealed.paper, { records: [{ register: "court-orders", number: "PO-2" }] });
    assert.equal(sealed.retainUntil, undefined);
    await assert.rejects(vault.label(ids.adopted), { code: "NOT_FOUND" });
    assert.equal((await vault.object(ids.expunged)).state, "erased");
  });

  await t.test("a deed's approved disposal is canceled, with a notice", async () => {
    assert.partialDeepStrictEqual((await vault.custody(ids.approved)).events.at(-1), { action: "released" });
    await eventually("the notice is sent", () => mail.received.some(({ body }) => body.includes(ids.approved)));
  });

  await t.test("a joined photo is an exhibit of its own, and no file loses a hold or a case", async () => {
    for (const id of [ids.filedPhoto, ids.firstVideo, ids.subtitles]) {
      const { holds, cases, partOf } = await vault.object(id);
      assert.deepEqual(holds, ["suit 7"]);
      assert.deepEqual(
        cases?.map(({ number }) => number),
        ["A", "B"],
      );
      assert.equal(partOf, undefined); // the subtitles are random bytes, so they are separated too
    }
    // That office lengthened the class after it had stored the video.
    await assert.rejects(vault.erase(ids.secondVideo, "order 3", "ordered"), /keeps this forever/);
    await vault.setRecordClass({ name: "general", retention: 0 });
    await vault.erase(ids.secondVideo, "order 3", "ordered");
    const { state, disposalAt } = await vault.object(ids.loosePhoto);
    assert.deepEqual({ state, disposalAt }, { state: "whole", disposalAt: undefined });
  });

  await t.test("the audit passes, and lists the joined photos and the deed whose image is gone", async () => {
    const audit = await auditData({ data: options.data }).next();
    assert.ok(audit.done, JSON.stringify(audit.value));
    const listed = audit.value.notChecked.filter(({ code }) => /photo|paper/.test(code));
    assert.deepEqual(
      Object.fromEntries(listed.map(({ code, params }) => [String(params["name"]).slice(0, 26), code])),
      {
        [ids.filedPhoto]: "joined-photo",
        [ids.loosePhoto]: "joined-photo",
        [ids.erasedPhoto]: "joined-photo-erased",
        [ids.lost]: "lost-paper",
        [ids.unrecorded]: "ownerless-paper",
      },
    );
    const report: Partial<AuditReport> = { named: [], limits: audit.value.limits, notChecked: audit.value.notChecked };
    const show = (isVisible: boolean): string => JSON.stringify(redactReport(report as AuditReport, () => isVisible));
    assert.match(show(true), /record 2027-000001/);
    assert.doesNotMatch(show(false), /2027-000001/);
  });
});

test("until the upgrade has reached a file it is kept and closed, and a deleted row does not end the upgrade", async (t) => {
  const { ids, options } = unpack(t);
  const { vault = assert.fail(), upgrade, ownersUpgrade } = await openBareFeatures(t, options);
  const actor = { who: "Custodian", purpose: "ordered" };
  await vault.setRecordClass("general", 0);
  assert.equal(await vault.disposeApproved(), 0);
  await assert.rejects(vault.erase(ids.secondVideo, "order 3", actor), {
    code: "POLICY_RETAINED",
    message: /file-owners/,
  });
  await assert.rejects(vault.authorize(localPrincipal, "object:read", ids.adopted), { code: "NOT_FOUND" });
  using db = new DatabaseSync(join(options.data, "vault.db"));
  db.prepare("DELETE FROM vault_object WHERE id = ?").run(ids.loosePhoto);
  await upgrade?.();
  assert.equal(await ownersUpgrade?.isFinished(), false);
  assert.equal((await vault.readExhibit(ids.filedPhoto)).object.id, ids.filedPhoto);
});
