/** What the routes of registers share. */
import type { FastifyRequest } from "fastify";
import type { Access } from "../../access/access.ts";
import type { ActionName, Facts } from "../../access/action-event.ts";
import { principalOf } from "../../access/hook.ts";
import { can, type Principal } from "../../access/roles.ts";

export const tags: string[] = ["registers"];
export const security: { administrator: string[] }[] = [{ administrator: [] }];

/** Whether the caller may see names, values and warnings. */
export function maySeeNames(principal: Principal | undefined): boolean {
  return principal !== undefined && can(principal, "register:read");
}

/** Records what the request's principal is about to do. */
export function announcement(
  access: Access | undefined,
  request: FastifyRequest,
  action: ActionName,
  facts: Facts,
): () => Promise<void> {
  return async () => void (await access?.actions.record(principalOf(request), action, facts));
}
