// The pages of registers, for everybody and for registrars.

import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { type TestContext, test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { partyOf, signApproval } from "@attestry/core/register";
import type { Page } from "playwright-core";
import { createPerson, startRegister } from "../../../../registers/test-kit/register.ts";
import { signerOf, type TestServer } from "../../../../server/test-kit/notary.ts";
import {
  builtPortal,
  checkAccessibility,
  checkNoSideways,
  openBrowser,
  openPage,
  screenshot,
  startPortal,
  tabTo,
} from "../../../test-kit/browser.ts";
import { fill } from "../../../test-kit/office/day.ts";
import { openPhone } from "../../../test-kit/passkeys.ts";
import { testFile } from "../../../test-kit/records.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

const deed = testFile("deed.txt", new TextEncoder().encode("Ana sells a quarter.\n"));

async function look(page: Page, name: string): Promise<void> {
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, name);
}

/** Two neighbours' titles, as an older register had them. */
async function startLand(t: TestContext): Promise<TestServer> {
  const server = await startPortal(t);
  const corners = [
    [7.4391, 46.9512],
    [7.4397, 46.9514],
    [7.4399, 46.9509],
    [7.4395, 46.9507],
    [7.4391, 46.9512],
  ];
  const geometry = JSON.stringify({ type: "Polygon", coordinates: [corners] });
  const half = [1, 2] as const;
  await createRegisterClient({ url: server.url, token: server.token }).importRecords("land", {
    records: [
      {
        number: "KT4711",
        holders: [
          { name: "A. Moreau", share: half },
          { name: "<img src=x>", share: half },
        ],
        parcels: [{ number: "02-022-003", area: 1847 }],
        fields: { geometry, place: "Mill Lane 3" },
      },
      { number: "KT4712", holders: [{ name: "C. Diaz", share: [1, 1] }], parcels: [{ number: "02-022-004" }] },
    ],
  });
  return server;
}

test("anybody finds a title by its number or parcel, and sees its current state; only registrars see names", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const server = await startLand(t);
  const page = await openPage(t, server.url);
  assert.ok(page);
  await page.getByRole("link", { name: "Land and other public records" }).click();
  await page.getByText("2 records").waitFor();
  await look(page, "registers");
  await tabTo(page, "#record");
  await page.keyboard.type("kt47");
  await page.keyboard.press("Enter");
  await page.getByRole("link", { name: "KT4712" }).waitFor();
  await look(page, "registers-found");
  await page.getByLabel("Number, parcel or place").fill("mill lane 3");
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByRole("link", { name: "KT4711" }).click();
  await page.getByLabel("Map of parcel 02-022-003").waitFor();
  await page.getByText(/Proof of registration \d+/).waitFor();
  await page.getByRole("heading", { level: 1, name: "Mill Lane 3" }).waitFor();
  assert.doesNotMatch(await page.locator("main").innerText(), /Moreau/);
  assert.deepEqual(await page.locator(".holders__share").allInnerTexts(), ["1/2", "1/2"]);
  await page.getByRole("heading", { name: "Follow this record" }).waitFor();
  await look(page, "register-record");
  await page.goto(`${server.url}/registers/land/records/KT9`);
  await page.getByText("There is no record with this number, or it is not public.").waitFor();

  const registrar = await openPage(t, `${server.url}/registers/land/records/KT4711?lang=es`, {
    width: "phone",
    ...(await sessionOf(server, "Ana", "registrar")),
  });
  assert.ok(registrar);
  await registrar.getByText("A. Moreau", { exact: true }).waitFor();
  await registrar.getByText("<img src=x>", { exact: true }).waitFor();
  await registrar.getByRole("heading", { name: "Mill Lane 3" }).waitFor();
  await registrar.getByRole("button", { name: "Expedir un extracto" }).click();
  const [pdf] = await Promise.all([
    registrar.waitForEvent("download"),
    registrar.getByRole("link", { name: "Extracto (PDF)" }).click(),
  ]);
  assert.equal(pdf.suggestedFilename(), "land-KT4711.pdf");
  await look(registrar, "register-record-phone-es");
});

test("an objection gives a reason and blocks the application, and a registrar ends both", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  let late = 25 * 86_400_000; // until it is reset, applications are dated weeks ago
  const { server, ownTitle, apply, surveyor } = await startRegister(t, {
    portal: await builtPortal(),
    clock: () => Date.now() - late,
  });
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const signer = signerOf(privateKey);
  const owner = { party: partyOf(signer.publicKey), sign: (hash: string) => signApproval(hash, signer) };
  await ownTitle("KT1", owner);
  const claimant = createPerson();
  const change = [{ verb: "add", kind: "notice", party: claimant.party }] as const;
  await ownTitle("KT2", surveyor);
  const mortgage = [{ verb: "add", kind: "mortgage", party: claimant.party }] as const;
  await apply({ record: "KT2", name: "charge", change: mortgage }, surveyor);
  late = 0;
  const { application } = await apply({ record: "KT1", name: "notify", change }, claimant);

  const site = server.url.replace("127.0.0.1", "localhost");
  const phone = await openPhone(t, `${site}/registers/passkey`, { passkey: privateKey });
  await phone.getByRole("button", { name: "Use an existing passkey" }).click();
  assert.equal(await phone.locator(".own-passkey__code").textContent(), owner.party);
  await phone.goto(`${site}/registers/land/applications/${application}`);
  await phone.getByText("No owner, lender or officer has signed this application").waitFor();
  await phone.getByText("I object").waitFor();
  await look(phone, "application-withheld-phone");
  await phone.getByRole("button", { name: "Show with your passkey" }).click();
  await phone.getByRole("heading", { name: "Your approval is not needed" }).waitFor();
  await phone.getByRole("button", { name: "Someone else approves on this device" }).click();
  await phone.getByText("This passkey does not belong to a required approver.").waitFor();
  await phone.getByText("I object").click();
  await phone.getByRole("button", { name: "Object with your passkey" }).click();
  await phone.getByText("Say why.").waitFor();
  await phone.getByLabel("Reason").fill("I owe nothing to anybody");
  await phone.getByRole("button", { name: "Object with your passkey" }).click();
  await phone.getByRole("heading", { name: "Someone objects" }).waitFor();
  await look(phone, "application-objection-phone");

  const registrar = await openPage(
    t,
    `${server.url}/registers/land/work`,
    await sessionOf(server, "Olga", "registrar"),
  );
  assert.ok(registrar);
  await registrar.getByText("Someone objects.").waitFor();
  await registrar.getByText("It expires soon.").waitFor();
  await look(registrar, "work");
  await registrar.getByRole("link", { name: "Notice" }).click();
  await registrar.getByText("Passkeys work at only one URL").waitFor(); // the page is open at 127.0.0.1
  await registrar.locator("summary", { hasText: "Dismiss the objection" }).click();
  await registrar.getByLabel("Reason").first().fill("a notice takes nothing from the owner");
  await registrar.getByRole("button", { name: "Dismiss the objection" }).click();
  await registrar.getByRole("heading", { name: "Someone objects" }).waitFor({ state: "detached" });
  await registrar.locator("summary", { hasText: "Refuse as the registrar" }).click();
  await registrar.getByLabel("Reason").fill("the claim is not signed");
  await registrar.getByRole("button", { name: "Refuse", exact: true }).click();
  await registrar.getByRole("heading", { name: "Refused" }).waitFor();
  await registrar.getByText("the claim is not signed").waitFor();
});

test("when the record changes under an open form, the form keeps what was typed and says who cannot approve yet", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, registrar, apply, officer } = await startRegister(t, { portal: await builtPortal() });
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const signer = signerOf(privateKey);
  const owner = { party: partyOf(signer.publicKey), sign: (hash: string) => signApproval(hash, signer) };
  const [buyer, other] = [createPerson(), createPerson()];
  const half = [1, 2] as const;
  const holders = [
    { name: "Ben Diaz", share: half },
    { name: "Ana Moreau", key: owner.party, share: half },
  ];
  await registrar.importRecords("land", { records: [{ number: "KT1", holders }] });

  const site = server.url.replace("127.0.0.1", "localhost");
  const phone = await openPhone(t, `${site}/registers/passkey`, { passkey: privateKey });
  await phone.getByRole("button", { name: "Use an existing passkey" }).click();
  await phone.locator(".own-passkey").waitFor();
  await phone.goto(`${site}/registers/land/apply?record=KT1&step=transfer`);
  await phone.locator("#share-of").fill("1/4");
  await fill(phone, "to-code", buyer.party);
  await phone.locator("#to-name").fill("Cleo Okafor");
  await phone.locator("#kind").selectOption("mortgage");
  await fill(phone, "whose-code", other.party);
  await phone.locator("#whose-name").fill("Kent Bank");
  await phone.locator("#amount").fill("€250,000");
  await phone.locator("input[type=file]").setInputFiles(deed);
  await phone.getByText("A registrar has to add it before you apply.").waitFor();
  await phone.locator("#kind").selectOption({ label: "None" });

  const change = [{ verb: "move", from: { party: owner.party }, to: { party: other.party }, share: [1, 4] }] as const;
  assert.equal((await apply({ record: "KT1", name: "transfer", change }, owner, other, officer)).state, "registered");
  await phone.getByRole("button", { name: "Apply" }).click();
  await phone.getByText("The record has changed since this application was made.").waitFor();
  assert.equal(await phone.locator("#from option:checked").innerText(), "1/4: you");
  await phone.getByRole("button", { name: "Apply" }).click();
  await phone.getByRole("heading", { name: "Your approval is needed" }).waitFor();
  await phone.getByText("Cleo Okafor").first().waitFor();

  // The form also stays when its step has become impossible: the mortgage was discharged meanwhile.
  const charged = {
    holders: [{ name: "C. Diaz", share: [1, 1] }],
    entries: [{ kind: "mortgage", key: owner.party }],
  } as const;
  await registrar.importRecords("land", { records: [{ number: "KT2", ...charged }] });
  await phone.goto(`${site}/registers/land/apply?record=KT2&step=discharge`);
  const mortgage = phone.getByRole("checkbox");
  await mortgage.check();
  const { entries } = await registrar.record("land", "KT2");
  const ends = entries.map(({ id }) => ({ verb: "end", entry: id }) as const);
  assert.equal((await apply({ record: "KT2", name: "discharge", change: ends }, owner, officer)).state, "registered");
  await phone.getByRole("button", { name: "Apply" }).click();
  await phone.getByText("The record has changed since this application was made.").waitFor();
  assert.ok(await mortgage.isChecked());
});
