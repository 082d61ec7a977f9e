/** Members of staff without a real browser: each has cookies, and a passkey that signs as a phone does. */
import { generateKeyPairSync } from "node:crypto";
import { createStaffClient, type SignWithPasskey, type StaffClient } from "@attestry/core/internal/staff-client";
import { type Hash, type PasskeyApproval, partyOf, type RegisterParty, writeApproval } from "@attestry/core/register";
import { approveByPhone, type Said } from "../../../core/test-kit/passkey.ts";
import { signerOf } from "../../../server/test-kit/notary.ts";
import { type Browser, createBrowser } from "./browser.ts";

export interface Member {
  readonly party: RegisterParty;
  readonly browser: Browser;
  /** Sends their cookies and their session's CSRF token, as the portal's pages do. */
  readonly fetch: typeof fetch;
  readonly staff: StaffClient;
  readonly sign: SignWithPasskey;
  approve(hash: Hash, said?: Said): PasskeyApproval;
  session(): Promise<{ readonly signedIn: boolean; readonly name?: string; readonly roles: readonly string[] }>;
}

/**
 * Somebody with a new passkey, who is not signed in.
 * @param page the origin on which it signs, if that is not `url` under the name localhost
 */
export function newMember(url: string, page: string = url.replace("127.0.0.1", "localhost")): Member {
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const phone = { ...signerOf(privateKey), privateKey };
  const browser = createBrowser();
  const session = async () => (await browser.fetch(`${url}/v1/session`)).json();
  const send: typeof fetch = async (address, init) => {
    const headers = new Headers(init?.headers);
    headers.set("accept", "application/json");
    headers.set("origin", url);
    if ((init?.method ?? "GET") !== "GET") headers.set("x-attestry-csrf", (await session()).csrf ?? "");
    return browser.fetch(String(address), { ...init, headers });
  };
  const approve: Member["approve"] = (hash, said) => approveByPhone(phone, page, hash, said);
  return {
    browser,
    approve,
    session,
    party: partyOf(phone.publicKey),
    fetch: send,
    staff: createStaffClient({ url, fetch: send }),
    sign: async (hash) => [writeApproval(approve(hash))],
  };
}

/** Somebody who has accepted the invitation, and is signed in at `url`. */
export async function acceptLink(url: string, link: string, name = ""): Promise<Member> {
  const { origin, hash } = new URL(link);
  const member = newMember(url, origin);
  await member.staff.acceptInvitation(hash.slice(1), name, member.sign);
  return member;
}
