/** JSON schemas for correcting or canceling a whole import. */

import { defineResource } from "@attestry/platform/internal/http";
import { Type } from "typebox";
import {
  correctionSetSchema,
  optionalFlag,
  positiveIntSchema,
  recordNumberSchema,
  strict,
  textSchema,
  uintSchema,
} from "./value-schemas.ts";

export const setRequestProperties = {
  reason: textSchema,
  with: Type.Optional({ ...positiveIntSchema, description: "The `set` of the previous answer" }),
};

const filedProperties = {
  filed: { ...uintSchema, description: "In a dry run, those that would be filed" },
  pending: { ...uintSchema, description: "Filed earlier, and not decided yet" },
  set: correctionSetSchema,
};
export const filedCorrectionsSchema = defineResource("FiledCorrections", "Corrections in a set", filedProperties);

export const faultProperties = {
  fault: Type.String({ description: "Why its correction is refused, as for a single one" }),
  details: Type.Record(Type.String(), Type.Union([Type.String(), Type.Number()])),
};

export const importCancellationBody = defineResource(
  "ImportCancellation",
  "A request to cancel the records of an import",
  {
    ...setRequestProperties,
    dryRun: optionalFlag("Counts the records without filing anything"),
    after: Type.Optional({ ...recordNumberSchema, description: "The `next` of the previous answer" }),
  },
  strict,
);

export const canceledImportSchema = defineResource("CanceledImport", "Cancellations; the last page has no `next`", {
  ...filedProperties,
  refused: Type.Array(Type.Object({ number: Type.String(), why: Type.String(), ...faultProperties })),
  next: Type.Optional(Type.String()),
});
