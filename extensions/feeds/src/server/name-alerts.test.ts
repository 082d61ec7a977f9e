import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { testPdf } from "../../../../packages/core/test-kit/pdf.ts";
import { eventually } from "../../../../packages/ledger/test-kit/chain.ts";
import { localPrincipal } from "../../../../packages/notary/src/access/roles.ts";
import { anonymousViewer } from "../../../../packages/registers/src/records/audience/viewer.ts";
import { clerk } from "../../../../packages/registers/test-kit/open-counter.ts";
import { temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { openFeedCounter } from "../../test-kit/server/feed-counter.ts";
import { writeExport } from "../../test-kit/server/feeds.ts";
import { mappingWith, usual } from "../../test-kit/server/publishing-office.ts";

const { register } = clerk;

test("an instrument that loses its restricted kind alerts those who follow its names, typed or fed", async (t) => {
  const feedsFolder = temporaryFolder(t);
  const { counter, registers, feeds, letters } = await openFeedCounter(t, { feedsFolder });
  const follower = { address: "mona@example.org", language: "en", name: "Mona Alder" } as const;
  await registers.mailAlerts.request(register, follower, anonymousViewer);
  await registers.mailAlerts.confirm(/#confirm=([\w:-]+)/.exec(JSON.stringify(letters.at(-1)))?.[1] ?? "");
  const { scan } = await counter.uploadScan(clerk, testPdf("A lien"));
  const values = { kind: "military-discharge" };
  const lines = [{ role: "grantor", name: usual.name, isProtected: false }] as const;
  const { number } = await counter.recordInstrument(clerk, { scan, values, lines });
  await counter.correctIndex(clerk, number, { version: 1, note: "Mistyped", values: { kind: "lien" } });

  const mapping = { ...mappingWith(), isFileOptional: true };
  await feeds.propose(localPrincipal, register, { target: "register", publishes: "records", folder: "a", mapping });
  for (const [night, code] of ["DD214", "L"].entries()) {
    const index = `no|code|name|parcel|day|refers|mark\n96001|${code}|${usual.name}||1/5/2026||`;
    writeExport(join(feedsFolder, "a", String(night)), { "index.txt": index });
    await feeds.takeNow(register);
  }
  const [alarm = assert.fail()] = await feeds.listAlarms(localPrincipal, register, {});
  await feeds.decide(localPrincipal, register, alarm.id, { state: "accepted", reason: "Mistyped" });
  const listAlerts = () => letters.slice(1).map((letter) => /records\/([\d-]+)/.exec(JSON.stringify(letter))?.[1]);
  assert.deepEqual((await eventually(listAlerts, ({ length }) => length > 1, 30_000)).sort(), [number, "96001"]);
});
