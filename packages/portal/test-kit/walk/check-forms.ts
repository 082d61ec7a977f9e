/** Types into every form of the open page, and checks that neither an ended session nor a reload loses the input. */
import type { Page } from "playwright-core";
import type { Role } from "../../../notary/src/access/roles.ts";
import { endSession, signInElsewhere } from "../staff.ts";
import type { BusyCounty } from "./busy-county.ts";

/** Fields that must never be stored, by their ids: they may hold a secret. */
const secretField = /^(invitation|issuer-what|new-key-.*|key-.*)$/;
/** Fields whose text is not work that waits to be sent: filters, trials, and names on their way into a list. */
const passingField = /^(begin|new-exemption|example-.*|.*-new)$/;

interface TypedField {
  readonly id: string;
  readonly value: string;
}

export interface FormCheck {
  readonly fieldCount: number;
  readonly faults: readonly string[];
}

/** Runs in the page. Opens what is collapsed, and lists the fields for free text that are not part of a search. */
function listTextFields(): TypedField[] {
  for (const details of document.querySelectorAll("main details")) details.setAttribute("open", "");
  return [...document.querySelectorAll<HTMLInputElement>("main :is(input, textarea)[id]:enabled:not([readonly])")]
    .filter((control) => /^(text|textarea|email)$/.test(control.type) && control.closest("[role=search]") === null)
    .filter((control) => control.checkVisibility({ visibilityProperty: true }))
    .map(({ id, value }) => ({ id, value }));
}

/** Runs in the page. */
function type({ id, value }: TypedField): void {
  const control = document.getElementById(id) as HTMLInputElement | null;
  if (control === null) return;
  control.value = value;
  control.dispatchEvent(new Event("input", { bubbles: true }));
}

/**
 * @param settle waits until the page is at rest
 * @param isSampled is asked only about a page that has fields
 */
export async function checkForms(
  { server, sessionFor }: BusyCounty,
  roles: readonly Role[],
  page: Page,
  settle: () => Promise<void>,
  isSampled: () => boolean,
): Promise<FormCheck> {
  const readFields = async (): Promise<TypedField[]> => {
    await page.evaluate(listTextFields);
    await settle(); // some parts are rendered only once they are open
    return page.evaluate(listTextFields);
  };
  const fields = await readFields();
  if (fields.length === 0 || !isSampled()) return { fieldCount: 0, faults: [] };
  for (const [index, { id }] of fields.entries()) await page.evaluate(type, { id, value: `4711${index}` });
  const typed = (await readFields()).filter(({ value }) => value.startsWith("4711"));
  // Some ids change with each load, but each text is unique.
  const findMissing = (present: readonly TypedField[]): string[] =>
    typed.filter(({ value }) => !present.some((field) => field.value === value)).map(({ id }) => id);

  await endSession(server, page);
  await page.evaluate(() => new BroadcastChannel("attestry-session").postMessage("signed-in")); // makes the page ask
  const dialog = page.getByRole("alertdialog", { name: "Your session has ended" });
  await dialog.waitFor();
  const readable = await page.evaluate(() => document.querySelector("main")?.innerText.trim());
  const shown = await page.evaluate(listTextFields);
  await signInElsewhere(page, await sessionFor(roles));
  await dialog.waitFor({ state: "detached" });
  const lostBySignIn = findMissing(await readFields());

  await page.reload();
  await page.locator("h1").waitFor();
  await settle();
  const lostByReload = findMissing(await readFields());
  const discard = page.getByRole("button", { name: "Discard it and start over" });
  if (await discard.isVisible()) await discard.click();
  await settle();
  const lostByDiscarding = findMissing(await readFields());
  const ids = typed.map(({ id }) => id);
  const faults = [
    ...(readable === "" && shown.length === 0 ? [] : ["can be read behind the sign-in"]),
    ...lostBySignIn.map((id) => `loses #${id} when the session ends`),
    ...lostByReload
      .filter((id) => !secretField.test(id) && !passingField.test(id))
      .map((id) => `loses #${id} in a reload`),
    ...ids.filter((id) => secretField.test(id) && !lostByReload.includes(id)).map((id) => `stores the secret #${id}`),
    ...ids.filter((id) => !lostByDiscarding.includes(id)).map((id) => `keeps #${id} after it was discarded`),
  ];
  return { fieldCount: typed.length, faults };
}
