/** A paper's QR code opens closed names, so its address must not outlast a sign-out. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { noScanner, scan } from "../../../../notary/test-kit/scan.ts";
import { caption, codeAddressOf, openCourt, register } from "../../../../registers/test-kit/court.ts";
import { look, openBrowser, openPage, startPortal } from "../../../test-kit/browser.ts";
import { sees } from "../../../test-kit/office/day.ts";
import { testFile } from "../../../test-kit/records.ts";
import { sessionOf } from "../../../test-kit/staff.ts";
import { findKeptTraces, findTracesBehind, signOut } from "../../../test-kit/walk/find-traces.ts";
import { watchRequests } from "../../../test-kit/walk/walk-pages.ts";

const closed = /Quenby|order=/;
const name = caption.petitioner;

test("the address in a paper's code", { skip: noScanner }, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t, { registers: ["births", register] });
  const registrar = createRegisterClient({ url: server.url, token: server.token });
  const fields = { name, "date-of-birth": "2020-03-04" };
  await registrar.importRecords("births", { records: [{ number: "B1", holders: [], fields }] });
  const { pdf } = await registrar.extract("births", "B1");
  const court = await openCourt(server);
  await court.enter("PO-1");
  const addresses = [scan(pdf), codeAddressOf(await court.issueCopy("PO-1")).href];

  await t.test("stays as it is for a visitor, who may hand it to another browser", async () => {
    const visitor = (await openPage(t, server.url)) ?? assert.fail();
    for (const address of addresses) {
      await visitor.goto(address);
      await sees(visitor, name);
      assert.equal(visitor.url(), address);
    }
    assert.deepEqual(await findKeptTraces(visitor, /Quenby/), ['has "Quenby" in the history']);
  });

  await t.test("works for staff until they sign out, and then gives no names and no verdict", async () => {
    const session = await sessionOf(server, "Rita", "registrar");
    const clerk = (await openPage(t, server.url, { ...session, width: "phone" })) ?? assert.fail();
    const photo = execFileSync("pdftoppm", ["-jpeg", "-r", "200", "-singlefile", "-"], { input: pdf });
    await clerk.locator(".verify > .file-drop input").setInputFiles(testFile("photo.jpg", photo));
    await clerk.locator('.leads a[href*="#"]').click();
    await sees(clerk, name);
    for (const address of addresses) {
      await clerk.goto(address);
      await sees(clerk, name);
      await clerk.reload();
      await sees(clerk, name);
    }
    await signOut(clerk);
    const settle = watchRequests(clerk);
    for (const page of ["order", "scanned", "dropped"]) {
      assert.deepEqual(await findTracesBehind(clerk, closed, 1, settle), []);
      assert.deepEqual(await clerk.locator(".verdict h2").allInnerTexts(), ["Scan the code again"]);
      await look(clerk, `code-after-sign-out-${page}`);
    }
  });
});
