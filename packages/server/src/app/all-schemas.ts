/**
 * Every table that a notary has. Backup, moves between storages, the audit of files and the roles' rights are derived
 * from this list.
 */
import { accessSchema } from "@attestry/notary/internal/access";
import { anchorsSchema } from "@attestry/notary/internal/anchoring";
import { issuersSchema, logSchema } from "@attestry/notary/internal/log";
import { peersSchema } from "@attestry/notary/internal/peers";
import type { DatabaseSchema } from "@attestry/platform/internal/db";
import { registersSchema } from "@attestry/registers/internal/store";
import { catalogueSchema, objectsSchema } from "@attestry/vault/internal/tables";

export const allSchemas: readonly DatabaseSchema[] = [
  logSchema,
  issuersSchema,
  accessSchema,
  anchorsSchema,
  catalogueSchema,
  objectsSchema,
  registersSchema,
  peersSchema,
];

/** The schemas that are in the shared database, if the notary has one. */
export const sharedSchemas: readonly DatabaseSchema[] = allSchemas.filter(({ isLocal }) => !isLocal);
