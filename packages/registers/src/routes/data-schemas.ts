import { defineResource } from "@attestry/platform/internal/http";
import { Type } from "typebox";
import {
  behindSchema,
  hashSchema,
  optionalFlag,
  parcelSchema,
  positiveIntSchema,
  recordNumberSchema,
  strict,
  textSchema,
  uintSchema,
} from "./value-schemas.ts";

const personProperties = {
  name: Type.Optional(textSchema),
  key: Type.Optional({ ...hashSchema, description: "Thumbprint of the person's key; for an erased name, the party" }),
};

export const oldRecordSchema = defineResource(
  "OldRecord",
  "A record in the import and export format",
  {
    number: recordNumberSchema,
    state: Type.Optional(Type.String({ maxLength: 64, description: "Only records in force are imported" })),
    holders: Type.Array(
      defineResource(
        "OldHolder",
        "A holder in the import and export format",
        {
          ...personProperties,
          share: Type.Unsafe<[number, number]>(Type.Array(positiveIntSchema, { minItems: 2, maxItems: 2 })),
          joint: Type.Optional({ ...uintSchema, description: "Joint holders have the same number" }),
        },
        strict,
      ),
      { maxItems: 4096 },
    ),
    parcels: Type.Optional(Type.Array(parcelSchema, { maxItems: 4096 })),
    entries: Type.Optional(
      Type.Array(
        defineResource(
          "OldEntry",
          "An entry in the import and export format",
          {
            kind: Type.String({
              minLength: 1,
              maxLength: 64,
              description: "mortgage, easement, …: charges in order of rank",
            }),
            ...personProperties,
            amount: Type.Optional({ ...uintSchema, description: "In the smallest unit of the currency" }),
            currency: Type.Optional(Type.String({ pattern: "^[A-Z]{3}$", description: "ISO 4217" })),
            until: Type.Optional(Type.String({ maxLength: 40, description: "ISO 8601" })),
            text: Type.Optional(Type.String({ minLength: 1, maxLength: 65_536 })),
          },
          strict,
        ),
        { maxItems: 4096 },
      ),
    ),
    fields: Type.Optional(Type.Record(Type.String(), Type.String({ maxLength: 65_536 }))),
    refers: Type.Optional(
      Type.Array(recordNumberSchema, { maxItems: 4096, description: "The records that it refers to" }),
    ),
  },
  strict,
);

export const exportQuery = Type.Object(
  {
    after: Type.Optional(recordNumberSchema),
    skipDamaged: optionalFlag("List the records that differ from the log, instead of refusing the page"),
  },
  strict,
);
export const exportPageSchema = defineResource(
  "ExportPage",
  "Records in the order of their numbers; the last page has no `next`",
  {
    records: Type.Array(oldRecordSchema),
    next: Type.Optional(Type.String()),
    damaged: Type.Optional(Type.Array(Type.String(), { description: "With `skipDamaged`: the records left out" })),
    missing: Type.Optional(
      Type.Integer({ description: "With `skipDamaged`, on the first page: how many records are on no page" }),
    ),
    behind: behindSchema,
  },
);

export const credentialBody = defineResource(
  "CredentialRequest",
  "What a credential says, and whose wallet it is bound to",
  {
    before: Type.Optional(
      Type.Array(
        Type.String({ pattern: "^\\d{4}(-\\d\\d(-\\d\\d)?)?$", description: "a day, like 2008-06-30, or its year" }),
        {
          maxItems: 32,
          description: "Cutoff dates: the credential states whether a date is before each, without revealing it",
        },
      ),
    ),
    holderKey: Type.Optional(
      Type.String({ maxLength: 1000, description: "COSE_Key of the holder's wallet, base64url" }),
    ),
  },
  strict,
);
export const credentialResponse = Type.Object({
  credential: Type.String({ description: "SD-JWT VC (RFC 9901) with all disclosures" }),
  proof: Type.String({ description: "Proof file of the signed part, base64" }),
});

export const erasureBody = defineResource(
  "ErasureRequest",
  "What to erase; without `fields`, `holders` and `paper`, all names and values of the record",
  {
    order: { ...hashSchema, description: "SHA-256 of the order that requires the erasure" },
    reason: { ...textSchema, description: "For the record of administrative actions, so without personal data" },
    fields: Type.Optional(Type.Array(Type.String({ minLength: 1, maxLength: 128 }), { maxItems: 256 })),
    holders: Type.Optional(Type.Array(textSchema, { maxItems: 256 })),
    paper: Type.Optional(
      Type.String({
        pattern: "^([a-z2-7]{26}|[0-9a-f]{64}|all)$",
        description: "In place of values: a scan or document, by its stored file's id or its own SHA-256, or `all`",
      }),
    ),
  },
  strict,
);
export const erasureResponse = defineResource(
  "ErasureAnswer",
  "How many values were erased, and the log's entry that says so",
  { erased: uintSchema, entryIndex: uintSchema },
);
