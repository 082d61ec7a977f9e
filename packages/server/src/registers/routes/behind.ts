/** A notary that may lack entries of its log says so in each answer about registers, and calls no extract current. */
import type { FastifyInstance } from "fastify";
import type { Notary } from "../../notary/notary.ts";

/** Adds `behind` to the JSON answers whose schema has it. */
export function markWhenBehind(app: FastifyInstance, notary: Pick<Notary, "checkBehind">): void {
  app.addHook("preSerialization", async ({ method }, { statusCode }, answer: object) => {
    // A change succeeds only where the log is whole.
    const behind = method === "GET" && statusCode === 200 ? await notary.checkBehind() : undefined;
    if (behind === undefined) return answer;
    const isCurrent = "standing" in answer && answer.standing === "current";
    return { ...answer, behind, ...(isCurrent && { standing: "unknown" }) };
  });
}
