/** What people do on the pages about staff. It needs no test runner. */
import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import { addAuthenticator } from "./authenticator.ts";

/**
 * Accepts the invitation that the page shows, with a new authenticator. The page is then signed in, at `/staff`.
 * @param name for an invitation that asks for it
 */
export async function createPasskey(page: Page, name?: string): Promise<void> {
  await addAuthenticator(page);
  if (name !== undefined) await page.getByLabel("Your name").fill(name);
  await page.getByRole("button", { name: "Create my passkey" }).click();
  await page.getByRole("heading", { name: /^Welcome, / }).waitFor();
}

export async function goTo(page: Page, path: string): Promise<void> {
  await page.goto(new URL(path, page.url()).href);
}

/** Asks to sign in with the device's passkey. On success the page shows the heading "Welcome, NAME". */
export async function signInWithPasskey(page: Page): Promise<void> {
  await goTo(page, "/staff");
  await page.getByRole("button", { name: "Sign in with your passkey" }).click();
}

/** The link that the page shows. */
export async function shownLink(administrator: Page): Promise<string> {
  const text = await administrator.getByRole("region", { name: /^Invitation: / }).innerText();
  return /https?:\S+#[\w-]{43}/.exec(text)?.[0] ?? assert.fail(text);
}

/** @param roles as the form names them, such as "Registrar" or "Registrar, only: Land register" */
export async function invite(administrator: Page, name: string, roles: readonly string[]): Promise<string> {
  await goTo(administrator, "/admin/people");
  await administrator.getByRole("heading", { name: "Invite a person" }).click();
  await administrator.getByLabel("Name", { exact: true }).fill(name);
  for (const role of roles) {
    const [baseRole, register] = role.split(", only: ");
    const checkbox = administrator.getByRole("checkbox", { name: new RegExp(`^${role}( |$)`) });
    if (register !== undefined && !(await checkbox.isVisible()))
      await administrator.getByText(`${baseRole} for only some registers`).click();
    await checkbox.check();
  }
  await administrator.getByRole("button", { name: "Create the link" }).click();
  return shownLink(administrator);
}

/** Presses one of a person's buttons, such as "Lost passkey", and confirms it. */
export async function actOn(administrator: Page, name: string, label: string): Promise<void> {
  await goTo(administrator, "/admin/people");
  await administrator.getByRole("button", { name: `${label} ${name}`, exact: true }).click();
  if (label === "Lost passkey") await administrator.getByRole("radio", { name: /^No\./ }).check();
  await administrator.getByRole("button", { name: label, exact: true }).click();
}

export async function markAsLeft(administrator: Page, name: string): Promise<void> {
  await actOn(administrator, name, "Has left");
  await administrator.getByText("Done, and in the").waitFor();
}

/**
 * Appoints people, or proposes them once the register has its officers.
 * @param register its title
 * @param picks each office as the page names it, such as "The registrar", with a person's name
 * @returns the register's part of the page
 */
export async function appoint(
  administrator: Page,
  register: string,
  picks: readonly (readonly [office: string, name: string])[],
): Promise<Locator> {
  await goTo(administrator, "/admin/people");
  const offices = administrator.getByRole("region", { name: `Positions: ${register}` });
  await offices.getByText("Change appointments").click();
  for (const [office, label] of picks) await offices.getByLabel(`Add a person: ${office}`).selectOption({ label });
  await offices.getByRole("button", { name: /^(Appoint|Propose the change)$/ }).click();
  await administrator.getByText("Done, and in the").waitFor();
  return offices;
}
