/** The public side of recovering offices: what is announced, and the statements that holders sign. */

import { AttestryError } from "@attestry/core";
import { recoveryStatementKinds } from "@attestry/core/internal/recovery";
import { createLocalPrincipal } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import { commonLimits, defineResource, logSecurityEvent, oneOf } from "@attestry/platform/internal/http";
import { actionByStatementKind } from "@attestry/registers/internal/records";
import type { Registers } from "@attestry/registers/internal/registers";
import {
  approvalBody,
  hashSchema,
  nameSchema,
  registerLimits,
  strict,
  timeSchema,
} from "@attestry/registers/internal/routes";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";

const keySchema = Type.Object({ party: hashSchema, signedBy: Type.Array(Type.String()), signedAt: timeSchema });
const announcementSchema = Type.Object({
  id: hashSchema,
  state: oneOf(["announced", "objected", "unacknowledged", "acknowledged"]),
  successors: Type.Array(Type.String(), { description: "The names under which new passkeys come into office" }),
  unreached: Type.Array(Type.String(), { description: "The holders of whom no mail address was known" }),
  announcedAt: timeSchema,
  takesEffectAt: timeSchema,
  answeredAt: Type.Optional(timeSchema),
});
const recoverySchema = defineResource("RegisterRecovery", "A register's recovery key, and its announced recoveries", {
  register: Type.String(),
  needsKey: Type.Boolean({
    description: "False on a ledger, while an approving office is vacant, and if a key file holds one",
  }),
  key: Type.Optional(keySchema),
  newestKey: Type.Optional(Type.String({ description: "The next key's `previousKey`. It may have lapsed" })),
  proposedKeys: Type.Array(keySchema),
  announcements: Type.Array(announcementSchema),
});
const statementBody = Type.Object(
  {
    register: nameSchema,
    kind: oneOf(recoveryStatementKinds),
    about: Type.String({ maxLength: 254 }),
    previousKey: Type.Optional(hashSchema),
    signatures: Type.Array(approvalBody, { minItems: 1, maxItems: 2 }),
  },
  strict,
);

/** The signature says who acts, so the request needs no account. */
const signerPrincipal = createLocalPrincipal("notary (signed statement)");

export function addRecoveryRoutes(app: FastifyInstance, access: AccessControl, registers: Registers | undefined): void {
  app.get("/v1/recoveries", {
    config: { limit: commonLimits.general },
    schema: {
      summary: "List each register's recovery key, and the announced recoveries of its offices",
      response: { 200: Type.Object({ registers: Type.Array(recoverySchema) }) },
    },
    handler: async () => ({ registers: (await registers?.listRecoveries()) ?? [] }),
  });

  app.post("/v1/recoveries/statements", {
    config: { limit: registerLimits.object },
    schema: {
      summary: "Sign a recovery key or a mail address; approve, object to or acknowledge a recovery",
      description: "docs/format/administration.md says what is signed, and who may sign it. Safe to repeat.",
      body: statementBody,
      response: { 200: recoverySchema },
    },
    async handler(request) {
      if (registers === undefined) throw new AttestryError("NOT_FOUND", "This notary keeps no registers.");
      const { signatures, ...statement } = request.body;
      const { register, kind, about } = statement;
      const action = actionByStatementKind[kind];
      return registers.acceptRecoveryStatement(statement, signatures, async ({ party, name, signature }) => {
        const signer =
          kind === "approval" ? "the recovery key" : ((await access.people.findByParty(party))?.name ?? name);
        const details = { about, signature: JSON.stringify(signature) };
        await access.actions.record(signerPrincipal, action, { register, signer }, details);
        logSecurityEvent(request, { event: action, register, signer, party });
      });
    },
  });
}
