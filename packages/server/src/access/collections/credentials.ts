/** Tokens and client certificates: each row follows from the actions that added and revoked it. */
import type { Collection } from "../../log/state/collection.ts";
import { type AccessRow, accessSchema } from "../schema.ts";
import { readEnding } from "../state/endings.ts";
import { near } from "../state/issuers.ts";
import { type AccessSources, readRecorded } from "./recorded.ts";

const sorted = (roles: readonly string[]): string => roles.toSorted().join(" ");

export const credentials: Collection<AccessRow<"credentials">, AccessSources> = {
  trust: "derived",
  schema: accessSchema,
  table: "credentials",
  key: ["id"],
  record: "token",
  name: ({ kind = "token", name }) => `the ${kind} ${JSON.stringify(name)}`,
  at: ({ id = "", name = "" }) => ({ token: id, name }),
  fields: { key: "secret", expires_at: "expiry", revoked_at: "revoked", added_at: "time of creation" },

  async *required(sources) {
    for (const [id, { kind, name }] of (await readRecorded(sources)).history.expected.tokens) yield { id, kind, name };
  },

  async expect({ id = "" }, { stored }, sources) {
    const { history, isWhole } = await readRecorded(sources);
    const token = history.expected.tokens.get(id);
    if (token === undefined) {
      const says = `(${stored?.roles}) has a row, but no administrator created it`;
      return { is: "absent", isTolerated: !isWhole, finding: { problem: "extra", says } };
    }
    const { kind, name, addedAt, addedBy, revokedBy } = token;
    const revokedAt = token.revokedAt ?? (await readEnding(sources.own, `token ${id}`))?.at;
    const at = { entry: revokedBy ?? addedBy };
    // The first release logged no hash of a token's secret. If such a token is revoked, nothing needs its row.
    const key = token.key ?? stored?.key;
    if (key === undefined) return { is: revokedAt === undefined ? "lost" : "any", at };
    if (stored === undefined && token.hasNoRow) return { is: "any" };
    const isReordered = stored !== undefined && sorted(stored.roles.split(" ")) === sorted(token.roles);
    const row = {
      ...{ id, kind, key, name, roles: isReordered ? stored.roles : token.roles.join(" ") },
      added_at: near(stored?.added_at ?? addedAt, addedAt),
      expires_at: token.expiresAt ?? null,
      revoked_at: revokedAt === undefined ? null : near(stored?.revoked_at ?? revokedAt, revokedAt),
    };
    // An action that is not known may have revoked it.
    const isDoubted = revokedAt === undefined && addedBy < history.unknownAt;
    const isTolerated = revokedAt === undefined && !isWhole && typeof stored?.revoked_at === "number";
    return { is: "present", row, at, isTolerated, lacks: isDoubted ? credentials.name(row) : undefined };
  },
};
