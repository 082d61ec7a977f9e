/** One simulated device that people use one after another. That is much cheaper than a browser context for each. */
import assert from "node:assert/strict";
import { createPrivateKey } from "node:crypto";
import type { TestContext } from "node:test";
import type { Page } from "playwright-core";
import { type OpenOptions, openPage } from "../browser.ts";
import { addAuthenticator, type PasskeyHolder, passkeyHolder } from "../passkeys.ts";

export interface Device {
  readonly page: Page;
  /**
   * Opens an address as if on that person's own device: it has their passkey, and no data of anybody else.
   * @param who undefined for somebody without a passkey
   * @param pass a pass that they have shown in this tab
   */
  open(who: PasskeyHolder | undefined, address: string, pass?: string): Promise<void>;
  /** Lets another person's passkey answer the page's next request, without reloading the page. */
  lend(who: PasskeyHolder): Promise<void>;
  /** The person whose passkey was just created on the page. */
  created(): Promise<PasskeyHolder>;
}

/** A page that sends no request to the notary. Navigating through it discards the previous page's state. */
const blank = "/registers/alerts";

export async function openDevice(t: TestContext, site: string, options: OpenOptions = {}): Promise<Device> {
  const page = await openPage(t, site + blank, { width: "phone", ...options });
  assert.ok(page);
  const authenticator = await addAuthenticator(page);
  const navigate = (address: string): Promise<void> =>
    page.evaluate((to) => {
      history.pushState(null, "", to);
      dispatchEvent(new PopStateEvent("popstate"));
    }, address);
  const blankHeading = page.locator("h1", { hasText: "Alerts by email" });
  return {
    page,
    async open(who, address, pass) {
      await navigate(blank);
      await blankHeading.waitFor({ state: "attached" });
      await authenticator.hold(who?.passkey);
      const passkeys = JSON.stringify(who === undefined ? [] : [{ party: who.party, name: "Own" }]);
      await page.evaluate(
        ([own = "", shown]) => {
          localStorage.setItem("attestry.passkeys", own);
          sessionStorage.clear();
          if (shown) sessionStorage.setItem("attestry.pass", `${Date.now() / 1000 + 1500} ${shown}`);
        },
        [passkeys, pass ?? ""],
      );
      if (address.includes(blank)) await page.evaluate((to) => location.assign(to), new URL(address).hash);
      else await navigate(address);
    },
    lend: ({ passkey }) => authenticator.hold(passkey),
    async created() {
      const key = Buffer.from(await authenticator.privateKey(), "base64");
      return passkeyHolder(createPrivateKey({ key, format: "der", type: "pkcs8" }));
    },
  };
}

/** The number of the application whose page is open. */
export function applicationOn(page: Page): number {
  return Number(/applications\/(\d+)/.exec(page.url())?.[1]);
}
