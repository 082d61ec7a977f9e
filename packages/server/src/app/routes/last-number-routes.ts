/** Each register's last number, which an administrator gives after a restore (docs/operate/restore.md). */
import { AttestryError } from "@attestry/core";
import { principalOf } from "@attestry/notary/internal/access";
import { defineResource, forbidCaching } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { RouteContext } from "./route-context.ts";

const config = { permission: "access:manage" } as const;

const questionsSchema = Type.Object({
  questions: Type.Array(
    defineResource("LastNumberQuestion", "A run of numbers whose end a restore has lost", {
      register: Type.String(),
      kind: Type.Enum(["instrument", "application"], { description: "A counter is asked for its last instrument" }),
      year: Type.Optional(Type.String({ description: "For numbers that begin anew each year" })),
      known: Type.Optional(Type.String({ description: "The highest number that the copy or a proof shows" })),
      next: Type.String({ description: "The number that would be given out now" }),
      isAnswered: Type.Boolean(),
    }),
  ),
});

const answerSchema = defineResource(
  "LastNumber",
  "The last number that a register gave out before it was restored",
  {
    register: Type.String({ maxLength: 64 }),
    year: Type.Optional(Type.String({ maxLength: 4, description: "Not needed if the number has it" })),
    lastNumber: Type.String({ maxLength: 100, description: "Like 2026-000057, or 57. 0 if there was none" }),
  },
  { additionalProperties: false },
);

export async function lastNumberRoutes(
  app: FastifyInstance,
  { notary, access, registers }: RouteContext,
): Promise<void> {
  if (access === undefined) return;
  forbidCaching(app);
  const listQuestions = async () => ({ questions: (await registers?.numberGaps.listQuestions()) ?? [] });

  app.get("/v1/restore/numbers", {
    config,
    schema: { summary: "The last numbers to give after a restore", response: { 200: questionsSchema } },
    handler: listQuestions,
  });

  app.post("/v1/restore/numbers", {
    config,
    schema: {
      summary: "Give a register's last number",
      description: "The register goes on after it. It can be corrected until a later number is given out.",
      body: answerSchema,
      response: { 200: questionsSchema },
    },
    async handler(request) {
      const restrictedMode = await notary.restrictedMode.check();
      if (restrictedMode?.reason === "behind") throw restrictedMode.error;
      if (registers === undefined) throw new AttestryError("NOT_FOUND", "This notary keeps no registers.");
      await registers.numberGaps.giveLastNumber(principalOf(request), request.body);
      return listQuestions();
    },
  });
}
