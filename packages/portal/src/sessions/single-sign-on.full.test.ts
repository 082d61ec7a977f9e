// Signing in again through a real OpenID provider, while a form waits.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { startOpenId } from "../../../notary/test-kit/access/open-id.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { openBrowser, openPage, screenshot, startPortal } from "../../test-kit/browser.ts";
import { endSession } from "../../test-kit/staff.ts";
import { words } from "../words/es/session.ts";

test("single sign-on uses another tab, and asks again who is there", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const [openId, data] = [await startOpenId(t), temporaryFolder(t)];
  const secret = "a-secret-that-only-the-two-know";
  const provider = {
    id: "agency",
    label: "Agency",
    issuer: openId.issuer,
    clientId: "notary",
    clientSecretFile: "agency.secret",
    scope: "openid email groups",
    roleClaim: "groups",
    roles: { Admins: ["administrator"] },
  };
  writeFileSync(join(data, "agency.secret"), secret, { mode: 0o600 });
  writeFileSync(join(data, "portal.json"), JSON.stringify({ providers: [provider] }));
  const server = await startPortal(t, { data, registers: [] });
  const client = { client_id: "notary", client_secret: secret, token_endpoint_auth_method: "client_secret_post" };
  openId.serve({ clients: [{ ...client, redirect_uris: [`${server.url}/auth/agency/callback`] }] });
  openId.account = { sub: "17", email: "ana@kent.example", groups: ["Admins"] };
  const page = (await openPage(t, server.url, { width: "phone" })) ?? assert.fail();
  await page.request.get(`${server.url}/auth/agency/login`);
  await page.goto(`${server.url}/admin/people?lang=es`);
  const form = page.locator("details", { has: page.locator("form input[type=checkbox]") }).first();
  await form.locator("summary").first().click();
  const name = page.getByLabel("Nombre", { exact: true });
  await name.fill("Wanda Zwicky");
  await form.getByRole("checkbox").first().check();

  async function sendAfterEnd(): Promise<void> {
    await endSession(server, page);
    await name.press("Enter");
    await page.getByRole("alertdialog", { name: words.ended.heading }).waitFor();
    await screenshot(page, "session-ended-phone-es", { fullPage: false });
  }
  const signIn = (): Promise<void> => page.getByRole("link", { name: "Iniciar sesión con Agency" }).click();

  await sendAfterEnd();
  await signIn();
  await name.waitFor();
  assert.equal(await name.inputValue(), "Wanda Zwicky");

  // The provider still has Ana's session, and would sign her in without a question.
  await sendAfterEnd();
  openId.account = undefined;
  const [providerTab] = await Promise.all([page.context().waitForEvent("page"), signIn()]);
  await providerTab.waitForURL(/\/auth\/agency\/callback.*access_denied/);
  assert.equal(await name.isVisible(), false);
});
