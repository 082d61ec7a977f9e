/** A notary whose database a newer version has migrated refuses every request, and says why. */
import { AttestryError } from "@attestry/core";
import type { Database } from "@attestry/platform/internal/db";
import { withTimeout } from "@attestry/platform/internal/system";
import type { FastifyInstance } from "fastify";

/** These paths are still served, so that an operator's monitoring keeps working. */
const servedPaths: ReadonlySet<string | undefined> = new Set(["/healthz", "/metrics"]);
/**
 * A running notary confirms the database's versions each second. So a request has to wait for a check only if the
 * notary has been silent for longer than this.
 */
const maxAgeMs = 3000;
/** How long requests wait for a database that does not answer. Nothing is read from it before it has been checked. */
const timeoutMs = 1000;

export function addOutdatedHook(app: FastifyInstance, database: Database | undefined): void {
  const watch = database?.versionWatch;
  if (database === undefined || watch === undefined) return;
  let pendingCheck: Promise<unknown> | undefined;

  /** Concurrent requests share one check, and its time-out. */
  function check(): Promise<unknown> {
    pendingCheck ??= withTimeout(
      timeoutMs,
      Promise.allSettled([database?.read("SELECT 1")]).finally(() => {
        pendingCheck = undefined; // taking the connection has checked the versions, and the watch has the result
      }),
    );
    return pendingCheck;
  }

  app.addHook("onRequest", (request, _reply, done) => {
    if (watch.isConfirmed(maxAgeMs) || servedPaths.has(request.routeOptions.url)) return done();
    void check().then(() => {
      const error: AttestryError | undefined = watch.outdated.reason;
      // Clients try again after this code, and a load balancer then takes them to another notary.
      done(error && new AttestryError("UNAVAILABLE_STOPPING", String(error.data["reason"])));
    });
  });
}
