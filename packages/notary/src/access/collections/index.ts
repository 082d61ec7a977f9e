/** The stored state of access control. A collection comes after those that it follows from. */
import type { Collection } from "../../log/state/collection.ts";
import { actionRows } from "./action-rows.ts";
import { credentialRows } from "./credential-rows.ts";
import { chainRows, issuerRows } from "./issuer-rows.ts";
import { personRows } from "./person-rows.ts";
import type { AccessSources } from "./recorded-actions.ts";
import { invitationRows, sessionRows } from "./sealed-rows.ts";

export const accessCollections: readonly Collection<object, AccessSources>[] = [
  actionRows,
  credentialRows,
  personRows,
  sessionRows,
  invitationRows,
  issuerRows,
  chainRows,
];
