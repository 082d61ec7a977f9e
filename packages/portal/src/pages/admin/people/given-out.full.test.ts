import assert from "node:assert/strict";
import { test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { acceptLink } from "../../../../../notary/test-kit/access/staff.ts";
import { look, openBrowser, openPage, startPortal } from "../../../../test-kit/browser.ts";

test("the dialogs end no token, and no needed officer's access, unless the administrator says so", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const staff = createStaffClient({ url: server.url, token: server.token });
  async function hire(name: string) {
    const { link, person } = await staff.invite(name, ["administrator"]);
    const member = await acceptLink(server.url, link);
    const access = createAccessClient({ url: server.url, fetch: member.fetch });
    for (const use of ["Dock", "Laptop"]) await access.addToken({ name: `${use} ${name}`, roles: ["creator"] });
    return {
      ...member,
      access,
      read: async () => (await staff.list()).find(({ id }) => id === person.id) ?? assert.fail(),
    };
  }
  const [lee, max, eva] = [await hire("Lee"), await hire("Max"), await hire("Eva"), await hire("Deputy")];
  await lee.staff.invite("Friend", ["administrator"]);
  await staff.appoint("land", [
    { office: "officer", party: lee.party, how: "joins" },
    { office: "senior", party: eva.party, how: "joins" },
  ]);
  const page = (await openPage(t, server.makePortalLink())) ?? assert.fail();
  await page.goto(`${server.url}/admin/people`);
  const dialog = page.locator("form.ask");
  const choose = (group: RegExp, answer: RegExp) =>
    dialog.getByRole("group", { name: group }).getByRole("radio", { name: answer }).check();
  const isAnswered = () => dialog.evaluate((form: HTMLFormElement) => form.checkValidity());
  async function confirm(name: string): Promise<void> {
    await dialog.getByRole("button", { name }).click();
    await dialog.waitFor({ state: "detached" });
  }

  await page.getByRole("button", { name: "Lost passkey Lee" }).click();
  await dialog.getByText(/Invitation for.*Friend/).waitFor();
  await dialog.getByText("needs 7 days").waitFor();
  assert.equal(await isAnswered(), false);
  await choose(/stolen/, /^No/);
  await confirm("Lost passkey");
  assert.deepEqual(
    (await lee.read()).givenOut.map(({ name }) => name),
    ["Dock Lee", "Laptop Lee"],
  );

  await page.getByRole("button", { name: "Lost passkey Max" }).click();
  await choose(/stolen/, /^Yes/);
  await choose(/Dock/, /^Keep/);
  assert.equal(await isAnswered(), false);
  await choose(/Laptop/, /^Revoke/);
  await look(page, "people-given-out");
  await confirm("Lost passkey");
  assert.deepEqual((await max.read()).tokens, ["Dock Max"]);

  await page.getByRole("button", { name: "Has left Eva" }).click();
  await dialog.getByLabel("Their access must end now").check();
  await dialog.getByRole("button", { name: "Cancel" }).click();
  await page.getByRole("button", { name: "Has left Eva" }).click();
  await dialog.getByText("30 days of public notice").waitFor();
  await choose(/Dock/, /^Keep/);
  assert.equal(await isAnswered(), false);
  await choose(/Laptop/, /^Revoke/);
  assert.equal(await dialog.getByRole("button", { name: "Has left" }).isDisabled(), true);
  await dialog.getByLabel("Their access must end now").check();
  await eva.access.addToken({ name: "Camera Eva", roles: ["creator"] });
  await dialog.getByRole("button", { name: "Has left" }).click();
  await dialog.getByText("has created a new token or link").waitFor();
  await choose(/Camera/, /^Keep/);
  await confirm("Has left");
  assert.equal((await eva.read()).state, "left");
  assert.deepEqual((await eva.read()).tokens.toSorted(), ["Camera Eva", "Dock Eva"]);
});
