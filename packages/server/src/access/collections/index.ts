/** The stored state of access control. A collection comes after those that it follows from. */
import type { Collection } from "../../log/state/collection.ts";
import { actions } from "./actions.ts";
import { credentialRows } from "./credentials.ts";
import { chains, issuers } from "./issuers.ts";
import { personRows } from "./people.ts";
import type { AccessSources } from "./recorded.ts";
import { invitationRows, sessionRows } from "./sealed.ts";

export const accessCollections: readonly Collection<object, AccessSources>[] = [
  actions,
  credentialRows,
  personRows,
  sessionRows,
  invitationRows,
  issuers,
  chains,
];
