// Nobody copies a code: parties are invited or picked by name.
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBase64Url } from "@attestry/core";
import { parseStep } from "@attestry/core/register";
import type { Page } from "playwright-core";
import { countyAt, createPeople, populate } from "../../../../../registers/test-kit/county.ts";
import { look, openBrowser, startPortal } from "../../../../test-kit/browser.ts";
import { openOwnPhone, openPhone, passkeyHolder } from "../../../../test-kit/passkeys.ts";

const offered = (page: Page, id: string): Promise<string[]> => page.locator(`#${id}-person option`).allTextContents();

test("a buyer answers an invitation, or sends a card, and is then picked by name", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startPortal(t);
  const [county, owner] = [countyAt(server), passkeyHolder()];
  await populate(county, { ...createPeople(), owner });
  const site = server.url.replace("127.0.0.1", "localhost");
  const form = `${site}/registers/land/apply?record=1&step=transfer`;
  const seller = await openOwnPhone(t, form, owner);
  await seller.getByRole("button", { name: "Invite by QR code or link" }).click();
  const invitation = await seller.locator(".hand-over__link").innerText();
  assert.deepEqual(await offered(seller, "to"), ["No one chosen", "You"]);
  await look(seller, "naming-invite-phone");

  const buyer = await openPhone(t, invitation);
  const sent: string[] = [];
  buyer.on("request", (request) => sent.push(`${request.url()} ${request.postData()}`));
  await buyer.getByLabel("What should it be called?").fill("Cleo Okafor");
  await buyer.getByRole("button", { name: "Create a passkey" }).click();
  await buyer.getByLabel("Your name").waitFor();
  await look(buyer, "naming-invited-phone");
  await buyer.getByRole("button", { name: "Send my name" }).click();
  const [short = ""] = /[0-9a-f]{4} [0-9a-f]{4}/.exec(await buyer.getByText("Sent.").innerText()) ?? [];
  await seller.getByText(`must show ${short}.`).waitFor();
  assert.equal(await seller.locator("#to-name").inputValue(), "Cleo Okafor");
  const party = await seller.locator("#to-person").inputValue();
  const secret = new URL(invitation).hash.slice(1);
  assert.doesNotMatch(sent.join(), new RegExp(`Cleo|${party}|${secret}`), "the notary learns nothing");
  await look(seller, "naming-answered-phone");

  await buyer.reload();
  await buyer.getByRole("button", { name: "Send my name" }).click();
  await buyer.getByText("Someone has answered this invitation already.").waitFor();
  await seller.reload();
  await seller.locator("#to-person").waitFor();
  assert.deepEqual(await offered(seller, "to"), ["No one chosen", "You"], "an invited person is not remembered");

  await buyer.goto(`${site}/registers/passkey`);
  await buyer.getByText("Show your card").click();
  await look(buyer, "naming-own-card-phone");
  const card = (await buyer.locator(".hand-over__link").textContent()) ?? "";
  for (const link of [card, card.replace(party, "b".repeat(64))]) {
    await seller.goto(form);
    await seller.goto(link);
    await seller.getByRole("button", { name: "Keep it on this device" }).click();
    await seller.getByText("Kept.").waitFor();
  }
  await look(seller, "naming-card-phone");
  await seller.goto(form);
  await seller.locator("#to-person").selectOption({ label: `Cleo Okafor (${short})` });
  assert.equal(await seller.locator("#to-name").inputValue(), "Cleo Okafor");
  await seller.locator("#to-person").selectOption({ label: "You" });
  assert.equal(await seller.locator("#to-name").inputValue(), "", "a name does not stay with another person");
  await seller.locator("#to-person").selectOption(party);
  await seller.locator("input[type=file]").setInputFiles({ name: "deed.txt", mimeType: "", buffer: Buffer.from("x") });
  await seller.locator(".files").getByText("deed.txt").first().waitFor();
  await seller.locator("form.apply button[type=submit]").click();
  await seller.waitForURL("**/applications/*");
  const number = Number(/applications\/(\d+)/.exec(seller.url())?.[1]);
  const { change } = parseStep(decodeBase64Url((await county.admin.application("land", number)).step));
  assert.equal(change.find((one) => one.verb === "move")?.to.party, party);

  await buyer.goto(form);
  await buyer.locator("#to-person").waitFor();
  assert.deepEqual(await offered(buyer, "to"), ["No one chosen", "You"], "a stranger is not shown the owner's name");
  await seller.goto(`${site}/registers/passkey`);
  await seller.getByRole("button", { name: "Remove Cleo Okafor" }).last().click();
  await seller.getByText("bbbb bbbb").waitFor({ state: "detached" });
});
