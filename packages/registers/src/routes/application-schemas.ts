/** JSON schemas of applications and court orders. */

import { defineResource, oneOf } from "@attestry/platform/internal/http";
import { type Static, type TSchema, Type } from "typebox";
import type { StoredApproval } from "../store/register-store.ts";
import { ledgerWaitSchema } from "./ledger-wait-schema.ts";
import {
  behindSchema,
  correctionSetSchema,
  fieldValueSchema,
  hashSchema,
  nameSchema,
  optionalFlag,
  optionalText,
  positiveIntSchema,
  recordNumberSchema,
  strict,
  textSchema,
  timeSchema,
} from "./value-schemas.ts";

export const applicationParams = Type.Object({ register: nameSchema, application: positiveIntSchema }, strict);
export type ApplicationParams = Static<typeof applicationParams>;

const draftProperties = {
  step: Type.String({ maxLength: 400_000, description: "The step (docs/format/register.md#step), base64url" }),
  values: Type.Optional(
    Type.Array(
      Type.Object(
        { salt: Type.String({ minLength: 22, maxLength: 22 }), field: nameSchema, value: fieldValueSchema },
        strict,
      ),
      { maxItems: 256, description: "The values behind the hashes in the step" },
    ),
  ),
};
const assignSchema = Type.Boolean({
  description: "The office numbers the records that the step calls new, new-1, new-2, …",
});
export const lodgeBody = Type.Object({ ...draftProperties, assign: Type.Optional(assignSchema) }, strict);

const approvalProperties = {
  key: Type.String({ maxLength: 1000, description: "COSE_Key, base64url" }),
  signature: Type.String({ maxLength: 200, description: "base64url" }),
  authenticator: Type.Optional(
    Type.String({ maxLength: 2000, description: "Passkeys only: `authenticatorData`, base64url" }),
  ),
  client: Type.Optional(Type.String({ maxLength: 4000, description: "Passkeys only: `clientDataJSON`, base64url" })),
  lifts: Type.Optional(
    Type.Array(Type.String({ maxLength: 40 }), {
      maxItems: 256,
      description: "Courts only: ids of the blocking entries that the court overrides for this step",
    }),
  ),
} satisfies Record<keyof StoredApproval, TSchema>;
export const approvalBody = Type.Object(approvalProperties, strict);

export const stepApprovalBody = Type.Object(
  {
    ...approvalProperties,
    answer: Type.Optional({ ...textSchema, description: "An official's answer to the question of `POLICY_QUESTION`" }),
  },
  strict,
);

export const signedResponseBody = Type.Object({ reason: textSchema, ...approvalProperties }, strict);

/** Signed by a party, or unsigned where the caller's role is sufficient. */
export const refusalBody = Type.Object(
  { reason: textSchema, ...Type.Partial(Type.Object(approvalProperties)).properties },
  strict,
);

export const orderBody = Type.Object(
  {
    order: Type.String({ maxLength: 100_000, description: "The order (docs/format/register.md), base64url" }),
    approvals: Type.Array(approvalBody, { minItems: 1, maxItems: 16 }),
    applications: Type.Optional(
      Type.Array(Type.Object(draftProperties, strict), {
        maxItems: 64,
        description: "Steps to apply for immediately; the order must list their changes",
      }),
    ),
  },
  strict,
);

export const objectionParams = Type.Object(
  { register: nameSchema, application: positiveIntSchema, party: hashSchema },
  strict,
);

export const reasonBody = Type.Object({ reason: textSchema }, strict);

const summaryProperties = {
  application: positiveIntSchema,
  record: Type.String(),
  name: Type.String({ description: "The requested step" }),
  about: Type.Optional(
    Type.Array(Type.String(), {
      description: "In lists, while it is pending: the names, places and dates that the caller may see of it",
    }),
  ),
  state: oneOf(["received", "waiting", "registered", "refused"]),
  reason: optionalText("Why it waits or was refused: a code that never changes"),
  message: Type.String({ description: "The same for people" }),
  missing: Type.Optional(
    Type.Array(
      defineResource("ApplicationNeed", "An approval that is missing", {
        as: Type.String(),
        party: Type.Optional(hashSchema),
        entry: Type.Optional(Type.String()),
        name: optionalText("In lists: the party's name, if the caller may see it"),
      }),
    ),
  ),
  objections: Type.Optional(
    Type.Array(Type.Object({ party: hashSchema, reason: Type.String(), lodgedAt: timeSchema }), {
      description: "Open objections, which block the application",
    }),
  ),
  requests: Type.Optional(
    Type.Array(
      defineResource("ApplicationRequest", "What an examiner has asked for; answered once a document is added", {
        text: Type.String(),
        askedAt: timeSchema,
        answeredAt: Type.Optional(timeSchema),
      }),
      { description: "While the application is pending. Only the parties and the officers get their texts" },
    ),
  ),
  reapproval: Type.Optional(
    Type.Object(
      {
        since: timeSchema,
        signedVersion: Type.Integer({ description: "The version of the record for which it was first signed" }),
        hasNewRules: Type.Boolean(),
      },
      {
        description:
          "The record or the rules changed while it was pending, so earlier approvals no longer count. Read `step` and sign again, unless `reason` is IMPOSSIBLE",
      },
    ),
  ),
  ledgerWait: Type.Optional(ledgerWaitSchema),
  officesTurn: optionalFlag("The requests for more are answered, and an official has yet to approve"),
  until: Type.Optional({ ...timeSchema, description: "When it is decided again at the latest, ISO 8601" }),
  lodgedAt: timeSchema,
  set: correctionSetSchema,
  signedByApplicant: optionalFlag(
    "The applicant has signed, but it stays `received` until an official or a holder signs too",
  ),
  withheld: optionalFlag(
    "No official or holder has signed, so only parties see what it would change. `step` is a stand-in, which can be objected to but not approved",
  ),
  warnings: Type.Optional(
    Type.Array(
      defineResource("ApplicationWarning", "Something to check before approval", {
        code: Type.Enum(
          [
            "DUPLICATE",
            "REPEATED",
            "CHARGE",
            "RUNS_OUT",
            "LATE",
            "IDENTITY",
            "REPRESENTED",
            "REMAINDER",
            "SUCCESSOR",
            "UNCOMPARED",
          ],
          {
            type: "string",
            description:
              "DUPLICATE: the record may exist already. REPEATED: an earlier application asks for the same. CHARGE: one stays on the record. RUNS_OUT: the time for the missing approvals is nearly over. LATE: a date was reported late. IDENTITY: a key takes over somebody's rights. REPRESENTED: somebody acts for parties without a key. REMAINDER: a share stays with somebody who has died. SUCCESSOR: a replacement names no other record of the register. UNCOMPARED: the search for duplicates could not cover every record",
          },
        ),
        message: Type.String(),
        records: Type.Optional(Type.Array(Type.String(), { description: "Possible duplicates" })),
      }),
      {
        description: "What to check before approval, as far as it concerns the caller",
      },
    ),
  ),
};

export const applicationSummarySchema = defineResource(
  "ApplicationSummary",
  "An application; one that is only received has no needed approval yet, and holds up nothing",
  summaryProperties,
);

export const applicationSchema = defineResource("ApplicationState", "An application with its step", {
  ...summaryProperties,
  behind: behindSchema,
  answers: Type.Optional(
    Type.Array(
      Type.Object({ question: Type.String(), text: Type.String(), party: hashSchema, answeredAt: timeSchema }),
      {
        description: "Officials' answers to questions about its dates; for the parties and the officers",
      },
    ),
  ),
  affects: Type.Optional(
    Type.Array(Type.Object({ application: positiveIntSchema, name: Type.String() }), {
      description: "Other pending applications that will need their approvals again once this one is registered",
    }),
  ),
  step: Type.String({ description: "The step's bytes, base64url; approvers sign their SHA-256" }),
  names: Type.Optional(
    Type.Array(Type.Object({ party: hashSchema, name: Type.String() }), {
      description: "The names in its records; for its parties, once an owner has signed it",
    }),
  ),
  officialNames: Type.Optional(
    Type.Array(Type.String(), {
      description: "The officials who have the name or the key of one of its parties; to check before approval",
    }),
  ),
  facts: Type.Optional(
    Type.Array(Type.Object({ name: Type.String(), value: Type.String() }), {
      description:
        "What a birth's certificate would say now; for the officials who decide the step, once another official or a party of the record has signed it",
    }),
  ),
  nameAccess: Type.Optional(
    Type.Enum(["all", "affected", "after-owner", "after-official", "none"], {
      type: "string",
      description:
        "Which names in its records a party is shown while it is pending. affected: of those whose rights change. after-owner, after-official: the others follow once an owner, or an official who decides it, has signed. none: the rules show none",
    }),
  ),
  buildsOn: optionalText(
    "On a ledger, for a new application that completes a hidden record: the hash of that record's first step, which is needed to check the commitment",
  ),
  values: Type.Optional(
    Type.Array(
      defineResource("RegisterValue", "A value that a hash in a step stands for; `salt` has 16 bytes, base64url", {
        salt: Type.String(),
        field: Type.String(),
        value: Type.String(),
      }),
      {
        description: "The values behind the hashes in the step; for registrars and auditors",
      },
    ),
  ),
});

export const orderSchema = defineResource("CourtOrder", "A court's order; `hash` is what was signed", {
  number: recordNumberSchema,
  hash: hashSchema,
  order: optionalText("The order's bytes, base64url; for the office court"),
  state: oneOf(["in force", "stayed", "ended"]),
  records: Type.Array(Type.String()),
  until: Type.Optional(timeSchema),
  reason: optionalText("Why it ended"),
  resting: Type.Array(Type.String(), {
    description: "Records that still depend on the order although it is no longer in force",
  }),
  applications: Type.Array(applicationSchema, { description: "Applications made with the order" }),
  behind: behindSchema,
});

export const applicationsQuery = defineResource(
  "ApplicationQuery",
  "Which applications to list. A page of all `waiting` ones, or of those that await an official, has one of each `set`",
  {
    record: Type.Optional(recordNumberSchema),
    party: Type.Optional({ ...hashSchema, description: "Key thumbprint: only applications that await this person" }),
    state: Type.Optional(
      oneOf(["received", "waiting", "registered", "refused"], {
        description: "`received`: signed, but not listed yet; for registrars and office holders",
      }),
    ),
    with: Type.Optional({
      ...positiveIntSchema,
      description: "Only pending applications in this one's set: they identify one person, or correct one import",
    }),
    own: optionalFlag(
      "Only pending applications that name a key of the caller's pass, or await its answer to a request",
    ),
    q: Type.Optional({ ...textSchema, description: "Only pending applications with these words in `about`" }),
    before: Type.Optional({ ...positiveIntSchema, description: "`next` of the previous page" }),
  },
  strict,
);
export const applicationPageSchema = defineResource(
  "ApplicationPage",
  "Applications, newest first; the last page has no `next`",
  {
    applications: Type.Array(applicationSummarySchema),
    next: Type.Optional(positiveIntSchema),
    behind: behindSchema,
  },
);
