/** JSON schemas of registers and their records. */

import { defineResource, oneOf } from "@attestry/platform/internal/http";
import { Type } from "typebox";
import { applicationSummarySchema } from "./application-schemas.ts";
import { faultProperties, filedCorrectionsSchema, setRequestProperties } from "./correction-set-schemas.ts";
import { oldRecordSchema } from "./data-schemas.ts";
import { stepChangesSchema } from "./history-schemas.ts";
import {
  behindSchema,
  correctionSetSchema,
  hashSchema,
  nameSchema,
  optionalFlag,
  optionalText,
  parcelSchema,
  positiveIntSchema,
  recordNumberSchema,
  strict,
  textSchema,
  timeSchema,
  uintSchema,
  underReviewSchema,
} from "./value-schemas.ts";

export const findQuerySchema = Type.Object(
  {
    holder: Type.Optional({ ...textSchema, description: "A name; case, accents and punctuation are ignored" }),
    parcel: Type.Optional(recordNumberSchema),
  },
  { ...strict, minProperties: 1, maxProperties: 1 },
);
export const foundRecordsSchema = Type.Object({ records: Type.Array(Type.String()), behind: behindSchema });

export const importBody = Type.Object(
  {
    records: Type.Array(oldRecordSchema, { maxItems: 4096 }),
    source: Type.Optional({
      ...hashSchema,
      description:
        "SHA-256 of the file that the records come from. Without it, the import cannot be canceled as a whole",
    }),
    correct: Type.Optional(
      Type.Object(setRequestProperties, {
        ...strict,
        description: "Files a correction for each imported record that differs. Send a few hundred records at a time",
      }),
    ),
    dryRun: optionalFlag("Reports the outcome for each record without changing anything"),
  },
  strict,
);
export const importResponse = defineResource("ImportAnswer", "What became of imported records", {
  imported: uintSchema,
  unchanged: { ...uintSchema, description: "In the register already, and the same" },
  inForce: Type.Optional({
    ...uintSchema,
    description: "In a dry run: how many of the imported records would be in force today",
  }),
  corrections: Type.Optional(filedCorrectionsSchema),
  refused: Type.Array(
    Type.Object({
      at: { ...uintSchema, description: "Its index among those that were sent" },
      number: Type.String(),
      reason: Type.String(),
      why: Type.String(),
      field: optionalText("The field whose value breaks its rule"),
      problem: optionalText("date, time, future, number, choice or empty"),
      ...Type.Partial(Type.Object(faultProperties)).properties,
    }),
  ),
});

export const languageSchema = Type.Optional(
  Type.Union([Type.Literal("en"), Type.Literal("es")], {
    default: "en",
    description: "`es` adds a Spanish translation after the English pages",
  }),
);
export const extractBody = Type.Object({ language: languageSchema }, strict);
export const pdfResponse = Type.Object({ pdf: Type.String() }, { description: "A sealed PDF, base64" });
export const extractResponse = Type.Object(
  { pdf: Type.String(), proof: Type.String() },
  { description: "The extract and its proof file, base64" },
);

const standingSchema = oneOf(["current", "outdated", "revoked", "expired", "unknown"], {
  description: "unknown: the notary is behind its log or the register's ledger, or cannot reach that ledger",
});
const laterStepsSchema = Type.Array(
  Type.Object({ version: positiveIntSchema, name: Type.String(), registeredAt: timeSchema }),
);
export const extractStatusSchema = defineResource(
  "ExtractStatus",
  "Whether an extract is still current; an outdated one was right when it was issued",
  {
    register: Type.Optional(Type.String()),
    number: Type.Optional(Type.String()),
    version: Type.Optional(positiveIntSchema),
    standing: standingSchema,
    issuedAt: timeSchema,
    entryIndex: uintSchema,
    since: laterStepsSchema,
    behind: behindSchema,
  },
);

export const standingQuery = Type.Object({
  entry: Type.Optional({
    ...uintSchema,
    description:
      "The entry of an extract, certificate or credential. If the record is not found, the answer is about that paper's",
  }),
});

export const versionParams = Type.Object(
  { register: nameSchema, number: recordNumberSchema, version: positiveIntSchema },
  strict,
);
export const versionQuery = Type.Object({
  paper: Type.Optional(
    Type.String({
      pattern: "^([0-9a-f]{12}|[0-9a-f]{64})$",
      description: "SHA-256 of the signed facts in an extract's QR code, or the `code` in its printed address",
    }),
  ),
});
export const versionStatusSchema = defineResource(
  "VersionStatus",
  "Whether extracts of one version of a record are still current",
  {
    standing: standingSchema,
    since: laterStepsSchema,
    entryIndex: Type.Optional({
      ...uintSchema,
      description: "The entry of the extract with those signed facts, if there is one",
    }),
    opening: Type.Optional(
      Type.String({ description: "In base64: the claims that this entry hides, if it hides any" }),
    ),
    isCertificate: optionalFlag(
      "That entry is a certificate that has not been replaced. Only a record in force gets one",
    ),
    behind: behindSchema,
  },
);

export const registerSummariesSchema = Type.Array(
  defineResource("RegisterSummary", "A register", {
    name: nameSchema,
    title: Type.String(),
    records: uintSchema,
    uncounted: optionalFlag("The number of records is not shown to the caller, and `records` is 0"),
    rules: { ...hashSchema, description: "SHA-256 of the rule file in force, which new steps must name" },
    steps: Type.Array(Type.String()),
    offices: Type.Array(Type.String()),
    decidedBy: Type.String(),
    mailsAlerts: optionalFlag("Whether the notary sends alerts by mail"),
  }),
);
export const registerListSchema = Type.Object({ registers: registerSummariesSchema });

export const rulesQuery = Type.Object({
  before: Type.Optional(Type.Integer({ minimum: 1, description: "Gets the rule file that precedes this version" })),
});

export const rulesSchema = defineResource("RegisterRules", "The rule file in force", {
  register: Type.String(),
  version: positiveIntSchema,
  hash: hashSchema,
  text: Type.String({ description: "The rule file (JSON); its SHA-256 is the hash" }),
});

export const mapResponse = Type.Object({
  records: Type.Array(
    defineResource("MappedRecord", "A record on the index map", {
      number: Type.String(),
      state: Type.String(),
      outline: Type.Optional(Type.Unknown({ description: "A GeoJSON geometry (RFC 7946)" })),
    }),
  ),
  behind: behindSchema,
});

export const recordSchema = defineResource(
  "RegisterRecord",
  "A record as it is now; names and values are there for those who may see them",
  {
    register: Type.String(),
    number: Type.String(),
    version: positiveIntSchema,
    since: Type.Integer({ minimum: 1, description: "Extracts of this version or later are still current" }),
    state: Type.String(),
    isUnderReview: underReviewSchema,
    expiredFrom: optionalText("If `state` is expired: the state from which steps start"),
    holders: Type.Array(
      defineResource("RegisterHolder", "A holder of a record", {
        name: optionalText("For readers with a role that allows it"),
        share: Type.String({ description: "1/2" }),
        party: hashSchema,
        joint: Type.Optional(uintSchema),
      }),
    ),
    entries: Type.Array(
      defineResource("RegisterEntry", "A charge, restriction or notice", {
        id: Type.String(),
        kind: Type.String(),
        party: Type.Optional(hashSchema),
        name: Type.Optional(Type.String()),
        text: optionalText("What it is for; shown to those who see names"),
        rank: Type.Optional({ ...uintSchema, description: "The lowest rank is paid first. Ranks can have gaps." }),
        order: optionalText("Number of the underlying court order"),
        amount: Type.Optional({ ...uintSchema, description: "In the smallest unit of the currency" }),
        currency: optionalText("ISO 4217"),
        until: Type.Optional(timeSchema),
      }),
    ),
    parcels: Type.Array(parcelSchema),
    fields: Type.Array(Type.Object({ name: Type.String(), digest: hashSchema, value: Type.Optional(Type.String()) })),
    links: Type.Optional(
      Type.Array(
        defineResource("RecordLink", "A related record", {
          kind: Type.String(),
          record: Type.String(),
          frozen: optionalFlag("Orders only: whether the freeze is in effect on that record"),
          application: Type.Optional({
            ...uintSchema,
            description:
              "The application in that record's register to freeze or unfreeze it, which awaits a court of that register",
          }),
        }),
        {
          description: "Related records: its predecessors, or those that an order freezes (land/4711)",
        },
      ),
    ),
    outline: Type.Optional(Type.Unknown({ description: "The land's boundary: a GeoJSON geometry" })),
    applications: Type.Array(applicationSummarySchema, { description: "Pending applications, oldest first" }),
    steps: Type.Array(
      defineResource("RegisterStep", "A registered step of a record, with the version that it made", {
        version: positiveIntSchema,
        name: Type.String(),
        application: uintSchema,
        lodgedAt: timeSchema,
        registeredAt: timeSchema,
        entryIndex: uintSchema,
        instruments: Type.Array(hashSchema, { description: "SHA-256 of the supporting documents" }),
        changes: Type.Optional(stepChangesSchema),
        corrects: Type.Optional(
          Type.Object(
            { application: uintSchema, isCanceled: Type.Boolean(), set: correctionSetSchema },
            { description: "For a correction: the step that it corrects or cancels" },
          ),
        ),
        canceledBy: Type.Optional({ ...uintSchema, description: "The application that has canceled this step" }),
        represented: Type.Optional(
          Type.Object(
            { ground: Type.String(), office: Type.Optional(Type.String()), party: Type.Optional(hashSchema) },
            {
              description: "Who acted for the parties without a key, and on what: a signed paper, a power of attorney",
            },
          ),
        ),
        closed: Type.Optional(Type.Array(Type.String(), { description: "Other records that it closed" })),
        opened: Type.Optional(Type.Array(Type.String(), { description: "Successors of the closed records" })),
      }),
    ),
    rules: hashSchema,
    behind: behindSchema,
    decidedBy: Type.String(),
    ledger: Type.Optional(
      defineResource(
        "RecordOnLedger",
        "The contract that must accept each step, and whether its copy of the record is current",
        {
          chainId: positiveIntSchema,
          contract: Type.String(),
          state: oneOf(["in force", "absent", "ahead", "different", "unreachable"], {
            description:
              "absent: the record gets there with its next step or extract. ahead: the ledger has later steps",
          }),
          block: Type.Optional({
            ...uintSchema,
            description: "In which the contract took this version, if the node still knows",
          }),
          made: Type.Optional({
            ...hashSchema,
            description: "The ledger's step that approvals of the next step build on",
          }),
          encoded: optionalText(
            "For your own contract: the ABI encoding of the contract's Record, in hexadecimal after 0x. Only while it is in force there",
          ),
        },
      ),
    ),
  },
);
