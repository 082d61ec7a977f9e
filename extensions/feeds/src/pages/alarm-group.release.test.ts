// A vendor's upgrade writes every image anew, and a registrar settles that on the feed's page.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { createFeedClient } from "@attestry/core/client";
import { look, openBrowser, startPortal } from "../../../../packages/portal/test-kit/browser.ts";
import { acceptInvitation, goTo, invite } from "../../../../packages/portal/test-kit/people.ts";
import { tokenWith } from "../../../../packages/registers/test-kit/register.ts";
import { temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { browardExport, browardMapping, writeExport } from "../../test-kit/server/feeds.ts";

const register = "instruments";

test("a registrar looks at a sample, and accepts all", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const root = temporaryFolder(t);
  const server = await startPortal(t, { registers: [register, "births"], feedsFolder: root });
  const admin = await acceptInvitation(t, (await server.inviteAdministrator()).link, { name: "Ana Lee" });
  const page = await acceptInvitation(t, await invite(admin, "Ben Ruiz", ["Registrar, only: Recorded instruments"]));
  const feeds = createFeedClient({ url: server.url, token: await tokenWith(server, "administrator") });
  await feeds.propose(register, {
    target: "register",
    folder: register,
    publishes: "records",
    mapping: browardMapping,
  });
  for (const night of ["1", "2"]) {
    const documents = Array.from({ length: 22 }, (_, index) => ({
      number: `${1001 + index}`,
      image: `${night} ${index}`,
    }));
    writeExport(join(root, register, night), browardExport(documents));
    while ((await feeds.takeNow(register)).lastNight?.state === "running");
  }

  await goTo(page, `/staff/feeds/${register}`);
  const alarm = page.locator(".feeds__alarm--open");
  await alarm.locator("img").nth(1).waitFor();
  assert.equal(await alarm.locator("summary").count(), 5);
  await look(page, "feed-group");
  await alarm.getByLabel("Reason for your decision").fill("The vendor's upgrade");
  await alarm.getByRole("button", { name: "Accept all 22" }).click();
  await page.getByText("No alarm is open.").waitFor();
  assert.equal((await feeds.get(register)).lastNight?.counts.corrected, 22);
});
