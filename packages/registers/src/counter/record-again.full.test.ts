// A deed that a restore has lost is recorded again from its stamped copy.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { openSealedPdf, parseTrustFile, sha256 } from "@attestry/core";
import type { NewInstrument } from "@attestry/core/client";
import { judgeContent, reachNotary } from "@attestry/core/client/judge";
import { contentOf } from "@attestry/core/internal/judge";
import { describeResult } from "@attestry/core/internal/report";
import { backUp } from "../../../server/src/app/backup/backup.ts";
import { startTestServer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { noPdfText, officeAt, paper, startInstruments, textOf } from "../../test-kit/counter.ts";
import { recordDeed, restoreOffice } from "../../test-kit/restored-office.ts";

const lineOf = (name: string) => [{ role: "grantor", name }];

test("a successor records lost deeds again from their stamped copies", { skip: noPdfText }, async (t) => {
  const location = join(temporaryFolder(t), "backup");
  const first = await startTestServer(t);
  const token = await startInstruments(first);
  const old = officeAt(first.url, token);
  const keptCopy = await old.clerk.paper(await recordDeed(old, "KEPT"), "stamped-copy");
  await old.record(await paper("judge"), "deed", "OAK, ANN", "X", {
    lines: [{ role: "grantee", name: "JUDGE, JO", isProtected: true }],
  });
  await backUp({ data: first.data, location });
  const number = await recordDeed(old, "LOST");
  const stamped = await old.clerk.paper(number, "stamped-copy");
  const certified = await old.clerk.paper(number, "certified-copy");
  const fieldsOf = async ({ anybody }: typeof old, record: string) =>
    Object.fromEntries((await anybody.record("instruments", record)).fields.map(({ name, value }) => [name, value]));
  const { recorded } = await fieldsOf(old, number);
  const discharge = (await old.record(await paper("discharge"), "military-discharge", "ARMY", "VET, VIC")).number;
  const dischargeCopy = await old.clerk.paper(discharge, "stamped-copy");
  const beyondCopy = await old.clerk.paper(await recordDeed(old, "BEYOND"), "stamped-copy");
  await first.close();

  const other = await startTestServer(t);
  const county = officeAt(other.url, await startInstruments(other));
  for (const name of ["A", "B"]) await recordDeed(county, name);
  const foreign = await county.clerk.paper(await recordDeed(county, "C"), "stamped-copy");

  const copy = await restoreOffice(t, token, { location, successor: "example.gov/b" });
  await copy.admin.giveLastNumber({ register: "instruments", lastNumber: discharge });
  await copy.admin.confirm("all");
  const drop = (file: Uint8Array) => copy.clerk.storeScan(file, { isLost: true });

  await t.test("anything but this office's stamped copy of a lost number is refused", async () => {
    const { original = new Uint8Array() } = openSealedPdf(stamped) ?? {};
    const edited = Buffer.from(stamped);
    edited.write("7", edited.lastIndexOf("/AttestryRecording") + 30, "latin1");
    edited.write("%", 10, "latin1");
    const refusals: [string, Uint8Array][] = [
      ["copy_unsealed", original],
      ["copy_changed", edited],
      ["copy_changed", Buffer.concat([stamped, Buffer.from("\n% more\n")])],
      ["copy_foreign", foreign],
      ["copy_undated", certified],
      ["not_lost", beyondCopy],
    ];
    for (const [fault, file] of refusals) await assert.rejects(drop(file), { data: { fault, status: 400 } });
    assert.equal((await copy.clerk.storeScan(foreign)).lost, undefined);
    assert.match((await drop(keptCopy)).number ?? "", /000001$/);
  });

  await t.test("the deed gets its old number and time, once, and costs nothing", async () => {
    const { scan, lost } = await copy.clerk.storeScan(stamped);
    const lostTicket = lost?.ticket ?? "";
    const deed: NewInstrument = { scan, lostTicket, values: { kind: "deed" }, lines: lineOf("LOST") };
    const refuses = (change: Partial<NewInstrument>, fault: string) =>
      assert.rejects(copy.clerk.record({ ...deed, ...change }), (error: { data: { fault: string } }) => {
        assert.equal(error.data.fault, fault);
        return true;
      });
    await refuses({ lostTicket: lostTicket.replace(number, discharge) }, "ticket");
    await refuses({ scan: (await copy.clerk.storeScan(await paper("OTHER"))).scan }, "ticket");
    await refuses({ lines: lineOf("JUDGE, JO") }, "protected_name");
    assert.deepEqual(await copy.clerk.record(deed), { number, isRepeated: false });
    assert.deepEqual(await copy.clerk.record(deed), { number, isRepeated: true });
    await refuses({ lines: lineOf("THIEF") }, "other_details");
    assert.partialDeepStrictEqual(await fieldsOf(copy, number), { recorded, fee: "0.00 USD", copy: "whole" });
    await assert.rejects(copy.clerk.correctFee(number, { version: 1, note: "price", price: 100 }), {
      message: /no bill/,
    });
    assert.equal((await copy.clerk.storeScan(await paper("LOST"))).number, number);
    const belowAgency = (pdf: Uint8Array) => textOf(pdf).split("\n").slice(1);
    assert.deepEqual(belowAgency(await copy.clerk.paper(number, "stamped-copy")), belowAgency(stamped));
  });

  await t.test("the owner's copy verifies as that instrument", async () => {
    const trust = parseTrustFile(await (await copy.server.fetch("/trust.json")).text());
    const connection = await reachNotary({ url: copy.server.url });
    const judge = async () => {
      const context = { trust, pins: { list: () => [], add() {} }, reach: async () => connection };
      const result = await judgeContent({ digest: sha256(stamped), content: contentOf(stamped) }, context);
      return describeResult(result, { connection });
    };
    assert.partialDeepStrictEqual(await judge(), { verdict: "verified", issuedBy: { instrument: number } });
  });

  await t.test("an image that was withheld stays so, whatever kind is typed", async () => {
    const { scan, lost } = await drop(dischargeCopy);
    await copy.clerk.record({ scan, lostTicket: lost?.ticket ?? "", values: { kind: "deed" }, lines: lineOf("ARMY") });
    await assert.rejects(copy.stranger.paper(discharge, "certified-copy"), { code: "POLICY_FORBIDDEN" });
  });
});
