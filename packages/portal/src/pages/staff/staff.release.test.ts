// An office's staff from the first link on, in the browser alone.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { look, openBrowser, openPage, startPortal } from "../../../test-kit/browser.ts";
import {
  acceptInvitation,
  actOn,
  appoint,
  goTo,
  invite,
  markAsLeft,
  shownLink,
  signInWithPasskey,
} from "../../../test-kit/people.ts";

async function approve(page: Page, change: RegExp): Promise<void> {
  const button = page
    .locator(".found__one", { hasText: change })
    .getByRole("button", { name: "Approve with your passkey" });
  await Promise.all([
    page.waitForResponse((answer) => answer.url().endsWith("/approvals") && answer.ok()),
    button.click(),
  ]);
}

test("staff are invited, appointed, helped after a lost passkey, and leave", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const first = await server.inviteAdministrator();
  const ana = await acceptInvitation(t, first.link, { name: "Ana Lee" });
  await actOn(ana, "Ana Lee", "Has left");
  await ana.getByText("This is the last administrator.").waitFor();

  const link = await invite(ana, "Ben <b>Ruiz</b>", ["Registrar, only: Land register"]);
  await ana.getByText("Has no passkey yet.").waitFor();
  await look(ana, "people-invitation");
  const visitor = (await openPage(t, link.replace("localhost", "127.0.0.1"), { width: "phone" })) ?? assert.fail();
  assert.equal(await visitor.locator(".usa-alert a").getAttribute("href"), link);
  await look(visitor, "invitation");
  const ben = await acceptInvitation(t, link, { width: "phone" });
  await visitor.reload();
  await visitor.getByText("This link was used").waitFor();
  await ben.getByRole("table").getByRole("link", { name: "Land register" }).click();
  await ben.getByText("No applications are pending.").waitFor();
  await goTo(ben, "/registers/births/work");
  await ben.getByText("Your account has no access").waitFor();

  await appoint(ana, "Land register", [
    ["The registrar", "Ben <b>Ruiz</b>"],
    ["A second registrar", "Ana Lee"],
  ]);
  await ana.getByText("appoint a deputy").first().waitFor();
  const eva = await acceptInvitation(t, await invite(ana, "Eva Berg", []));
  const offices = await appoint(ana, "Land register", [["The registrar", "Eva Berg"]]);
  await offices.getByText("Awaiting approval").waitFor();
  await offices.getByText("Change appointments").click();
  await ana.getByRole("button", { name: "Change roles Eva Berg" }).click();
  await look(ana, "people");
  assert.doesNotMatch(await ana.locator("main").innerText(), /[0-9a-f]{8}/);
  await ana.getByRole("checkbox", { name: /^Reader/ }).check();
  await ana.getByRole("button", { name: "Change roles", exact: true }).click();
  await ana.locator(".member .role", { hasText: "Reader" }).waitFor();
  await goTo(ben, "/staff");
  await ben.getByText("Eva Berg").waitFor();
  await look(ben, "staff");
  for (const officer of [ben, ana]) await approve(officer, /Eva Berg/);
  await ana.getByText("Awaiting approval").waitFor({ state: "detached" });

  await actOn(ana, "Eva Berg", "Lost passkey");
  const evaAgain = await acceptInvitation(t, await shownLink(ana));
  await signInWithPasskey(eva);
  await eva.getByText("This passkey does not belong to a staff member").waitFor();
  await look(eva, "staff-sign-in");
  await evaAgain.getByRole("button", { name: "Sign out" }).click();
  await evaAgain.getByRole("link", { name: "For staff" }).waitFor();
  await evaAgain.evaluate(() => localStorage.clear()); // as on another device, to which the passkey was synced
  await signInWithPasskey(evaAgain);
  await evaAgain.getByRole("heading", { name: "Welcome, Eva Berg" }).waitFor();

  await goTo(ben, "/staff");
  await goTo(ana, "/admin/people");
  for (const officer of [ben, ana]) await approve(officer, /Eva Berg/);
  await ana.getByText("Eva Berg (revoked passkey)").first().waitFor({ state: "detached" });

  // After he has left, Ben's passkey still approves his own removal.
  await markAsLeft(ana, "Ben <b>Ruiz</b>");
  await ben.reload();
  await ben.getByText("Sign in first").waitFor();
  await goTo(ben, "/staff/approvals");
  await ben.getByRole("heading", { name: "Land register", level: 2 }).waitFor();
  await look(ben, "approvals");
  for (const officer of [ben, ana]) await approve(officer, /Ben <b>Ruiz/);
  await ana.setViewportSize({ width: 360, height: 740 });
  await goTo(ana, "/admin/people?lang=es");
  await ana.getByText("Se fueron (1)").waitFor();
  assert.equal(await ana.locator(".offices__held dd").first().innerText(), "Eva Berg");
  await look(ana, "people-phone");
});

test("at an address without passkeys the page says what to do", async (t) => {
  const server = await startPortal(t, { publicUrl: "https://192.0.2.7" });
  const signInLink = server.makePortalLink().replace("https://192.0.2.7", server.url);
  const page = await openPage(t, `${server.url}/admin/people`, { signInLink });
  await page?.getByText("not a bare IP address or plain HTTP").waitFor();
});
