// A clerk's key, from the request for its enrollment until the clerk leaves.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { look, openBrowser, openPage, startPortal } from "../../../test-kit/browser.ts";
import { deedPdf } from "../../../test-kit/documents.ts";
import { acceptInvitation, goTo, invite } from "../../../test-kit/people.ts";
import { findKeptTraces, signOut } from "../../../test-kit/walk/find-traces.ts";

test("a clerk without a role has a key enrolled, which ends when they leave, whatever its name", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t, { agency: { name: "Kent County" } });
  const ana = await acceptInvitation(t, (await server.inviteAdministrator()).link, { name: "Ana Lee" });
  const dora = await acceptInvitation(t, await invite(ana, "Dora Clerk", []));
  await dora.getByText("To certify files you need an enrolled key, but no role").waitFor();
  await dora.locator("main").getByRole("link", { name: "Certify a file" }).click();
  await ana.goto((await dora.locator(".hand-over__link").textContent()) ?? "");
  for (const [label, holder, button] of [
    ["Name in the statements", "Dora Clerk", "Enroll"],
    ["Name in your statements", "Ana Lee", "Enroll this key"],
  ] as const) {
    assert.equal(await ana.getByLabel(label).inputValue(), holder);
    await ana.getByLabel(label).fill("Kent County");
    await ana.getByRole("button", { name: button, exact: true }).click();
    await ana.getByText("signs as the agency, and this looks like the agency’s name").waitFor();
    await ana.getByLabel(label).fill(`Desk ${holder[0]}`);
    await ana.getByRole("button", { name: button, exact: true }).click();
    await ana.getByRole("button", { name: button, exact: true }).waitFor({ state: "detached" });
    await goTo(ana, "/notarize");
  }
  await dora.getByRole("button", { name: "Check again" }).click();
  const deed = { name: "deed.pdf", mimeType: "application/pdf", buffer: await deedPdf("2026-4711") };
  await dora.route("**/v1/entries", (route) => route.abort());
  await dora.locator(".file-drop input").setInputFiles(deed);
  await dora.getByText("The system cannot be reached.").waitFor();
  const question = dora.waitForEvent("dialog").then((dialog) => dialog.dismiss().then(() => dialog.message()));
  await dora.getByRole("button", { name: "Sign out" }).click();
  assert.match(await question, /not certified or stored yet/);
  await dora.unroute("**/v1/entries");
  const saving = dora.waitForEvent("download");
  await dora.getByRole("button", { name: "PDF with proof" }).click();
  const sealed = { ...deed, buffer: readFileSync(await (await saving).path()) };
  assert.deepEqual(await findKeptTraces(dora, /deed\.pdf/), ['has "deed.pdf" in the storage']);
  await signOut(dora);
  assert.deepEqual(await findKeptTraces(dora, /deed\.pdf/), []);

  await goTo(ana, "/admin/people");
  await ana.getByRole("button", { name: "Has left Ana Lee" }).click();
  await ana.getByText(/keys are revoked.*: \W?Desk A\W?$/).waitFor();
  await ana.getByRole("button", { name: "Cancel" }).click();
  await ana.getByRole("button", { name: "Has left Dora Clerk" }).click();
  await ana.getByText(/keys are revoked.*: \W?Desk D\W?$/).waitFor();
  await look(ana, "people-leave");
  await ana.getByRole("button", { name: "Has left", exact: true }).click();
  await ana.getByText("Done, and in the").waitFor();
  const desks = server.notary.issuers.list().filter(({ issuer }) => issuer?.startsWith("Desk"));
  assert.deepEqual(
    desks.map(({ issuer, revoked }) => [issuer, revoked !== undefined]),
    [
      ["Desk D", true],
      ["Desk A", false],
    ],
  );
  const citizen = (await openPage(t, server.url)) ?? assert.fail();
  await citizen.locator(".file-drop input").first().setInputFiles(sealed);
  assert.equal(await citizen.locator(".verdict[data-outcome]").getAttribute("data-outcome"), "verified");
});
