/** Helpers for the test scenarios that play through a day at a registry office. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import type { Locator, Page } from "playwright-core";
import type { Mail } from "../../../notary/test-kit/mail.ts";
import type { PasskeyHolder } from "../passkeys.ts";
import { type TestFile, testFile } from "../records.ts";
import type { Device } from "./device.ts";
import type { Office } from "./office.ts";

export interface Day extends Office {
  /** A citizen's device, with no account. */
  readonly phone: Device;
  /** The officer's device. Her session has only the role registrar. */
  readonly desk: Device;
  /** Whether to also run the steps that are the same in every office, such as verifying documents. */
  readonly isThorough: boolean;
  /** Checks a page's accessibility and width. */
  look(page: Page, name: string): Promise<void>;
}

export const press = (page: Page, name: string): Promise<void> =>
  page.getByRole("button", { name, exact: true }).click();
export const follow = (page: Page, name: string): Promise<void> =>
  page.getByRole("link", { name, exact: true }).first().click();
export const heading = (page: Page, name: string): Promise<void> =>
  page.getByRole("heading", { name }).first().waitFor();
export const sees = (page: Page, text: string | RegExp): Promise<void> => page.getByText(text).first().waitFor();

/** The link that the open application offers for its other approvers. */
export const sharedLinkOn = async (page: Page): Promise<string> =>
  (await page.locator(".hand-over__link").textContent()) ?? assert.fail();

/** Approves the application whose page is open. */
export async function approve(page: Page, becomes = "You have approved"): Promise<void> {
  await press(page, "Approve with your passkey");
  await heading(page, becomes);
}

/** Approves somebody else's application, which is offered only once its names and documents are shown. */
export async function showAndApprove(page: Page): Promise<void> {
  await heading(page, "First see what you decide");
  assert.equal(await page.getByRole("button", { name: /^Approve/ }).count(), 0);
  await press(page, "Show with your passkey");
  await approve(page);
}

/** Finds the application under "My records", as somebody without an account does, and approves it. */
export async function approveAwaiting(
  { phone }: Day,
  who: PasskeyHolder,
  step: string,
  becomes?: string,
): Promise<void> {
  await phone.open(who, "/registers/mine");
  await press(phone.page, "Show with your passkey");
  await phone.page
    .getByRole("region", { name: "What awaits you" })
    .getByRole("link", { name: step, exact: true })
    .click();
  await approve(phone.page, becomes);
}

/** The officer finds the application on her work list, and approves it. */
export async function approveAtDesk(
  { desk, people }: Day,
  register: string,
  step: string,
  becomes = "Registered",
): Promise<void> {
  await desk.open(people.officer, `/registers/${register}/work?mine`);
  await follow(desk.page, step);
  await approve(desk.page, becomes);
}

/** Clicks a link or button, and returns the downloaded file. */
export async function save(control: Locator): Promise<TestFile> {
  const [download] = await Promise.all([control.page().waitForEvent("download"), control.click()]);
  return testFile(download.suggestedFilename(), readFileSync(await download.path()));
}

/** The first URL in a mail that contains this text. */
export function linkIn({ body }: Mail, part: string): string {
  const link = body.split("\n").find((line) => line.startsWith("http") && line.includes(part));
  assert.ok(link, body);
  return link;
}

/** Drops files on the front page, and waits for that verdict. */
export async function verify({ phone, isThorough }: Day, files: readonly TestFile[], outcome: string): Promise<void> {
  if (!isThorough) return;
  await phone.open(undefined, "/");
  await phone.page
    .locator(".file-drop input")
    .first()
    .setInputFiles([...files]);
  await phone.page.locator(`.verdict[data-outcome="${outcome}"]`).waitFor();
}

/** Types into a field, or selects an option in it. */
export async function fill(page: Page, id: string, value: string): Promise<void> {
  const field = page.locator(`[id="${id}"]`);
  await field.evaluate((input) => input.closest("details")?.setAttribute("open", ""));
  await ((await field.evaluate(({ tagName }) => tagName)) === "SELECT" ? field.selectOption(value) : field.fill(value));
}

export const paper: TestFile = testFile("paper.txt", new TextEncoder().encode("signed and sealed\n"));

/** Drops the supporting document on the open form, and waits until it is read. */
export async function attach(page: Page, file: TestFile = paper): Promise<void> {
  await page.locator("form.apply input[type=file]").last().setInputFiles(file);
  await page.locator(".files").getByText(file.name).first().waitFor();
}
