/** Defines the fields that the seal covers for each kind of row. */

import type { SealedContent } from "../../keys/seal.ts";
import type { Issuer } from "../../log/issuers/issuer-store.ts";
import type { Invitation, Session } from "../store.ts";

export function sessionContent({ key, name, roles, provider, startedAt, seenAt }: Session): SealedContent {
  return ["session", key, name, [...roles], provider, startedAt, seenAt];
}

export function invitationContent({ key, name, by, as, expiresAt }: Invitation): SealedContent {
  return ["invitation", key, name, by, as, expiresAt];
}

export function issuerContent({ id, kind, issuer, material, addedAt, revoked }: Issuer): SealedContent {
  return ["issuer", id, kind, issuer, material, addedAt, revoked?.at, revoked?.reason];
}
