/** Finds closed names in what a browser shows and keeps. */
import type { Page } from "playwright-core";

/** What the text's runs of base64 hold. */
const decodeBase64In = (text: string): string =>
  (text.match(/[\w-]{16,}/g) ?? []).map((run) => Buffer.from(run, "base64url")).join("\n");

const findIn = (place: string, texts: readonly string[], closed: RegExp): string[] =>
  texts.flatMap((text) => closed.exec(text)?.[0] ?? []).map((name) => `has "${name}" in ${place}`);

/** Runs in the page. Bytes are read as text. */
async function readStorage(): Promise<string[]> {
  const resultOf = <Value>(request: IDBRequest<Value>): Promise<Value> =>
    new Promise((resolve, reject) => {
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error);
    });
  const values: unknown[] = [{ ...localStorage }, { ...sessionStorage }, history.state, document.cookie];
  for (const { name = "" } of await indexedDB.databases()) {
    const database = await resultOf(indexedDB.open(name));
    for (const store of database.objectStoreNames)
      values.push(await resultOf(database.transaction(store).objectStore(store).getAll()));
    database.close();
  }
  for (const name of await caches.keys()) values.push((await (await caches.open(name)).keys()).map(({ url }) => url));
  return values.map((value) =>
    JSON.stringify(value, (_, member) => (member instanceof Uint8Array ? new TextDecoder().decode(member) : member)),
  );
}

/** In the tab's history, which has its last 50 addresses and titles, and in the browser's storage. */
export async function findKeptTraces(page: Page, closed: RegExp): Promise<string[]> {
  // It stays attached, since detaching would also remove the page's virtual authenticator.
  const debug = await page.context().newCDPSession(page);
  const { entries } = await debug.send("Page.getNavigationHistory");
  return [
    ...findIn(
      "the history",
      entries.flatMap(({ url, title }) => [url, decodeBase64In(url), title]),
      closed,
    ),
    ...findIn("the storage", await page.evaluate(readStorage), closed),
  ];
}

/** In the page, even if hidden, and in its fields. */
export async function findShownTraces(page: Page, closed: RegExp): Promise<string[]> {
  const fields = page.locator("input, textarea");
  const values = await fields.evaluateAll((inputs: HTMLInputElement[]) => inputs.map(({ value }) => value));
  return findIn(page.url(), [await page.content(), ...values], closed);
}

export async function signOut(page: Page): Promise<void> {
  const menu = page.locator(".site-header__toggle[aria-expanded=false]");
  if (await menu.isVisible()) await menu.click();
  await Promise.all([page.waitForEvent("load"), page.locator(".site-header__person button").click()]);
}

/** Goes back page by page after a sign-out, and reloads each. */
export async function findTracesBehind(
  page: Page,
  closed: RegExp,
  pageCount: number,
  settle: () => Promise<void>,
): Promise<string[]> {
  const traces: string[] = [];
  for (let count = 0; count < pageCount; count++)
    for (const move of ["goBack", "reload"] as const) {
      await page[move]();
      await page.locator(".site-header__staff").waitFor({ state: "attached" });
      await settle();
      traces.push(...(await findShownTraces(page, closed)));
    }
  return [...traces, ...(await findKeptTraces(page, new RegExp(`${closed.source}|attestry\\.(pass|drafts)\\b`, "i")))];
}
