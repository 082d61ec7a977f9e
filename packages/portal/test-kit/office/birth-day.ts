/** A day at a register of births: from a parent's declaration on a phone to the certificate. */
import assert from "node:assert/strict";
import { localize, parseProfile, profileLabelOf } from "@attestry/core/internal/register";
import { countyAt, opening } from "../../../registers/test-kit/county.ts";
import { words as en } from "../../src/words/en/register-application.ts";
import { words as es } from "../../src/words/es/register-application.ts";
import {
  approve,
  approveAtDesk,
  approveAwaiting,
  attach,
  type Day,
  fill,
  follow,
  heading,
  paper,
  press,
  save,
  sees,
  verify,
} from "./day.ts";
import { applicationOn } from "./device.ts";

/** @param language the parent's language; the staff work in English */
export async function declareBirth(day: Day, language: "en" | "es"): Promise<void> {
  const { phone, desk, people, look } = day;
  const { page } = phone;
  const words = { en, es }[language];
  const births = parseProfile((await day.anybody.profile("births")).text);
  const label = (field: string): string => profileLabelOf(births, "fields", field, language);
  const action = (step: string): string => localize(births.steps[step]?.action, language) ?? "";
  const send = async (): Promise<void> => {
    await press(page, words.apply.send);
    await press(page, words.sign.approve);
    await heading(page, words.sign.done.heading);
  };
  await phone.open(undefined, `/?lang=${language}`);
  await follow(page, action("declare"));
  await page.getByLabel(label("name")).fill("Lucía Díaz Núñez");
  const born = new Date(Date.now() - 3 * 86_400_000).toISOString().slice(0, 10);
  // On a ledger, the parent completes the hospital's report. Without a ledger, the parent opens the record.
  const report = {
    about: ["births", "new", "notify"],
    change: [opening],
    set: { "date-of-birth": born },
    assign: true,
  } as const;
  const reported = day.isOnLedger
    ? (await day.settled("births", (await countyAt(day.server).apply(report, people.hospital)).application)).record
    : undefined;
  await (reported === undefined ? fill(page, "set-date-of-birth", born) : fill(page, "notified", reported));
  await fill(page, "set-place-of-birth", "Kent General Hospital");
  await fill(page, "set-sex", "female");
  await page.getByLabel(label("mother")).fill("Inés Núñez");
  await page.getByLabel(label("father")).fill("Ben Díaz");
  await page.getByLabel(words.declarant.name).fill("Inés Núñez");
  assert.equal(await page.locator("#number").count(), 0, "the office assigns the number");
  assert.doesNotMatch(await page.locator("main").innerText(), /deed|mortgage|escritura|hipoteca/i);
  await look(page, `birth-form-${language}`);
  await press(page, words.terms.passkey.create);
  await send();
  await look(page, `birth-declared-${language}`);
  const mother = await phone.created();
  const { record } = await day.registrar.application("births", applicationOn(page));
  assert.equal(record, reported ?? record);
  await phone.open(mother, `/registers/mine?lang=${language}`);
  await press(page, words.terms.identify.showPasskey);
  await heading(page, words.myRecords.pendingApplications);
  await sees(page, "Lucía Díaz Núñez");

  // The registrar finds the declaration by the child's name, and asks for more.
  await desk.open(people.officer, "/registers?in=births&q=lucia+diaz");
  await follow(desk.page, "Declaration of a birth");
  await desk.page.locator("summary", { hasText: "Ask for more" }).click();
  await desk.page.getByLabel("What is needed").fill("the hospital's confirmation");
  await press(desk.page, "Ask the parties");
  await sees(desk.page, "not answered yet");
  await phone.open(mother, `/registers/mine?lang=${language}`);
  await press(page, words.terms.identify.showPasskey);
  await page
    .getByRole("region", { name: words.ownPasskey.awaitingHeading })
    .getByRole("link", { name: profileLabelOf(births, "steps", "declare", language) })
    .click();
  await sees(page, words.sign.asked.text);
  await look(page, `birth-asked-${language}`);
  await press(page, words.documents.add);
  await page.locator("input[type=file]").setInputFiles(paper);
  await sees(page, words.sign.done.text);

  await approveAwaiting(day, people.clerk, "Declaration of a birth", "Accepted");
  await follow(page, `Record ${record}`);
  await follow(page, "Apply for a change");
  await follow(page, "Registration of the birth");
  await sees(page, "Now: Kent General Hospital");
  await press(page, "Apply");
  await approve(page);
  await page.getByRole("region", { name: "What the record says" }).getByText("Kent General Hospital").waitFor();
  await look(page, `birth-registration-${language}`);
  await approveAtDesk(day, "births", "Registration of the birth", "Accepted");

  const showOwn = async (): Promise<void> => {
    await phone.open(mother, `/registers/mine?lang=${language}`);
    await press(page, words.terms.identify.showPasskey);
  };
  await showOwn();
  await page.locator(".own-record", { hasText: "Lucía Díaz Núñez" }).waitFor();
  await follow(page, action("certify"));
  await attach(page);
  await look(page, `birth-order-${language}`);
  await send();
  await approveAwaiting(day, people.clerk, "Birth certificate", "Accepted");
  await showOwn();
  const certificate = await save(
    page.getByRole("button", {
      name: words.terms.documents.certificate(localize(births.certificates["certificate"]?.title, language)),
    }),
  );
  await sees(page, words.terms.documents.done);
  await look(page, `birth-certificate-${language}`);
  if (language === "en") await verify(day, [certificate], "verified");
}
