/** Enrollment codes of devices. A code is stored as its hash, in a sealed row; its use is a fact in the log. */

import { secondsPerDay } from "@attestry/core/internal/units";
import type { Proved } from "../log/map/notary-state.ts";
import { createSealedStore } from "../log/state/sealed-collection.ts";
import type { AccessStore, Invitation } from "./access-store.ts";
import type { RunningSources } from "./collections/recorded-actions.ts";
import { invitationRows } from "./collections/sealed-rows.ts";

export interface Invitations {
  /** Stores the invitation durably, and removes the invitations that expired before `now`. */
  add(invitation: Invitation, now: number): Promise<void>;
  /** Undefined when it was used, or never issued. */
  find(key: string): Promise<Proved<Invitation> | undefined>;
  /** Resolves to false if another request has just removed it. */
  remove(invitation: Proved<Invitation>): Promise<boolean>;
}

/** How long an enrollment code is valid: long enough for a technician to take it to the device. */
export const enrollmentCodeTtlSeconds: number = secondsPerDay;

export function createInvitations(store: AccessStore, sources: RunningSources): Invitations {
  const rows = createSealedStore(invitationRows, sources);
  return {
    async add({ key, name, inviterName, inviterKind, expiresAt }, now) {
      await store.removeOldInvitations(now);
      await rows.add({ key, name, by: inviterName, kind: inviterKind, expires_at: expiresAt });
    },
    async find(key) {
      if (sources.storage.isShared) await sources.readHistory(); // another notary may have recorded the code's use
      const [row] = await rows.find({ key });
      return (
        row &&
        ({
          key,
          name: row.name,
          inviterName: row.by,
          inviterKind: row.kind,
          expiresAt: row.expires_at,
        } as Proved<Invitation>)
      );
    },
    remove: ({ key }) => rows.remove({ key }),
  };
}
