/** A custodian's casework in the portal. Each function takes a page of somebody with that role, and waits for the result. */
import type { Page } from "playwright-core";

const at = (page: Page, path: string): string => new URL(path, page.url()).href;

/** Carries out one act on what is selected, or on the open record. @param fields the texts to type, by their labels */
export async function carryOut(page: Page, act: string, fields: Readonly<Record<string, string>>): Promise<void> {
  const panel = page.locator(`.act[data-act=${act}]`);
  await panel.locator("summary").click();
  for (const [label, text] of Object.entries(fields)) await panel.getByLabel(label, { exact: true }).fill(text);
  const form = await panel.elementHandle();
  await panel.locator("button[type=submit]").click();
  await form?.waitForElementState("hidden"); // success replaces the form
}

/** Selects everything in the open list. */
export async function selectAll(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Select all" }).click();
  await page.locator("#selected").waitFor();
}

/** Opens the case's page, with its exhibits listed. */
export async function openCase(page: Page, number: string): Promise<void> {
  await page.goto(at(page, `/vault/cases?${new URLSearchParams({ number })}`));
  await page.locator("tbody tr").first().waitFor();
}

/** Files everything that a search finds in a case, and opens the case's page. @param search such as `device=unit-12` */
export async function makeCase(page: Page, number: string, search = ""): Promise<void> {
  await page.goto(at(page, `/vault?${search}`));
  await selectAll(page);
  await carryOut(page, "file", { "Case number": number });
  await openCase(page, number);
}

export async function closeCase(page: Page, number: string): Promise<void> {
  await openCase(page, number);
  await page.getByRole("button", { name: "Close the case" }).click();
  await page.getByRole("button", { name: "Reopen the case" }).waitFor();
}

/**
 * Approves everything that is due: exhibits of a class with a retention that is over. Seven days later by the notary's
 * clock, `POST /v1/vault/sweep` erases them.
 */
export async function approveDue(page: Page, purpose: string): Promise<void> {
  await page.goto(at(page, "/vault/disposal"));
  await selectAll(page);
  await carryOut(page, "approve", { Purpose: purpose });
  await page.getByText("Nothing is due.").waitFor();
}

/** The text of each row in the list of what was destroyed, once it says by whose decision. */
export async function listDestroyed(page: Page): Promise<string[]> {
  await page.goto(at(page, "/vault/disposal?list=erased"));
  const rows = page.locator("tbody tr");
  await rows.first().waitFor();
  for (const row of await rows.all()) await row.getByText("by decision of").waitFor();
  return rows.allInnerTexts();
}
