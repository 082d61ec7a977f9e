/** The routes by which staff correct or cancel an entry of a record's history, or cancel a whole import. */

import { defineResource } from "@attestry/platform/internal/http";
import type { FastifyInstance } from "fastify";
import { Type } from "typebox";
import type { Registers } from "../registers.ts";
import { applicationSchema } from "./application-schemas.ts";
import { canceledImportSchema, importCancellationBody } from "./correction-set-schemas.ts";
import { accountViewerOf, viewerOf } from "./request-viewer.ts";
import {
  hashSchema,
  nameSchema,
  optionalFlag,
  parcelSchema,
  positiveIntSchema,
  recordParams,
  strict,
  textSchema,
  timeSchema,
  uintSchema,
} from "./value-schemas.ts";

const holderSchema = Type.Object(
  {
    party: Type.Optional({ ...hashSchema, description: "One of the present holders" }),
    name: Type.Optional({ ...textSchema, description: "Somebody who is missing, and gets no key" }),
    share: Type.Unsafe<[number, number]>(Type.Array(positiveIntSchema, { minItems: 2, maxItems: 2 })),
    joint: Type.Optional({ ...uintSchema, description: "The same number for all members of a joint holding" }),
  },
  strict,
);

const entrySchema = Type.Object(
  {
    cancel: optionalFlag("It should not have been added"),
    amount: Type.Optional(uintSchema),
    currency: Type.Optional(Type.String({ pattern: "^[A-Z]{3}$" })),
    until: Type.Optional(timeSchema),
    text: Type.Optional(textSchema),
  },
  strict,
);

const correctionBody = defineResource(
  "MistakeCorrection",
  "An entry that was wrong, and what is right. Leave out what stays as it is",
  {
    application: { ...positiveIntSchema, description: "The entry's number in the record's history" },
    reason: textSchema,
    cancel: optionalFlag("The entry should not have been made. Canceling the first entry cancels the record"),
    fields: Type.Optional(
      Type.Record(nameSchema, Type.String({ maxLength: 65_536 }), {
        maxProperties: 128,
        description: "By field. An empty value takes the field out",
      }),
    ),
    names: Type.Optional(Type.Record(hashSchema, textSchema, { maxProperties: 64, description: "By party" })),
    holders: Type.Optional(Type.Array(holderSchema, { minItems: 1, maxItems: 64, description: "All holders" })),
    parcels: Type.Optional(Type.Array(parcelSchema, { minItems: 1, maxItems: 1000, description: "All parcels" })),
    entries: Type.Optional(Type.Record(Type.String(), entrySchema, { maxProperties: 64, description: "By id" })),
    documents: Type.Optional(
      Type.Array(hashSchema, {
        maxItems: 64,
        description: "SHA-256 of all the right documents. They replace the entry's. Add the files to the application",
      }),
    ),
  },
  strict,
);

export function addCorrectionRoutes(app: FastifyInstance, registers: Registers): void {
  app.post("/v1/registers/:register/records/:number/mistakes", {
    config: { permission: "register:decide" },
    schema: {
      summary: "Correct or cancel an entry that the agency made by mistake",
      description: "Files an application, which two officials approve. The record's history keeps the original entry.",
      params: recordParams,
      body: correctionBody,
      response: { 200: applicationSchema },
    },
    handler: async (request) =>
      registers.correctMistake(
        request.params.register,
        request.params.number,
        request.body,
        await viewerOf(registers, request),
      ),
  });

  app.post("/v1/registers/:register/records/:number/mistakes/import", {
    config: { permission: "register:decide", isLongWork: true },
    schema: {
      summary: "Cancel all records that were imported from the same file as this one",
      description: "Files a set of applications, page by page. Repeating it files only those that are missing.",
      params: recordParams,
      body: importCancellationBody,
      response: { 200: canceledImportSchema },
    },
    handler: (request) =>
      registers.cancelImport(request.params.register, request.params.number, request.body, accountViewerOf(request)),
  });
}
