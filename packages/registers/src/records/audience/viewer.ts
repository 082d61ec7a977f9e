/** The person or program that makes a request. The rule file's `visibility` says what they may see. */

import type { RegisterParty } from "@attestry/core/register";
import { can, type Principal } from "@attestry/notary/internal/access";
import { listRemovals, type Removal } from "../../store/state/agreed-rules.ts";
import type { ReadContext } from "../../store/state/register-context.ts";

export interface Viewer {
  /** The audiences that their account belongs to. */
  readonly roles: readonly ("officers" | "auditors")[];
  /** The keys that they have proved to hold: by a pass, by signing in, or by a signature in this request. */
  readonly parties: readonly RegisterParty[];
  /** The offices that are lost already, although the rules in force still list their holders. */
  readonly removals?: readonly Removal[];
}

/** How a request shows whose key it comes from. */
export interface KeyProof extends Pick<Principal, "sessionParty"> {
  /** The header `x-attestry-pass`, not yet checked. */
  readonly pass?: string | undefined;
}

export const anonymousViewer: Viewer = { roles: [], parties: [] };
export const registrarViewer: Viewer = { roles: ["officers"], parties: [] };

/** @param principal with the roles that count in the register */
export function accountViewerFor(principal: Principal | undefined): Viewer {
  if (principal === undefined || !can(principal, "register:read")) return anonymousViewer;
  const isOfficer = can(principal, "register:decide");
  const isAuditor = !isOfficer || principal.roles.has("auditor");
  return {
    roles: [...(isOfficer ? (["officers"] as const) : []), ...(isAuditor ? (["auditors"] as const) : [])],
    parties: [],
  };
}

/** @param parties the parties whose signatures were checked */
export function withParties(viewer: Viewer, parties: readonly RegisterParty[]): Viewer {
  return { ...viewer, parties: [...viewer.parties, ...parties] };
}

/** For every viewer whose keys may hold an office in the register. */
export async function withRemovals(context: ReadContext, register: string, viewer: Viewer): Promise<Viewer> {
  const removals = await listRemovals(context, register);
  return removals.length === 0 ? viewer : { ...viewer, removals };
}
