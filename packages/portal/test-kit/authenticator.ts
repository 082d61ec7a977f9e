/** Chromium's virtual authenticator (Web Authentication §11). */
import { type KeyObject, randomBytes } from "node:crypto";
import type { Page } from "playwright-core";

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
