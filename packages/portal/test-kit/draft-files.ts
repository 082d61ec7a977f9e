/** What a browser does to the files of drafts. */
import type { Page } from "playwright-core";

/** Deletes the site's databases, as a browser may when the disk fills up. */
export async function evictDatabases(page: Page): Promise<void> {
  const debug = await page.context().newCDPSession(page);
  await debug.send("Storage.clearDataForOrigin", { origin: new URL(page.url()).origin, storageTypes: "indexeddb" });
}
