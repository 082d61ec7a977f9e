/** Enrollment codes of devices. A code is stored as its hash, in a sealed row; its use is a fact in the log. */
import type { Proved } from "../log/map/own-state.ts";
import type { NotaryIssuer } from "./notary-issuer.ts";
import type { AccessReader, AccessWriter } from "./state/reader.ts";
import { invitationContent } from "./state/sealed.ts";
import type { Invitation } from "./store.ts";

export interface Invitations {
  /** Stores the invitation durably, and removes the invitations that expired before `now`. */
  add(invitation: Invitation, now: number): Promise<void>;
  /** Undefined when it was used, or never issued. */
  find(key: string): Promise<Proved<Invitation> | undefined>;
  /** Resolves to false if another request has just removed it. */
  remove(invitation: Proved<Invitation>): Promise<boolean>;
}

export function createInvitations(
  store: AccessWriter,
  reader: AccessReader,
  issuer: Pick<NotaryIssuer, "seal">,
): Invitations {
  return {
    add: async (invitation, now) =>
      store.addInvitation({ ...invitation, seal: await issuer.seal(invitationContent(invitation)) }, now),
    find: reader.invitation,
    remove: ({ key }) => store.removeInvitation(key),
  };
}
