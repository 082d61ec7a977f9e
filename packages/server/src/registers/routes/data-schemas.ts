/** JSON schemas of records, credentials and erasures. */
import type { CredentialRequest, ErasureRequest } from "@attestry/core/client";
import { type TSchema, Type } from "typebox";
import { hash, number, parcel, positive, strict, text, uint } from "./values.ts";

const person = {
  name: Type.Optional(text),
  key: Type.Optional({ ...hash, description: "Thumbprint of the person's key; for an erased name, the party" }),
};

/** A record in the import and export format. */
export const oldRecord: TSchema = Type.Object(
  {
    number,
    state: Type.Optional(Type.String({ maxLength: 64, description: "Only records in force are imported" })),
    holders: Type.Array(
      Type.Object(
        {
          ...person,
          share: Type.Array(positive, { minItems: 2, maxItems: 2 }),
          joint: Type.Optional({ ...uint, description: "Joint holders have the same number" }),
        },
        strict,
      ),
      { maxItems: 4096 },
    ),
    parcels: Type.Optional(Type.Array(parcel, { maxItems: 4096 })),
    entries: Type.Optional(
      Type.Array(
        Type.Object(
          {
            kind: Type.String({
              minLength: 1,
              maxLength: 64,
              description: "mortgage, easement, …: charges in order of rank",
            }),
            ...person,
            amount: Type.Optional({ ...uint, description: "In the smallest unit of the currency" }),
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
  },
  strict,
);

export interface ExportQuery {
  readonly after?: string;
}
export const exportQuery: TSchema = Type.Object({ after: Type.Optional(number) }, strict);
export const exportPage: TSchema = Type.Object({ records: Type.Array(oldRecord), next: Type.Optional(Type.String()) });

export type CredentialBody = CredentialRequest;
export const credentialBody: TSchema = Type.Object(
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
export const credentialAnswer: TSchema = Type.Object({
  credential: Type.String({ description: "SD-JWT VC (RFC 9901) with all disclosures" }),
  proof: Type.String({ description: "Proof file of the signed part, base64" }),
});

export type ErasureBody = ErasureRequest;
export const erasureBody: TSchema = Type.Object(
  {
    order: { ...hash, description: "SHA-256 of the order that requires the erasure" },
    reason: text,
    fields: Type.Optional(Type.Array(Type.String({ minLength: 1, maxLength: 128 }), { maxItems: 256 })),
    holders: Type.Optional(Type.Array(text, { maxItems: 256 })),
  },
  strict,
);
export const erasureAnswer: TSchema = Type.Object({ erased: uint, entryIndex: uint });
