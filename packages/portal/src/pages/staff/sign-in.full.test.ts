// The notice before sign-in, the idle time-out on a page that polls, taking over a token, and a provider's user who leaves.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { acceptLink } from "../../../../notary/test-kit/access/staff.ts";
import { look, openBrowser, openPage, startPortal } from "../../../test-kit/browser.ts";

test("signing in, and staying signed in", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  let aheadMs = 0;
  const agency = { name: "Kent County", signInNotice: "For <b>authorized</b> use only.\nIts use is recorded." };
  const server = await startPortal(t, { agency, registers: [], clock: () => Date.now() + aheadMs });
  const { url } = server;
  const staff = createStaffClient({ url, token: server.token });
  const { link, person } = await staff.invite("Lee", ["administrator"]);
  const { origin } = new URL(link);
  const page = (await openPage(t, link)) ?? assert.fail();

  await t.test("the notice is shown as text on an invitation's page, and before sign-in", async () => {
    await page.getByText("For <b>authorized</b> use only.").waitFor();
    await page.goto(`${origin}/staff`);
    await page.getByText("Its use is recorded.", { exact: true }).waitFor();
    await look(page, "sign-in-notice");
  });

  await t.test("an administrator takes over a token whose maker was demoted", async () => {
    const lee = await acceptLink(url, link);
    await createAccessClient({ url, fetch: lee.fetch }).addToken({ name: "Permits", roles: ["reader"] });
    await acceptLink(url, (await lee.staff.invite("Deputy", ["administrator"])).link);
    await staff.setRoles(person.id, []);
    await page.goto(server.makePortalLink().replace(url, origin));
    await page.goto(`${origin}/admin/tokens`);
    await page.getByText("These roles are inactive").waitFor();
    await look(page, "token-lost-roles");
    await page.getByRole("button", { name: "Take over Permits" }).click();
    await page.getByRole("button", { name: "Take over", exact: true }).click();
    await page.getByText(/Created by.*Lee.*taken over by.*administrator/).waitFor();
  });

  await t.test("a user of single sign-on leaves, and comes back", async () => {
    const name = "entra:ana@kent.example";
    await server.access.people.recordSignIn({ kind: "sso", id: name, name, roles: new Set(["reader"]) });
    await page.goto(`${origin}/admin/people`);
    await page.getByText("Uses single sign-on").waitFor();
    await look(page, "people-single-sign-on");
    await page.getByRole("button", { name: /^Has left entra:ana/ }).click();
    await page.getByRole("button", { name: "Has left", exact: true }).click();
    await page.locator("details.ended summary").click();
    await page.getByRole("button", { name: /^Has returned entra:ana/ }).click();
    await page.getByRole("button", { name: "Has returned", exact: true }).click();
    await page.getByText("Uses single sign-on").waitFor();
  });

  await t.test("a key keeps the session alive, and reading does not", async () => {
    const isSignedIn = () => page.evaluate(async () => (await (await fetch("/v1/session")).json()).signedIn);
    aheadMs += 20 * 60_000;
    await page.evaluate(() => {
      const later = Date.now() + 60_000;
      Date.now = () => later;
    });
    const report = page.waitForResponse((response) => "x-attestry-activity" in response.request().headers());
    await page.keyboard.press("Shift");
    await report;
    aheadMs += 20 * 60_000;
    assert.equal(await isSignedIn(), true);
    aheadMs += 20 * 60_000;
    assert.equal(await isSignedIn(), false);
  });
});
