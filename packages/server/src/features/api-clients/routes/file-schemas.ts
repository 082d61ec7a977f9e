/** JSON schemas of the routes that notarize and store a file. */
import { defineResource, noExtraProperties, uintSchema } from "@attestry/platform/internal/http";
import { objectSchema } from "@attestry/vault/internal/routes";
import { type Static, Type } from "typebox";
import { notarizeBody, notarizedSchema, revokeBody } from "./api-client-schemas.ts";

const { sha256, subject, revive, addPage } = notarizeBody.properties;
const { reason, all, only } = revokeBody.properties;
const optionalText = (description: string) => Type.Optional(Type.String({ minLength: 1, maxLength: 512, description }));

const members = {
  subject,
  recordClass: optionalText("It sets the retention. Default: the class of the replaced file, or general"),
  purpose: optionalText("For the custody record. Default: storing"),
  supersedes: Type.Optional({ ...uintSchema, description: "Your entry that this file replaces. It needs `reason`" }),
  reason: Type.Optional(reason),
  all,
  only,
  revive,
  addPage,
};

export const fileQuery = Type.Object({ ...members, sha256: Type.Optional(sha256) }, noExtraProperties);
export type FileQuery = Static<typeof fileQuery>;
export const uploadQuery = Type.Object({ ...members, sha256 }, noExtraProperties);

export const entryParams = Type.Object({ entry: uintSchema }, noExtraProperties);

export const storedFileSchema = defineResource("StoredFile", "A file that is notarized and stored", {
  ...notarizedSchema.properties,
  object: objectSchema,
});
