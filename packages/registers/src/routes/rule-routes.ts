/**
 * Changes to a register's rules or office holders: an administrator proposes one, and the office holders approve it
 * with their own keys.
 */

import { AttestryError } from "@attestry/core";
import { compareRules, parseRules } from "@attestry/core/register";
import { principalOf, type StaffDirectory } from "@attestry/notary/internal/access";
import { commonLimits, defineResource } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { type Static, Type } from "typebox";
import type { Registers } from "../registers.ts";
import { approvalBody } from "./application-schemas.ts";
import { ledgerWaitSchema } from "./ledger-wait-schema.ts";
import { registerSummariesSchema, rulesSchema } from "./record-schemas.ts";
import { registerLimits } from "./register-limits.ts";
import type { RegisterRouteContext } from "./register-route-context.ts";
import { accountViewerOf, createActionLogger } from "./request-viewer.ts";
import { hashSchema, nameSchema, optionalText, registerParams, strict, timeSchema } from "./value-schemas.ts";

const officeParams = Type.Object({ register: nameSchema, office: nameSchema }, strict);

const proposalParams = Type.Object({ register: nameSchema, proposal: hashSchema }, strict);
type ProposalParams = Static<typeof proposalParams>;

const partiesSchema = Type.Array(
  Type.String({ pattern: "^[0-9a-f]{64}$", description: "Thumbprint of a key (RFC 9679)" }),
  {
    maxItems: 1024,
  },
);
const partiesBody = Type.Object({ parties: partiesSchema }, strict);
const namesSchema = Type.Record(Type.String(), Type.String({ maxLength: 128 }), {
  description: "Officials' public names, by their keys, for certificates",
});
const officialsBody = Type.Object(
  { officials: Type.Record(nameSchema, partiesSchema, { minProperties: 1 }), names: Type.Optional(namesSchema) },
  strict,
);
const textBody = Type.Object(
  {
    text: Type.String({ description: "The rule file (docs/format/register.md)" }),
    profile: optionalText("A profile for these rules; it is used at once"),
  },
  strict,
);

const proposalSchema = defineResource(
  "RulesProposal",
  "The next version of a rule file; the office holders sign its `id` before `until`",
  {
    id: hashSchema,
    version: Type.Integer(),
    text: Type.String(),
    changes: Type.Array(Type.String()),
    approvedBy: Type.Array(hashSchema),
    approvals: Type.Optional(
      Type.Array(
        Type.Object({
          key: Type.String(),
          signature: Type.String(),
          authenticator: Type.Optional(Type.String()),
          client: Type.Optional(Type.String()),
        }),
        { description: "The officers' signatures, once only the ledger's members have yet to approve" },
      ),
    ),
    missing: Type.Array(Type.Object({ as: Type.String() })),
    ledgerWait: Type.Optional(ledgerWaitSchema),
    proposedAt: timeSchema,
    until: timeSchema,
  },
);
const proposalList = Type.Object({ proposals: Type.Array(proposalSchema) });
export const rulesChangeSchema = defineResource(
  "RulesChange",
  "Has no proposal when what was asked for is in force already",
  {
    inForce: rulesSchema,
    proposal: Type.Optional(proposalSchema),
  },
);

const updateSchema = defineResource(
  "RulesUpdate",
  "The new rules of a register's template, with the office's own changes kept",
  {
    changes: Type.Array(Type.Object({ en: Type.String(), es: Type.String() }), { description: "In plain words" }),
    kept: Type.Array(Type.Array(Type.String()), {
      description: "The paths in the rule file where the office's own change stays in place of the template's",
    }),
    text: optionalText("The next rule file. Absent if the office's own changes contradict the new rules."),
    profile: optionalText("The profile that will apply with those rules"),
  },
);

const responses = { 200: rulesChangeSchema };
const config = { permission: "register:appoint" } as const;
const approvalNote =
  "The change takes effect once holders of the offices listed under `amend` have signed it, or immediately until those offices are filled.";

export function addRuleRoutes(app: FastifyInstance, registers: Registers, { access }: RegisterRouteContext): void {
  app.get("/v1/registers/:register/rules/proposals", {
    config: { limit: commonLimits.general },
    schema: {
      summary: "List rule changes awaiting approval",
      params: registerParams,
      response: { 200: proposalList },
    },
    handler: async ({ params }) => ({ proposals: await registers.listProposals(params.register) }),
  });

  app.post("/v1/registers/:register/rules/proposals", {
    bodyLimit: 2 * 1024 * 1024,
    config,
    schema: {
      summary: "Propose a rule file, or create a register from one",
      description: approvalNote,
      params: registerParams,
      body: textBody,
      response: responses,
    },
    async handler(request) {
      const { register } = request.params;
      const announce = createActionLogger(access, request, "rules-proposed", { register });
      const { text, profile } = request.body;
      return registers.proposeRules(
        register,
        text,
        announce,
        profile === undefined ? undefined : { text: profile, principal: principalOf(request) },
      );
    },
  });

  app.get("/v1/registers/:register/rules/update", {
    config: { limit: commonLimits.general },
    schema: {
      summary: "Get the new rules of a register's template",
      description: "There is no `update` if the register has them.",
      params: registerParams,
      response: { 200: Type.Object({ update: Type.Optional(updateSchema) }) },
    },
    handler: async ({ params }) => ({ update: await registers.findRulesUpdate(params.register) }),
  });

  app.post("/v1/registers/:register/rules/update", {
    config: { permission: "register:configure" },
    schema: {
      summary: "Propose the new rules of a register's template",
      description: `For an administrator, or a signed-in registrar who holds an office that approves changes of the rules. ${approvalNote}`,
      params: registerParams,
      response: responses,
    },
    async handler(request) {
      const { register } = request.params;
      const principal = principalOf(request);
      const person = principal.kind === "person" ? await access?.people.read(principal.id) : undefined;
      const announce = createActionLogger(access, request, "rules-proposed", { register });
      return registers.proposeRulesUpdate(register, { principal, party: person?.party }, announce);
    },
  });

  app.post("/v1/registers/:register/rules/proposals/:proposal/approvals", {
    config: { limit: registerLimits.sign },
    schema: {
      summary: "Approve a rule change",
      description: "Takes an office holder's signature over the change's id.",
      params: proposalParams,
      body: approvalBody,
      response: responses,
    },
    async handler({ params, body }) {
      if (access !== undefined) await checkNoFormerPasskeys(registers, access.people, params);
      return registers.approveRules(params.register, params.proposal, body);
    },
  });

  app.post("/v1/registers/:register/offices", {
    config,
    schema: {
      summary: "Appoint people to offices",
      description: `The given keys replace the current office holders. ${approvalNote}`,
      params: registerParams,
      body: officialsBody,
      response: responses,
    },
    async handler(request) {
      const { register } = request.params;
      const { officials } = request.body;
      const appointments = Object.entries(officials).map(([office, keys]) => `${office}: ${keys.join(" ")}`);
      const announce = createActionLogger(access, request, "officials-appointed", {
        register,
        officials: appointments.join("; "),
      });
      return registers.proposeOfficials(register, officials, announce, request.body.names);
    },
  });

  app.post("/v1/registers/:register/offices/:office", {
    config,
    schema: {
      summary: "Appoint people to one office",
      description: approvalNote,
      params: officeParams,
      body: partiesBody,
      response: {
        200: Type.Object({ registers: registerSummariesSchema, proposal: Type.Optional(proposalSchema) }),
      },
    },
    async handler(request) {
      const { register, office } = request.params;
      const { parties: keys } = request.body;
      const facts = { register, office, parties: keys.join(" ") };
      const announce = createActionLogger(access, request, "officials-appointed", facts);
      const { proposal } = await registers.proposeOfficials(register, { [office]: keys }, announce);
      return { registers: await registers.list(accountViewerOf(request)), ...(proposal && { proposal }) };
    },
  });
}

/** An appointment may have been proposed before the person left, or lost the passkey. @throws POLICY_FORBIDDEN */
async function checkNoFormerPasskeys(
  registers: Registers,
  people: StaffDirectory,
  { register, proposal: id }: ProposalParams,
): Promise<void> {
  const pendingProposal = (await registers.listProposals(register)).find((proposal) => proposal.id === id);
  if (pendingProposal === undefined) return;
  const changes = compareRules(parseRules(registers.getRules(register).text), parseRules(pendingProposal.text));
  const joiningParties = changes.flatMap((change) =>
    change.about === "office" && change.how === "joins" ? [change.party] : [],
  );
  if (joiningParties.length === 0) return;
  const formerKeys = await people.listFormerPasskeys();
  if (joiningParties.some((party) => formerKeys.includes(party)))
    throw new AttestryError(
      "POLICY_FORBIDDEN",
      "This change appoints a passkey that has ended. Propose another change.",
    );
}
