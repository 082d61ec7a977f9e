/** Where passkeys work: on a host name, in a secure context (Web Authentication Level 3, §5.1.3). */
import { isIP } from "node:net";
import { AttestryError } from "@attestry/core";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { FastifyRequest } from "fastify";
import { originOf, type PublicAddress } from "../browser-requests.ts";
import type { StaffInvite } from "./staff-directory.ts";

/** `page` is the origin on which passkeys sign. `problem` says why there is none, and what to do. */
export type PasskeyAddress =
  { readonly page: string; readonly problem?: undefined } | { readonly page?: undefined; readonly problem: string };

const hint =
  "Give the notary a host name with HTTPS, and set it as its public address: --public-url https://notary.example.gov (docs/reference/access.md#where-passkeys-work).";

/** @param url the notary's public address */
export function passkeyAddress(url: string): PasskeyAddress {
  const { protocol, hostname = "", origin } = URL.parse(url) ?? {};
  if (origin === undefined) return { problem: `"${url}" is not an address. ${hint}` };
  if (isIP(hostname.replace(/^\[|\]$/g, "")) !== 0)
    return { problem: `Browsers make no passkeys for a bare IP address such as ${origin}. ${hint}` };
  if (protocol !== "https:" && hostname !== "localhost")
    return { problem: `Browsers make no passkeys over plain HTTP, as at ${origin}. ${hint}` };
  return { page: origin };
}

/**
 * A notary without a public address has passkeys only on its own machine, like its registers.
 * @param requestOrigin the origin that a client has used
 */
export function passkeyAddressOf(publicUrl: string | undefined, requestOrigin: string): PasskeyAddress {
  if (publicUrl !== undefined) return passkeyAddress(publicUrl);
  const { protocol, hostname = "", port } = URL.parse(requestOrigin) ?? {};
  if (/^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname)) return passkeyAddress(`${protocol}//localhost:${port}`);
  return { problem: `Passkeys are bound to the notary's public address, and it has none. ${hint}` };
}

/** @throws POLICY_PASSKEY_ADDRESS */
export function requirePasskeyOrigin({ page, problem }: PasskeyAddress): string {
  if (page !== undefined) return page;
  throw new AttestryError("POLICY_PASSKEY_ADDRESS", problem);
}

/** @throws POLICY_PASSKEY_ADDRESS */
export function passkeyOriginOf(request: FastifyRequest, address: PublicAddress): string {
  return requirePasskeyOrigin(passkeyAddressOf(address.publicUrl, originOf(request, address)));
}

export interface InvitationLink {
  readonly link: string;
  /** RFC 3339. */
  readonly expiresAt: string;
}

/** The secret is in the fragment, which browsers do not send: so neither a proxy nor the notary can log it. */
export function createInvitationLink(passkeyOrigin: string, { secret, expiresAt }: StaffInvite): InvitationLink {
  return { link: `${passkeyOrigin}/staff/invitation#${secret}`, expiresAt: toIsoTime(expiresAt) };
}
