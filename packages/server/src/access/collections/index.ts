/** The stored state of access control. A collection comes after those that it follows from. */
import type { Collection } from "../../log/state/collection.ts";
import { sealed } from "../../log/state/sealed.ts";
import { type AccessRow, accessSchema } from "../schema.ts";
import { toInvitation, toSession } from "../sql-store.ts";
import { readEnding } from "../state/endings.ts";
import { invitationContent, sessionContent } from "../state/sealed.ts";
import { actions } from "./actions.ts";
import { credentials } from "./credentials.ts";
import { chains, issuers } from "./issuers.ts";
import type { AccessSources } from "./recorded.ts";

const sessions = sealed<AccessRow<"sessions">>({
  schema: accessSchema,
  table: "sessions",
  key: ["key"],
  record: "session",
  name: ({ name }) => `the session of ${JSON.stringify(name)}`,
  at: ({ name = "" }) => ({ name }),
  content: (row) => sessionContent(toSession(row)),
  hasEnded: async ({ key }, { own }) => (await readEnding(own, `session ${key}`)) !== undefined,
});

const invitations = sealed<AccessRow<"invitations">>({
  schema: accessSchema,
  table: "invitations",
  key: ["key"],
  record: "code",
  name: ({ name }) => `the enrollment code of ${JSON.stringify(name)}`,
  at: ({ name = "" }) => ({ name }),
  content: (row) => invitationContent(toInvitation(row)),
  hasEnded: async ({ key }, { own }) => (await readEnding(own, `code ${key}`)) !== undefined,
});

export const accessCollections: readonly Collection<object, AccessSources>[] = [
  actions,
  credentials,
  sessions,
  invitations,
  issuers,
  chains,
];
