// After a restore, an administrator from the server's machine ends again what was ended, and reopens in two steps.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createAccessClient, createRegisterClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { holderOf, startDiscloser, wishFor } from "../../../../evidence/test-kit/disclosure.ts";
import { acceptLink } from "../../../../notary/test-kit/access/staff.ts";
import { backUp } from "../../../../server/src/app/backup/backup.ts";
import { restore } from "../../../../server/src/app/backup/restore.ts";
import { randomContent } from "../../../../server/test-kit/http/vault.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { look, openBrowser, openPage, startPortal } from "../../../test-kit/browser.ts";

test("the page lists who would come back, ends them again, and reopens the notary", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const [location, data] = [temporaryFolder(t), temporaryFolder(t)];
  const first = await startDiscloser(t, { registers: ["land"] });
  const admin = { url: first.url, token: first.token };
  const lee = await acceptLink(
    first.url,
    (await createStaffClient(admin).invite("Lee Leaver", ["administrator"])).link,
  );
  await acceptLink(first.url, (await createStaffClient(admin).invite("Deputy", ["administrator"])).link);
  const addToken = async (name: string) =>
    (await createAccessClient({ url: first.url, fetch: lee.fetch }).addToken({ name, roles: ["reader"] })).token;
  const tokens = [await addToken("Old system"), await addToken("Permit system")];
  const { link = "" } = await first.sender.disclose(wishFor([(await first.store(randomContent(10))).id]));
  await backUp({ data: first.data, location });
  await restore({ location, data, isRehearsal: true });
  const copy = await startPortal(t, { data });

  const visitor = await openPage(t, `${copy.url}/registers?lang=es`, { width: "phone" });
  assert.ok(visitor);
  await visitor.getByText("Esto es un simulacro.").waitFor();
  const page = await openPage(t, `${copy.url}/`, { signInLink: copy.makePortalLink() });
  assert.ok(page);
  await page.getByRole("link", { name: "Review and reopen" }).click();
  await page.getByText("Nothing proves that the backup has everything.").waitFor();
  await look(page, "is-anything-missing");
  async function confirm(label: string, name = ""): Promise<void> {
    await page?.getByRole("button", { name: `${label} ${name}`.trim(), exact: true }).click();
    await page?.locator("form.ask").getByRole("button", { name: label }).click();
  }
  assert.equal(await page.getByRole("button", { name: "The other server is gone" }).count(), 0);
  await page.getByText("Not for practice").click();
  await confirm("The other server is gone");
  await page.getByText("This system was restored from a backup.").waitFor();
  await confirm("Continue under a new name");
  await page.getByRole("heading", { name: "What to publish" }).waitFor();
  await page.getByText("Shielded names and blacked-out areas").waitFor();
  await look(page, "after-a-restore");
  await confirm("Revoke", "Old system");
  await page.getByRole("listitem").filter({ hasText: "Old system" }).waitFor({ state: "detached" });

  assert.equal(await page.getByRole("button", { name: "Has left" }).count(), 0, "it would end all of Lee's tokens");
  await page.getByRole("link", { name: "under People" }).click();
  await page.getByRole("button", { name: "Has left Lee Leaver" }).click();
  await page.getByRole("group", { name: "Permit system" }).getByRole("radio", { name: /^Keep/ }).check();
  await page.locator("form.ask").getByRole("button", { name: "Has left" }).click();
  await page.locator("form.ask").waitFor({ state: "detached" });
  await page.goBack();
  await page.getByRole("heading", { name: "Staff and invitations" }).waitFor();
  assert.equal(await page.getByText("Lee Leaver").count(), 0);

  await confirm("Let these work again");
  await page.getByText("Confirmed. Staff, programs and links work again.").waitFor();
  const statusWith = async (token?: string) =>
    (await copy.fetch("/v1/objects", { headers: { authorization: `Bearer ${token}` } })).status;
  assert.deepEqual(await Promise.all(tokens.map(statusWith)), [401, 200]);
  await assert.rejects(holderOf(copy.url, link).readLink(), { code: "NOT_FOUND" }); // a successor ends every link
  const search = () => createRegisterClient({ url: copy.url }).search("land", "Oak");
  await assert.rejects(search(), { code: "UNAVAILABLE_LOG" });

  await confirm("Open the registers to the public");
  await page.getByText("The server is open.").waitFor();
  await search();

  await visitor.goto(`${copy.url}/?entry=0&lang=en`);
  await visitor.locator(".details > summary").click();
  await visitor.getByText("It has confirmed that its staff redid the lost work.").waitFor();
});
