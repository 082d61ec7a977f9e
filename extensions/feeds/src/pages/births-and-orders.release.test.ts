// A registrar accepts an adoption, and a clerk certifies a fed order and its stay.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { createFeedClient, createRegisterClient } from "@attestry/core/client";
import { look, openBrowser, openPage, startPortal } from "../../../../packages/portal/test-kit/browser.ts";
import { goTo } from "../../../../packages/portal/test-kit/people.ts";
import { sessionOf } from "../../../../packages/portal/test-kit/staff.ts";
import { caption, codeAddressOf, openCourt } from "../../../../packages/registers/test-kit/court.ts";
import { temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { type ExportFiles, tiffOf, writeExport } from "../../test-kit/server/feeds.ts";

test("fed births and orders in the browser", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const root = temporaryFolder(t);
  const server = await startPortal(t, { registers: ["births", "court-orders"], feedsFolder: root });
  const connection = { url: server.url, token: server.token };
  const feeds = createFeedClient(connection);
  const registers = createRegisterClient(connection);
  async function deliver(name: string, fields: Record<string, string>, nights: readonly ExportFiles[]): Promise<void> {
    const tables = [{ file: "t.csv", number: "{no}", fields, files: ["{no}.tif"] }];
    await feeds.propose(name, {
      target: "register",
      publishes: "records",
      folder: name,
      mapping: { scope: "full", seal: "none", isFileOptional: true, tables },
    });
    for (const [index, files] of nights.entries()) {
      writeExport(join(root, name, String(index)), files);
      while ((await feeds.takeNow(name)).lastNight?.state === "running");
    }
  }
  await deliver("births", { name: "{name}", mother: "{mother}", "date-of-birth": "2025-03-04" }, [
    { "t.csv": "no,name,mother\nB1,Zelda Quist,Yara Quist" },
    { "t.csv": "no,name,mother\nB1,Ana Diaz,Ines Diaz" },
  ]);
  await deliver("court-orders", caption, [
    { "t.csv": "no\nF1\nF2", "F1.tif": tiffOf("F1"), "F2.tif": tiffOf("F2") },
    { "t.csv": "no\nF1" },
  ]);
  const session = await sessionOf(server, "Ben Ruiz", "registrar");
  const page = (await openPage(t, `${server.url}/staff/feeds/births`, session)) ?? assert.fail();

  await t.test("a changed parent is accepted as an adoption", async () => {
    const alarm = page.getByRole("article");
    await alarm.getByRole("textbox").fill("Confirmed");
    await look(page, "feed-adoption");
    await alarm.getByRole("button", { name: "Accept as an adoption" }).click();
    await alarm.waitFor({ state: "detached" });
    assert.equal((await registers.record("births", "B1")).steps.at(-1)?.name, "change");
  });

  await t.test(
    "each of an order's papers has a certified copy, and a stay's says that it is not the order",
    async () => {
      const stay = await (await openCourt(server)).take("F1", "stay", { change: [{ verb: "add", kind: "stay" }] });
      await goTo(page, "/registers/court-orders/records/F1");
      await page.getByRole("button", { name: /certified copy of “Stay”/ }).waitFor();
      await page.getByRole("button", { name: "Issue a certified copy", exact: true }).click();
      await page.getByRole("link", { name: "Save the certified copy" }).waitFor();
      await look(page, "fed-order");
      const code = codeAddressOf(await registers.orderCopy("court-orders", "F1", "en", encodeHex(sha256(stay))));
      await goTo(page, code.pathname + code.search);
      await page.getByText("not the order itself").waitFor();
      await look(page, "stay-answer");
    },
  );

  await t.test("no page says that an order under review is in force", async () => {
    const visitor = (await openPage(t, `${server.url}/registers?in=court-orders&q=F2`)) ?? assert.fail();
    const found = visitor.locator(".found__one", { hasText: "Under review" });
    assert.doesNotMatch(await found.innerText(), /in force/i);
    await look(visitor, "fed-order-review-search");
    await found.getByRole("link").click();
    await visitor.getByText(/Version 1, since/).waitFor();
    assert.doesNotMatch(await visitor.locator("main").innerText(), /in force/i);
    await look(visitor, "fed-order-review");
  });

  await t.test("a removed order offers no paper, and its file says that it was removed", async () => {
    await goTo(page, "/staff/feeds/court-orders");
    const alarm = page.getByRole("article");
    await alarm.getByRole("textbox").fill("Confirmed");
    await alarm.getByRole("button", { name: "Accept", exact: true }).click();
    await alarm.waitFor({ state: "detached" });
    await goTo(page, "/registers/court-orders/records/F2");
    await page.getByRole("link", { name: "Apply for a change" }).waitFor();
    await look(page, "fed-order-removed");
    assert.equal(await page.getByRole("button", { name: /^Issue/ }).count(), 0);
    await goTo(page, "/");
    const file = { name: "F2.tif", mimeType: "image/tiff", buffer: Buffer.from(tiffOf("F2")) };
    await page.locator("input[type=file]").first().setInputFiles(file);
    await page.getByText("The agency has removed its record.").first().waitFor();
    await look(page, "fed-order-removed-file");
  });
});
