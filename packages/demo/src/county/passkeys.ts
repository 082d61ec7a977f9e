/** The invented people's passkeys. Their key files sign here as a phone would (Web Authentication Level 3, §6.3.3). */
import { createPrivateKey, sign } from "node:crypto";
import { readFileSync } from "node:fs";
import { concatBytes, decodeHex, encodeBase64Url, encodeUtf8, sha256 } from "@attestry/core";
import type { HttpOptions } from "@attestry/core/client";
import { createStaffClient, type SignWithPasskey } from "@attestry/core/internal/staff-client";
import { type PasskeyAssertion, passkeyApproval, writeApproval } from "@attestry/core/register";
import type { DemoContext } from "../stage/demo-context.ts";
import { type CharacterRole, keyFileOf, loadCharacter } from "./county-people.ts";

/** User present and user verified (§6.1), then a counter that stays 0. */
const flagsAndCounter = Uint8Array.of(0x05, 0, 0, 0, 0);

/** What the person's phone would answer on a page of the portal. */
export function createAssertion(context: DemoContext, role: CharacterRole, challenge: Uint8Array): PasskeyAssertion {
  const key = createPrivateKey(readFileSync(context.resolvePath(keyFileOf(role))));
  const { origin, hostname } = new URL(context.publicUrl);
  const authenticatorData = concatBytes(sha256(encodeUtf8(hostname)), flagsAndCounter);
  const clientData = { type: "webauthn.get", challenge: encodeBase64Url(challenge), origin, crossOrigin: false };
  const clientDataJSON = encodeUtf8(JSON.stringify(clientData));
  const signature = sign("sha256", concatBytes(authenticatorData, sha256(clientDataJSON)), key);
  return { authenticatorData, clientDataJSON, signature: new Uint8Array(signature) };
}

/**
 * Signs a member of staff in, as their browser would.
 * @param invitation the secret of their invitation, at their first sign-in
 * @returns how a client reaches the notary in their name
 */
export async function signIn(context: DemoContext, role: CharacterRole, invitation?: string): Promise<HttpOptions> {
  const { url } = context.getAdminConnection();
  const cookies = new Map<string, string>();
  let csrf = "";
  const send: typeof fetch = async (address, init) => {
    const headers = new Headers(init?.headers);
    headers.set("cookie", [...cookies.values()].join("; "));
    headers.set("x-attestry-csrf", csrf);
    headers.set("origin", url);
    const response = await fetch(address, { ...init, headers });
    for (const [pair = ""] of response.headers.getSetCookie().map((cookie) => cookie.split(";")))
      cookies.set(pair.slice(0, pair.indexOf("=")), pair);
    return response;
  };
  const staff = createStaffClient({ url, fetch: send });
  const { publicKey } = (await loadCharacter(context, role)).signer;
  const approve: SignWithPasskey = async (hash) => [
    writeApproval(passkeyApproval(publicKey, createAssertion(context, role, decodeHex(hash)))),
  ];
  await (invitation === undefined ? staff.signIn(approve) : staff.acceptInvitation(invitation, "", approve));
  ({ csrf } = (await (await send(`${url}/v1/session`)).json()) as { csrf: string });
  return { url, fetch: send };
}
