// After a restore, an administrator gives the last number, a searcher is warned, and a clerk records a lost deed again.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createRestoreClient } from "@attestry/core/internal/restore-client";
import { officeAt, paper, startInstruments } from "../../../../../registers/test-kit/counter.ts";
import { recordDeed } from "../../../../../registers/test-kit/restored-office.ts";
import { backUp } from "../../../../../server/src/app/backup/backup.ts";
import { restore } from "../../../../../server/src/app/backup/restore.ts";
import { startTestServer, temporaryFolder } from "../../../../../server/test-kit/notary.ts";
import { look, openBrowser, openPage, startPortal } from "../../../../test-kit/browser.ts";
import { testFile } from "../../../../test-kit/records.ts";
import { sessionOf } from "../../../../test-kit/staff.ts";
import { words } from "../../../words/en/lost-numbers.ts";
import { words as numberWords } from "../../../words/en/restore-numbers.ts";

test("a lost deed is listed as lost, and then recorded again", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const [location, data] = [temporaryFolder(t), temporaryFolder(t)];
  const first = await startTestServer(t);
  const office = officeAt(first.url, await startInstruments(first));
  await recordDeed(office, "KEPT, KIM");
  await backUp({ data: first.data, location });
  const [number, last] = [await recordDeed(office, "LOST, LOU"), await recordDeed(office, "LAST, LEE")];
  const stamped = await office.clerk.paper(number, "stamped-copy");
  await first.close();
  await restore({ location, data, successor: "example.gov/b" });
  const copy = await startPortal(t, { data });

  const admin = await openPage(t, `${copy.url}/`, { signInLink: copy.makePortalLink() });
  assert.ok(admin);
  await admin.getByRole("link", { name: "Review and reopen" }).click();
  const field = admin.getByLabel(/last instrument or rejection/);
  await field.fill("0");
  await field.press("Enter");
  await admin.getByText(numberWords.faults.too_low).waitFor();
  await field.fill(last);
  await field.press("Enter");
  await admin.getByText(/Saved\. The next number is \d+-000004/).waitFor();
  await look(admin, "last-numbers");
  await createRestoreClient({ url: copy.url, token: copy.token }).confirm("all");

  const at = `${copy.url}/registers/instruments`;
  const searcher = await openPage(t, `${at}?q=LOST`, { width: "phone" });
  assert.ok(searcher);
  await searcher.getByText(words.notice.range(number, last)).waitFor();
  await look(searcher, "lost-search");
  await searcher.goto(`${at}/day-book`);
  await searcher.getByText(words.notice.heading).waitFor();
  for (const page of ["copies", "extracts"]) {
    await searcher.goto(`${at}/${page}/${number}?version=1`);
    await searcher.getByText(words.notice.numberHeading(number)).waitFor();
  }
  await searcher.goto(`${at}/records/${number}`);
  await searcher.getByText(words.notice.numberHeading(number)).waitFor();
  await look(searcher, "lost-number");

  const clerk = await openPage(t, `${at}/counter`, await sessionOf(copy, "Rita", "registrar"));
  assert.ok(clerk);
  await clerk.getByText(words.counter.summary).click();
  const drop = (file: Uint8Array) => clerk.locator("input[type=file]").last().setInputFiles(testFile("deed.pdf", file));
  await drop(await paper("a photocopy"));
  await clerk.getByText(words.faults.copy_unsealed).waitFor();
  await drop(stamped);
  await clerk.getByText(words.counter.heading(number)).waitFor();
  await clerk.locator("#field-kind").selectOption("deed");
  await clerk.getByLabel("Grantor").fill("LOST, LOU");
  await look(clerk, "record-again");
  await clerk.getByRole("button", { name: words.counter.submit }).click();
  await clerk.getByRole("heading", { name: `Recorded as ${number}` }).waitFor();
  await clerk.goto(`${at}/day-book`);
  await clerk.getByText(words.recordedAgain.count).waitFor();
  await searcher.reload();
  await searcher.getByRole("heading", { name: words.recordedAgain.heading }).waitFor();
  await look(searcher, "recorded-again");
});
