// Officers make and use a recovery key, and object to an announced recovery, in the browser.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createStaffClient, type OfficeChange } from "@attestry/core/internal/staff-client";
import { acceptLink } from "../../../../notary/test-kit/access/staff.ts";
import { look, openBrowser, openPage, startPortal } from "../../../test-kit/browser.ts";
import { acceptInvitation, goTo } from "../../../test-kit/people.ts";

async function setScene(t: TestContext) {
  const clock = { aheadMs: 0 };
  const server = await startPortal(t, { registers: ["land", "births"], clock: () => Date.now() + clock.aheadMs });
  const staff = createStaffClient({ url: server.url, token: server.token });
  const ana = await acceptInvitation(t, (await staff.invite("Ana Lee", [])).link);
  const eva = await acceptInvitation(t, (await staff.invite("Eva Berg", [])).link);
  const seats = async (how: OfficeChange["how"]): Promise<OfficeChange[]> =>
    (await staff.list()).map(({ party = "" }, index) => ({ office: index === 0 ? "officer" : "senior", party, how }));
  for (const register of ["land", "births"]) await staff.appoint(register, await seats("joins"));
  async function resetBoth(): Promise<OfficeChange[]> {
    const leaving = await seats("leaves");
    for (const { id } of await staff.list()) await acceptLink(server.url, (await staff.resetPasskey(id)).link);
    return [...leaving, ...(await seats("joins"))];
  }
  return { server, staff, clock, ana, eva, resetBoth };
}

test("the land register is recovered with its key, and an officer stops the recovery of births", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, staff, clock, ana, eva, resetBoth } = await setScene(t);
  const sent: string[] = [];
  ana.on("request", (request) => sent.push(request.url() + request.postData()));
  await goTo(ana, "/staff");
  await ana.getByRole("link", { name: "Recovery keys" }).click();
  const land = ana.locator('[data-register="land"]');
  await land.getByRole("button", { name: "Create a recovery key" }).click();
  const code = await land.locator(".recovery-sheet__code").innerText();
  await look(ana, "recovery-sheet");
  await ana.emulateMedia({ media: "print" });
  assert.match(await ana.locator("main").innerText(), /^Recovery key of Land register.*approvals\.$/s);
  await ana.emulateMedia({ media: "screen" });
  await land.getByRole("button", { name: "I have printed it" }).click();
  await land.getByLabel("Recovery key, from the printed sheet").fill(code.slice(1));
  await land.getByRole("button", { name: "Sign with my passkey" }).click();
  await land.getByText("That is not the key on the sheet").waitFor();
  await land.getByLabel("Recovery key, from the printed sheet").fill(code);
  await land.getByRole("button", { name: "Sign with my passkey" }).click();
  await land.getByText("Ana Lee signed sheet").waitFor();
  await land.getByText("Get an email if you are to be replaced").click();
  await land.getByLabel("Your email address").fill("ana@example.gov");
  await land.getByRole("button", { name: "Save with my passkey" }).click();
  await land.getByText("Your address is saved.").waitFor();
  await goTo(eva, "/staff/approvals");
  await eva.getByRole("button", { name: /^Sign sheet/ }).click();
  await eva.getByText("signed by Ana Lee, Eva Berg").waitFor();

  const changes = await resetBoth();
  clock.aheadMs = 7 * 86_400_000;
  await assert.rejects(staff.recover("land", changes), /recovery key must approve/);
  await assert.rejects(staff.recover("births", changes), /announced in public/);
  const citizen = (await openPage(t, `${server.url}/registers?lang=es`, { width: "phone" })) ?? assert.fail();
  await citizen.getByRole("heading", { name: /se va a sustituir a sus titulares/ }).waitFor();
  await look(citizen, "recovery-announced");

  await goTo(ana, "/staff/approvals");
  await ana.getByRole("button", { name: "Object with my passkey" }).waitFor();
  await land.getByText("Use the recovery key").click();
  const approval = land.locator("form", { hasText: "Approve with the recovery key" }).last();
  await approval.getByLabel("Recovery key, from the printed sheet").fill(code);
  await approval.getByRole("button").last().click();
  await approval.getByText("The operator can now repeat").waitFor();
  await look(ana, "recovery-approved");
  await ana.getByRole("button", { name: "Object with my passkey" }).click();
  await ana.getByText("An officer has objected").waitFor();
  assert.equal((await staff.recover("land", changes)).proposal, undefined);
  assert.ok(!sent.join().includes(code.slice(0, 9)), "the code is never sent");
});
