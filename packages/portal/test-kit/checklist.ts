/** The checklist in Administration. */
import type { Locator, Page } from "playwright-core";

/** Unfolds a task, unless it is open. */
export async function openTask(page: Page, check: string): Promise<Locator> {
  const task = page.locator(`[data-check="${check}"]`);
  if ((await task.locator("> details").getAttribute("open")) === null)
    await task.locator("> details > summary").click();
  return task;
}
