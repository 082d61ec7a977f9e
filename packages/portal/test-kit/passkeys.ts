/** People with phones that have passkeys: Chromium's virtual authenticator (Web Authentication §11). */
import assert from "node:assert/strict";
import { generateKeyPairSync, type KeyObject, randomBytes } from "node:crypto";
import type { TestContext } from "node:test";
import { partyOf, signApproval } from "@attestry/core/register";
import type { Page } from "playwright-core";
import { signerOf } from "../../server/test-kit/notary.ts";
import type { Person } from "../../server/test-kit/register.ts";
import { type OpenOptions, openPage } from "./browser.ts";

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

export interface Authenticator {
  /** Replaces the authenticator's passkeys with this one, or removes them all. */
  hold(passkey: KeyObject | undefined): Promise<void>;
  /** The private key of the authenticator's first passkey: PKCS #8, in base64. */
  privateKey(): Promise<string>;
}

/** Gives the open page an authenticator whose user always confirms. */
export async function addAuthenticator(page: Page): Promise<Authenticator> {
  const device = await page.context().newCDPSession(page);
  await device.send("WebAuthn.enable");
  const { authenticatorId } = await device.send("WebAuthn.addVirtualAuthenticator", {
    options: {
      protocol: "ctap2",
      transport: "internal",
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
      automaticPresenceSimulation: true,
    },
  });
  return {
    async hold(passkey) {
      await device.send("WebAuthn.clearCredentials", { authenticatorId });
      if (passkey === undefined) return;
      const credential = {
        credentialId: randomBytes(16).toString("base64"),
        isResidentCredential: true,
        rpId: new URL(page.url()).hostname,
        privateKey: passkey.export({ type: "pkcs8", format: "der" }).toString("base64"),
        userHandle: randomBytes(16).toString("base64"),
        signCount: 1,
      };
      await device.send("WebAuthn.addCredential", { authenticatorId, credential });
    },
    privateKey: async () =>
      (await device.send("WebAuthn.getCredentials", { authenticatorId })).credentials[0]?.privateKey ?? "",
  };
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
  const code = await page.locator(".own-passkey__code").innerText();
  return code.replaceAll(/\s/g, "");
}
