/** Answers that depend on the user, or on secrets, and must not be cached (RFC 9111 §5.2.2.5). */
import type { FastifyInstance } from "fastify";

/** Sets `Cache-Control: no-store` on the answers of this scope's routes, except those that set the header themselves. */
export function forbidCaching(scope: FastifyInstance): void {
  scope.addHook("onSend", async (_request, reply) => {
    if (!reply.hasHeader("cache-control")) reply.header("cache-control", "no-store");
  });
}
