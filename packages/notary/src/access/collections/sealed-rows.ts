/** Sessions and enrollment codes. Their rows are sealed, and their ends are facts in the log. */
import { defineSealedCollection, type SealedCollection } from "../../log/state/sealed-collection.ts";
import { type AccessRow, accessSchema } from "../access-schema.ts";
import { toRoles } from "../sql-access-store.ts";
import { readRevocationFact } from "../state/revocation-facts.ts";

export const sessionRows: SealedCollection<AccessRow<"sessions">> = defineSealedCollection({
  schema: accessSchema,
  table: "sessions",
  key: ["key"],
  findingKind: "session",
  describeRow: ({ name }) => `the session of ${JSON.stringify(name)}`,
  locationOf: ({ name = "" }) => ({ name }),
  storedItemOf: () => ({ kind: "session" }),
  content: (row) => [
    "session",
    row.key,
    row.name,
    toRoles(row.roles),
    row.provider,
    row.started_at,
    row.seen_at,
    ...(row.id_token == null ? [] : [row.id_token]),
  ],
  hasEnded: async ({ key }, { notaryState }) => (await readRevocationFact(notaryState, `session ${key}`)) !== undefined,
  isRemovedAfterEnd: true,
});

export const invitationRows: SealedCollection<AccessRow<"invitations">> = defineSealedCollection({
  schema: accessSchema,
  table: "invitations",
  key: ["key"],
  findingKind: "code",
  describeRow: ({ name }) => `the enrollment code of ${JSON.stringify(name)}`,
  locationOf: ({ name = "" }) => ({ name }),
  storedItemOf: () => ({ kind: "code" }),
  content: ({ key, name, by, kind, expires_at }) => ["invitation", key, name, by, kind, expires_at],
  hasEnded: async ({ key }, { notaryState }) => (await readRevocationFact(notaryState, `code ${key}`)) !== undefined,
});
