// Land is split and merged on the owner's phone, and the page of an old record links to its successors.

import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { test } from "node:test";
import { partyOf } from "@attestry/core/register";
import type { Page } from "playwright-core";
import { defaultStrangerLimits } from "../../../../registers/src/store/state/stranger-quota.ts";
import { createPerson, type Person, startRegister } from "../../../../registers/test-kit/register.ts";
import { signerOf } from "../../../../server/test-kit/notary.ts";
import {
  builtPortal,
  checkAccessibility,
  checkNoSideways,
  openBrowser,
  openPage,
  screenshot,
} from "../../../test-kit/browser.ts";
import { fill } from "../../../test-kit/office/day.ts";
import { openOwnPhone, openPhone, passkeyHolder } from "../../../test-kit/passkeys.ts";
import { testFile } from "../../../test-kit/records.ts";
import { sessionOf } from "../../../test-kit/staff.ts";

async function look(page: Page, name: string): Promise<void> {
  await checkAccessibility(page);
  await checkNoSideways(page);
  await screenshot(page, name);
}

const square = (east: number, width: number): object => {
  const corners = [
    [0, 0],
    [width, 0],
    [width, 20],
    [0, 20],
    [0, 0],
  ].map(([x = 0, y = 0]) => [2_600_000 + east + x, 1_200_000 + y]);
  return { type: "Polygon", coordinates: [corners] };
};
/** A survey file as an office would supply it: the office has chosen the name of the parcel number's property. */
const survey = testFile(
  "survey.geojson",
  new TextEncoder().encode(
    JSON.stringify({
      type: "FeatureCollection",
      features: [
        { type: "Feature", properties: { PARZ_NR: "P1a" }, geometry: square(0, 20) },
        { type: "Feature", properties: { PARZ_NR: "P1b" }, geometry: square(20, 13) },
      ],
    }),
  ),
);
const deed = testFile("deed.txt", new TextEncoder().encode("Ana sells a part of her garden.\n"));

test("an owner splits a title and merges it with another, and each record links to the others", async (t) => {
  if ((await openBrowser(t)) === undefined) return;
  const { server, registrar, approve, officer, surveyor } = await startRegister(t, {
    portal: await builtPortal(),
    strangerLimits: { ...defaultStrangerLimits, maxWaitingPerRecord: 1 },
  });
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const owner = { name: "Ana Moreau", key: partyOf(signerOf(privateKey).publicKey), share: [1, 1] } as const;
  const [buyer, bank] = [createPerson(), createPerson()];
  const entries = [{ kind: "mortgage", name: "Kent Bank", key: bank.party, amount: 25_000_000, currency: "EUR" }];
  const fields = { place: "Mill Lane 3" };
  await registrar.importRecords("land", {
    records: [
      { number: "KT1", holders: [owner], parcels: [{ number: "P1", area: 660 }], entries, fields },
      { number: "KT2", holders: [owner], parcels: [{ number: "P2", area: 1200 }] },
    ],
  });
  const site = server.url.replace("127.0.0.1", "localhost");
  const phone = await openPhone(t, `${site}/registers/passkey`, { passkey: privateKey });
  await phone.getByRole("button", { name: "Use an existing passkey" }).click();
  await phone.locator(".own-passkey").waitFor();

  /** The owner approves the application whose page is open, and then each of `others` approves it. */
  const sign = async (...others: Person[]): Promise<void> => {
    await phone.getByRole("button", { name: "Approve with your passkey" }).click();
    await phone.getByRole("heading", { name: "You have approved" }).first().waitFor();
    const number = Number(/applications\/(\d+)/.exec(phone.url())?.[1]);
    assert.equal((await approve(await registrar.application("land", number), ...others)).state, "registered");
  };

  await phone.goto(`${site}/registers/land/records/KT1`);
  await phone.getByText("EUR 250,000.00").first().waitFor();
  await phone.getByRole("link", { name: "Apply for a change" }).click();
  await phone.getByRole("link", { name: "Division of the land" }).click();
  await phone.getByText("Leave it empty, and the agency assigns one.").first().waitFor();
  await phone.locator("#part-0").fill("KT1a");
  await phone.locator("#part-0-parcel-0").fill("P1a");
  await phone.locator("#part-0-area-0").fill("400");
  await phone.locator("#part-1").fill("KT2");
  await phone.locator("#part-1-parcel-0").fill("P1b");
  await phone.locator("#part-1-area-0").fill("260 m²");
  await phone.getByText("660 m² of 660 m² are in the new records").waitFor();
  await phone.locator("#part-1-held").selectOption("others");
  await fill(phone, "part-1-holder-0-code", buyer.party);
  await phone.locator("#part-1-holder-0-name").fill("Ben Diaz");
  await phone.locator("input[type=file]").first().setInputFiles(survey);
  await phone.getByText("The file has the outlines of 2 of 2 parcels.").waitFor();
  await phone.locator("input[type=file]").last().setInputFiles(deed);
  await phone.getByLabel("Map of parcel P1b").waitFor();
  await phone.getByRole("button", { name: "Apply" }).click();
  await phone.getByText("This number has already been used. Choose another.").waitFor(); // the form keeps its input
  await phone.locator("#part-1").fill("KT1b");
  await look(phone, "apply-split-phone");
  await phone.getByRole("button", { name: "Apply" }).click();
  await phone.getByRole("heading", { name: "Your approval is needed" }).waitFor();
  await phone.getByLabel("Map of parcel P1b").waitFor();
  await phone.getByText("Ben Diaz").first().waitFor();
  await look(phone, "approve-split-phone");
  await sign(buyer, surveyor, officer);

  await phone.goto(`${site}/registers/land/records/KT1`);
  await phone.getByText("This record is closed. It continues in").waitFor();
  await look(phone, "record-split-phone");
  await phone.getByRole("link", { name: "KT1a" }).first().click();
  await phone.getByText("Created from KT1").waitFor();
  await phone.getByLabel("Map of parcel P1a").waitFor();

  await phone.getByRole("link", { name: "Apply for a change" }).click();
  await phone.getByRole("link", { name: "Joining of titles" }).click();
  await phone.getByLabel("Number", { exact: true }).fill("KT9");
  await phone.getByRole("button", { name: "Add this record" }).click();
  await phone.getByText("There is no record with this number, or it is not public.").waitFor();
  await phone.getByLabel("Number", { exact: true }).fill("KT2");
  await phone.getByLabel("Number", { exact: true }).press("Enter");
  await phone.getByText("1,600 m² of 1,600 m² are in the new records").waitFor();
  await phone.locator("#part-0").fill("KT3");
  const isHeldBack = await phone
    .locator("input[type=file]")
    .last()
    .evaluate(async (input: HTMLInputElement) => {
      for (const name of ["plan.txt", "consent.txt"]) {
        const dropped = new DataTransfer();
        dropped.items.add(new File([name], name));
        input.files = dropped.files;
        input.dispatchEvent(new Event("change", { bubbles: true }));
      }
      await Promise.resolve(); // lets the page render
      return input.form?.querySelector<HTMLButtonElement>("[type=submit]")?.disabled;
    });
  assert.equal(isHeldBack, true, "the form is not sent while a document is being read");
  for (const name of ["plan.txt", "consent.txt"]) await phone.locator(".files bdi", { hasText: name }).waitFor();
  await phone.locator(".outlook .approvals").waitFor();
  await look(phone, "apply-merge-phone");
  await phone.getByRole("button", { name: "Apply" }).click();
  await phone.getByRole("heading", { name: "Your approval is needed" }).waitFor();
  const number = Number(/applications\/(\d+)/.exec(phone.url())?.[1]);
  await approve(await registrar.application("land", number), surveyor);

  // A registrar sees the application on their list, and on the page of either record.
  const staff = await sessionOf(server, "Olga", "registrar");
  const desk = await openPage(t, `${server.url}/registers/land/work`, { ...staff, locale: "es" });
  assert.ok(desk);
  await desk.getByRole("link", { name: "Unión de propiedades" }).waitFor();
  await look(desk, "work-merge-es");
  await desk.goto(`${server.url}/registers/land/records/KT2`);
  await desk.getByRole("link", { name: "Unión de propiedades" }).click();
  await desk.getByText("Kent Bank").first().waitFor();
  await look(desk, "application-merge-es");
  await sign(bank, officer);
  await desk.goto(`${server.url}/registers/land/records/KT3`);
  await desk.getByText("Procede de KT1a, KT2").waitFor();
  assert.deepEqual(await desk.locator(".holders .who").allInnerTexts(), ["Ana Moreau"]);
  await look(desk, "record-merged-es");

  // Somebody who is neither a holder, an official nor the heir applies for an inheritance, and learns who acts next.
  // The first application is pending at once. The second is past the limit for strangers, and stays unlisted.
  for (const progress of [
    "Approvals can be given until",
    "It becomes pending once an official, an owner or a lender approves it too.",
  ]) {
    const outsider = await openOwnPhone(t, `${site}/registers/land/apply?record=KT3&step=inherit`, passkeyHolder());
    await fill(outsider, "to-code", buyer.party);
    await outsider.locator("input[type=file]").last().setInputFiles(deed);
    await outsider.getByRole("button", { name: "Apply" }).click();
    await outsider.getByRole("button", { name: "Approve with your passkey" }).click();
    await outsider.getByRole("heading", { name: "You have approved" }).waitFor();
    await outsider.getByText(progress).waitFor();
    await outsider.getByText("Still to approve: The registrar; A second registrar.").waitFor();
    assert.equal(await outsider.getByText("Your approval is needed").count(), 0);
  }
});
