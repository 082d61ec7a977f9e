/** Makes the viewer of a request. The rule file's `visibility` says what a viewer may see. */

import type { RegisterParty } from "@attestry/core/register";
import { can, type Principal } from "@attestry/notary/internal/access";
import type { Viewer } from "../../model/viewer.ts";
import { listRemovals } from "../../store/state/agreed-rules.ts";
import type { ReadContext } from "../../store/state/register-context.ts";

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
