/** What the vault's page says about a redacted copy before it is exported, and before its original is erased. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { createVaultClient } from "@attestry/core/client";
import { withoutFfmpeg } from "../../../../agent/test-kit/videos.ts";
import { startVaultServer } from "../../../../server/test-kit/http/vault.ts";
import { builtPortal, checkAccessibility, look, openBrowser, openPage } from "../../../test-kit/browser.ts";
import { createWav } from "../../../test-kit/media.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

test("the portal explains an unseen copy, a newer copy, an unredacted original and a range that hides nothing", {
  skip: withoutFfmpeg,
}, async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startVaultServer(t, { portal: await builtPortal() });
  const { id } = await server.store(createWav(2), { subject: "talk.wav", type: "audio/wav" });
  const recipe = { boxes: [], mutes: [{ reason: "a name", from: 0, to: 1 }] };
  const vault = createVaultClient({ url: server.url, token: server.token });
  await vault.setNotes(id, { title: "Interview of Ann Ross" });
  const copy = await vault.redact(id, { purpose: "a", recipe });
  const page = await openPage(t, `${server.url}/vault/${id}`, await sessionOf(server, "R. Diaz", "custodian"));
  assert.ok(page);
  const panel = page.locator(".act[data-act=erase]");
  await panel.locator("summary").click();
  await panel.getByLabel("Order").fill("order 77");
  await panel.getByLabel("Purpose").fill("expungement");
  await panel.locator("button[type=submit]").click();
  const dialog = page.getByRole("dialog");
  await dialog.getByText("These copies are not erased with it.").waitFor();
  await page.locator(":focus", { hasText: /^Keep it$/ }).waitFor();
  const link = dialog.getByRole("link", { name: /^talk\.redacted-/ });
  await link.waitFor();
  await checkAccessibility(page);
  await link.click();
  await page.waitForURL(`${server.url}/vault/${copy}`);
  await dialog.waitFor({ state: "detached" });
  await page.getByText("The original’s title: Interview of Ann Ross").waitFor();
  assert.doesNotMatch(JSON.stringify(await vault.label(copy)), /Ann Ross/);

  await page.getByLabel("What do you need it for?").fill("to the press");
  await page.getByRole("button", { name: "Export a copy" }).click();
  await page.getByText("You have not looked at: talk.redacted-").waitFor();

  await vault.redact(id, { purpose: "a", recipe: { boxes: [], mutes: [{ reason: "an address", from: 1, to: 2 }] } });
  await page.goto(`${server.url}/vault/${id}`);
  const copies = page.locator("[data-related=releases] .redacted-copy");
  await copies.first().getByText("an address").waitFor();
  await copies.last().getByText("a name").waitFor();
  await copies.last().getByText("There is a newer copy.").waitFor();
  await look(page, "vault-two-copies");

  const twin = await server.store(createWav(2), { subject: "talk-again.wav", type: "audio/wav" });
  await page.goto(`${server.url}/vault/${twin.id}`);
  await page.getByRole("button", { name: "Disclose…" }).click();
  await dialog.getByText("you have chosen the unredacted original: talk-again.wav").waitFor();

  await page.goto(`${server.url}/vault/${id}`);
  await page.getByLabel("What do you need it for?").fill("redacting");
  await page.getByRole("button", { name: "Play here" }).click();
  await page.getByRole("button", { name: "Redact", exact: true }).click();
  await page.getByRole("button", { name: "Mute from here" }).click();
  await page.locator("#mutes-0-from").fill("0:01.5");
  await page.locator("#mutes-0-to").fill("0:02");
  await page.locator("#mutes-0-reason").fill("a name");
  await page.locator("#part-to").fill("0:01");
  await page.getByRole("button", { name: "Create the redacted copy" }).click();
  await page.getByText("This is outside the part to release").waitFor();
  await look(page, "vault-redact-outside");
});
