/** People with phones that have passkeys: Chromium's virtual authenticator (Web Authentication §11). */
import assert from "node:assert/strict";
import { generateKeyPairSync, type KeyObject } from "node:crypto";
import type { TestContext } from "node:test";
import { partyOf, signApproval } from "@attestry/core/register";
import type { Page } from "playwright-core";
import type { Person } from "../../registers/test-kit/register.ts";
import { signerOf } from "../../server/test-kit/notary.ts";
import { addAuthenticator } from "./authenticator.ts";
import { type OpenOptions, openPage } from "./browser.ts";

export { addAuthenticator } from "./authenticator.ts";

export interface PhoneOptions extends OpenOptions {
  /** A passkey (P-256) that was synced from another device. */
  readonly passkey?: KeyObject;
}

/** Opens an address on a separate simulated phone, whose user always confirms. */
export async function openPhone(
  t: TestContext,
  url: string,
  { passkey, ...options }: PhoneOptions = {},
): Promise<Page> {
  const page = await openPage(t, url, { width: "phone", ...options });
  assert.ok(page);
  await (await addAuthenticator(page)).hold(passkey);
  return page;
}

/** A person whose passkey can sign both in the browser and directly in the test. */
export interface PasskeyHolder extends Person {
  readonly passkey: KeyObject;
}

export function passkeyHolder(
  privateKey: KeyObject = generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey,
): PasskeyHolder {
  const signer = signerOf(privateKey);
  const party = partyOf(signer.publicKey);
  return { party, sign: (hash) => signApproval(hash, signer), passkey: privateKey };
}

/** Opens an address on the phone of somebody who has used their passkey there before. */
export function openOwnPhone(
  t: TestContext,
  url: string,
  { party, passkey }: PasskeyHolder,
  { storageState, ...options }: OpenOptions = {},
): Promise<Page> {
  const cookies = storageState?.cookies ?? [];
  const localStorage = [{ name: "attestry.passkeys", value: JSON.stringify([{ party, name: "Own" }]) }];
  const kept = { cookies, origins: [{ origin: new URL(url).origin, localStorage }] };
  return openPhone(t, url, { ...options, passkey, storageState: kept });
}

/** Creates a passkey with the form on the open page, and returns the code that the page shows for it. */
export async function makePasskey(page: Page, name: string): Promise<string> {
  await page.getByLabel("What should it be called?").fill(name);
  await page.getByRole("button", { name: "Create a passkey" }).click();
  const code = await page.locator(".own-passkey__code").textContent();
  return code ?? "";
}
