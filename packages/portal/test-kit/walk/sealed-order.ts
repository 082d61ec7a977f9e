/** A clerk enters a sealed order, a judge approves it, and the clerk signs out. Both sign in with their passkeys. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import type { Locator, Page } from "playwright-core";
import { countyAt } from "../../../registers/test-kit/county.ts";
import { caption, register } from "../../../registers/test-kit/court.ts";
import { words } from "../../src/words/en/register-application.ts";
import { words as sessionWords } from "../../src/words/en/session.ts";
import { look, openPage, screenshot, startPortal } from "../browser.ts";
import { approve, attach, fill, heading, press, sees } from "../office/day.ts";
import { testFile } from "../records.ts";
import { createPasskey, goTo } from "../staff-pages.ts";
import { findKeptTraces, findShownTraces, findTracesBehind, signOut } from "./find-traces.ts";
import { watchRequests } from "./walk-pages.ts";

const closed = /Quenby|Thorvald/i;
const order = testFile("Quenby.txt", new TextEncoder().encode("Thorvald shall stay away.\n"));
const recordPath = `/registers/${register}/records/PO-1`;

const hasPass = (page: Page): Promise<boolean> => page.evaluate(() => "attestry.pass" in sessionStorage);
const awaitingOrder = (page: Page): Locator =>
  page.getByRole("region", { name: "What awaits you" }).getByRole("link", { name: "Enter an order" });
const waitUntilStored = (page: Page): Promise<unknown> =>
  page.waitForFunction(() => dispatchEvent(new Event("beforeunload", { cancelable: true })));

async function makePass(page: Page): Promise<void> {
  await press(page, words.myRecords.showOther);
  await page.getByRole("button", { name: words.myRecords.hide }).waitFor();
}

export async function walkSealedOrder(t: TestContext): Promise<void> {
  const server = await startPortal(t, { registers: [register] });
  async function hire(name: string, roles: string[]): Promise<[Page, string]> {
    const { link, person } = await createStaffClient({ url: server.url, token: server.token }).invite(name, roles);
    const page = (await openPage(t, link, { width: "phone" })) ?? assert.fail();
    await createPasskey(page);
    return [page, (await server.access.people.read(person.id))?.party ?? assert.fail()];
  }
  const [clerk, clerkParty] = await hire("Carmen Vega", ["registrar"]);
  const [judge, judgeParty] = await hire("Ana Ruiz", []);
  await countyAt(server).admin.proposeOfficials(register, { judge: [judgeParty], clerk: [clerkParty] });

  await t.test("the attached order outlasts a reload and another address, and is stored only encrypted", async () => {
    await goTo(clerk, `/registers/${register}/apply?step=enter`);
    await fill(clerk, "number", "PO-1");
    for (const [name, value] of Object.entries(caption)) await fill(clerk, `set-${name}`, value);
    await clerk.getByLabel("Sealed from the public").check();
    await attach(clerk, order);
    await waitUntilStored(clerk);
    await clerk.reload();
    await sees(clerk, order.name);
    await press(clerk, "Apply");
    await sees(clerk, words.documents.unsent);
    await waitUntilStored(clerk);
    await goTo(clerk, "/staff");
    await awaitingOrder(clerk).waitFor();
    await clerk.goBack();
    await sees(clerk, words.documents.unsent);
    assert.deepEqual(await findKeptTraces(clerk, closed), []);
    assert.doesNotMatch((await clerk.locator(".hand-over__link").textContent()) ?? assert.fail(), /#/);
  });

  await t.test("a tab that lacks the order asks for it before the clerk approves", async () => {
    await waitUntilStored(clerk);
    await clerk.evaluate(() => sessionStorage.clear());
    // To this tab, the application is now like one that a stranger has lodged in her name.
    await goTo(clerk, "/staff");
    await sees(clerk, words.ownPasskey.nothing);
    await clerk.goBack();
    await clerk.reload();
    await sees(clerk, words.documents.notAttached);
    await screenshot(clerk, "application-not-attached");
    await clerk.locator("input[type=file]").setInputFiles(order);
    await press(clerk, words.documents.send);
    await waitUntilStored(clerk);
    await clerk.reload();
    await approve(clerk);
    await sees(clerk, words.documents.stored);
    assert.equal(await hasPass(clerk), false);
  });

  await t.test("the judge finds it on Home, and reads it without a pass", async () => {
    await judge.reload();
    const link = awaitingOrder(judge);
    await link.waitFor();
    await look(judge, "home-judge");
    await link.click();
    await sees(judge, caption.petitioner);
    await sees(judge, `Read ${order.name}`);
    await screenshot(judge, "application-judge");
    await approve(judge, "Registered");
    assert.equal(await hasPass(judge), false);
  });

  await t.test("My records needs no pass, and a pass ends with a session that ends unseen", async () => {
    await goTo(judge, "/registers/mine");
    await heading(judge, "What awaits you");
    await screenshot(judge, "my-records-judge");
    await makePass(judge);
    await goTo(judge, recordPath);
    await heading(judge, caption.petitioner);
    assert.equal(await hasPass(judge), true);
    await judge.context().clearCookies({ name: "attestry-session" });
    await judge.reload();
    await judge.locator("main .usa-alert").waitFor();
    assert.deepEqual(await findShownTraces(judge, closed), []);
    assert.equal(await hasPass(judge), false);
  });

  await t.test(
    "a shared link to a hidden application is encrypted, and passed on to the passkeys' origin",
    async () => {
      const sharedPath = `/registers/${register}/applications/1#${"a".repeat(22)}.name=Quenby`;
      const passkeyOrigin = new URL(judge.url()).origin;
      const visitor = (await openPage(t, server.url + sharedPath)) ?? assert.fail();
      await visitor.waitForFunction(() => /^#[\w-]+$/.test(location.hash));
      await visitor.reload();
      const link = visitor.getByRole("link", { name: passkeyOrigin });
      assert.equal(await link.getAttribute("href"), passkeyOrigin + sharedPath);
    },
  );

  await t.test("after the clerk signs out, no tab, earlier page or storage has its names", async () => {
    await goTo(clerk, "/registers/mine");
    await makePass(clerk);
    // These two begin with a copy of her pass. The second is not at the portal when she signs out.
    const openTab = async (path: string): Promise<Page> =>
      (await Promise.all([clerk.waitForEvent("popup"), clerk.evaluate((to) => void open(to), path)]))[0];
    const [otherTab, absentTab] = [await openTab(recordPath), await openTab(recordPath)];
    for (const tab of [otherTab, absentTab]) await heading(tab, caption.petitioner);
    assert.equal(await hasPass(absentTab), true);
    await goTo(absentTab, "/icon.svg");
    await goTo(clerk, `/registers?in=${register}`);
    await fill(clerk, "record", "Quenby");
    await clerk.keyboard.press("Enter");
    await sees(clerk, caption.petitioner);
    await clerk.reload();
    await clerk.locator(`main a[href="${recordPath}"]`).first().click();
    await heading(clerk, caption.petitioner);
    // Going back after the sign-out would give each page of the history a new title.
    assert.deepEqual(await findKeptTraces(clerk, closed), []);

    await Promise.all([otherTab.waitForEvent("load"), signOut(clerk)]);
    await absentTab.goBack();
    for (const tab of [otherTab, absentTab]) {
      await tab.locator("main .usa-alert").waitFor();
      assert.deepEqual(await findShownTraces(tab, closed), []);
      assert.equal(await hasPass(tab), false);
      await tab.close();
    }
    const settle = watchRequests(clerk);
    assert.deepEqual(await findTracesBehind(clerk, closed, 2, settle), []);
    await sees(clerk, sessionWords.unreadableAddress);
    await screenshot(clerk, "search-after-sign-out");
    assert.deepEqual(await findTracesBehind(clerk, closed, 4, settle), []);
    assert.match(clerk.url(), /\/apply\?/);
  });
}
