/**
 * Refuses requests while the copy is closed. A route is closed until somebody has decided that it shows nothing that can
 * be withdrawn, and has said so in the route's `whileClosed`.
 */

import { can } from "@attestry/notary/internal/access";
import type { LogPause, RestrictedMode, RestrictedModeWatch } from "@attestry/notary/internal/notary";
import { hasKeyProof } from "@attestry/registers/internal/routes";
import type { FastifyInstance, FastifyRequest } from "fastify";

/** Call it after the access hook, which identifies only those whom a closed copy admits. */
export function addRestrictedModeHook(
  app: FastifyInstance,
  watch: RestrictedModeWatch,
  pause: Pick<LogPause, "keepOldLog">,
): void {
  app.addHook("onRequest", async (request) => {
    const { url, config } = request.routeOptions;
    if (url === undefined) return; // no route has this address
    const isAlwaysServed = config.whileClosed === "served";
    if (isAlwaysServed && !hasKeyProof(request)) return;
    if (config.whileClosed === "served-unless-restored" && watch.restores.list().length === 0) return;
    const restrictedMode = await watch.check();
    if (restrictedMode?.reason === "restored" && isScriptsAct(request)) await pause.keepOldLog();
    if (restrictedMode === undefined || isAdmitted(request, restrictedMode)) return;
    if (!isAlwaysServed) throw restrictedMode.error;
    // The key may have lost its office or its right since.
    delete request.headers["x-attestry-pass"];
    request.principal &&= { ...request.principal, sessionParty: undefined };
  });
}

/** Scripts end grants with `admin.token` before they confirm. Reading a stored file is logged too. */
function isScriptsAct({ principal, method, routeOptions: { config } }: FastifyRequest): boolean {
  if (principal?.kind !== "local" || config.leavesRestoreUndecided) return false;
  return (
    !["GET", "HEAD"].includes(method) || config.permission === "object:read" || config.permission === "object:export"
  );
}

function isAdmitted({ principal, routeOptions }: FastifyRequest, { reason }: RestrictedMode): boolean {
  if (reason !== "acts-to-repeat") return principal !== undefined;
  const { permission, whileClosed } = routeOptions.config;
  if (permission !== undefined || (whileClosed !== undefined && whileClosed !== "served")) return true;
  return principal !== undefined && can(principal, "register:read");
}
