// Followed and protected names are held in memory. Each notary must still see every change, and no edited row may hide one.
import assert from "node:assert/strict";
import crypto, { randomUUID } from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import { test } from "node:test";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { postgresForTests } from "../../../platform/test-kit/postgres/server.ts";
import { folderWithKeysOf } from "../../../server/test-kit/notary.contract.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { clerk, openCounter, type TestCounter } from "../../test-kit/open-counter.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";

const postgres = postgresForTests();

async function record({ counter }: TestCounter, name: string, isProtected = false): Promise<string> {
  const { scan } = await counter.uploadScan(clerk, testPdf(randomUUID()));
  const lines = [{ role: "grantor", name, isProtected }];
  return (await counter.recordInstrument(clerk, { scan, values: { kind: "deed" }, lines })).number;
}

async function follow({ registers, letters }: TestCounter, name: string): Promise<void> {
  const request = { address: `${randomUUID()}@example.org`, language: "en", name } as const;
  await registers.mailAlerts.request(clerk.register, request, anonymousViewer);
  const letter = JSON.stringify(letters.findLast(({ to }) => to === request.address));
  await registers.mailAlerts.confirm(/#confirm=([\w:-]+)/.exec(letter)?.[1] ?? "");
}

test("two notaries with one index of names", { skip: postgres.skip ?? false }, async (t) => {
  const databaseServer = await postgres.server();
  const database = await databaseServer.createDatabase();
  const data = temporaryFolder(t);
  const first = await openCounter(t, { data, database });
  await record(first, "WREN, OTTO");
  const second = await openCounter(t, { data: folderWithKeysOf(t, data), database });
  await record(second, "LARK, IDA");
  const sql = (text: string) => databaseServer.sql(database, text);
  const awaitAlert = (number: string) =>
    eventually(
      () => JSON.stringify([first.letters, second.letters]),
      (text) => text.includes(number),
      60_000,
    );

  // These spellings share no pair of words, so only the names in memory can match them.
  await t.test("one alerts for a name that was followed at the other", async () => {
    await follow(first, "Jane Alexandra Doe");
    await awaitAlert(await record(second, "DOE, J A"));
  });

  await t.test("a subscription that was hidden while a notary read the names counts once it is back", async () => {
    await follow(first, "Peter Quentin Marsh");
    await sql(`UPDATE attestry.register_followed SET register = 'hidden'`);
    await record(second, "FINCH, AL");
    await sql(`UPDATE attestry.register_followed SET register = '${clerk.register}'`);
    await awaitAlert(await record(second, "MARSH, P Q"));
  });

  await t.test("one warns of a name that was protected at the other, also after its record is edited", async () => {
    const number = await record(first, "DOBBS, ZED", true);
    const warning = { data: { fault: "protected_name", names: ["Z. Dobbs"], numbers: [number] } };
    await assert.rejects(record(second, "Z. Dobbs"), warning);
    await sql(`DELETE FROM attestry.register_record WHERE record = '${number}'`);
    await assert.rejects(record(second, "Z. Dobbs"), warning);
  });
});

test("after a start, the followed names are read before anything is recorded", async (t) => {
  const data = temporaryFolder(t);
  await t.test("somebody follows a name", async (t) => follow(await openCounter(t, { data }), "Jane Alexandra Doe"));
  const decryptions = t.mock.method(crypto, "hkdfSync");
  syncBuiltinESMExports();
  t.after(() => {
    decryptions.mock.restore();
    syncBuiltinESMExports();
  });
  await openCounter(t, { data });
  const hasOpenedMailbox = () => decryptions.mock.calls.some((call) => call.arguments[3] === "attestry mailbox");
  await eventually(hasOpenedMailbox, Boolean, 20_000);
  assert.ok(hasOpenedMailbox());
});
