/** Tokens and client certificates: each row follows from the actions that added and revoked it. */

import type { NotaryState } from "../../log/map/notary-state.ts";
import type { Collection } from "../../log/state/collection.ts";
import { type AccessRow, accessSchema } from "../access-schema.ts";
import type { ExpectedToken } from "../state/expected-settings.ts";
import { reconcileTime } from "../state/prove-issuer.ts";
import { readRevocationFact } from "../state/revocation-facts.ts";
import type { HistorySources } from "./recorded-actions.ts";

type Row = AccessRow<"credentials">;
/** The columns that the log vouches for. */
type LoggedColumns = Omit<Row, "place" | "last_used_at">;

/** A credential as the log has it. If its action lacks the hash of the token's secret, `key` is used instead. */
export async function readLoggedCredential(
  notaryState: NotaryState,
  id: string,
  token: ExpectedToken,
  key = "",
): Promise<LoggedColumns> {
  const { kind, name, addedAt: added_at, expiresAt: expires_at = null } = token;
  const revoked_at = token.revokedAt ?? (await readRevocationFact(notaryState, `token ${id}`))?.effectiveAt ?? null;
  return { id, kind, key: token.key ?? key, name, roles: token.roles.join(" "), added_at, expires_at, revoked_at };
}

const describeCredential = ({ kind = "token", name }: Partial<Row>): string => `the ${kind} ${JSON.stringify(name)}`;
const sortRoles = (roles: string): string => roles.split(" ").sort().join(" ");

export const credentialRows: Collection<Row, HistorySources> = {
  trust: "derived",
  schema: accessSchema,
  table: "credentials",
  key: ["id"],
  findingKind: "token",
  describeRow: describeCredential,
  locationOf: ({ id = "", name = "" }) => ({ token: id, name }),
  storedItemOf: ({ kind = "token", name } = {}) => ({ kind, ...(name !== undefined && { id: name }) }),
  columnLabels: { key: "secret", expires_at: "expiry", revoked_at: "revoked", added_at: "time of creation" },
  keysChangedBy: ({ action, facts }) => (/^token-(added|revoked)$/.test(action) ? [{ id: String(facts["id"]) }] : []),
  rowsWrittenBy: ({ action, facts, details }) =>
    action === "token-added"
      ? [{ id: String(facts["id"]), name: String(facts["name"]), key: String(details["key"]) }]
      : [],

  async *requiredRows(sources) {
    for (const id of (await sources.readHistory()).expectedSettings.tokens.keys()) yield { id };
  },

  async getExpectation({ id = "" }, { stored }, sources) {
    const { expectedSettings, newestUnknownIndex } = await sources.readHistory();
    const isHistoryComplete = await sources.isHistoryComplete();
    const token = expectedSettings.tokens.get(id);
    if (token === undefined) {
      const description = `(${stored?.roles}) has a row, but no administrator created it`;
      return {
        status: "absent",
        isTolerated: !isHistoryComplete,
        finding: { code: "access-not-granted", problem: "extra", description },
      };
    }
    const row = await readLoggedCredential(sources.notaryState, id, token, stored?.key);
    const isRevoked = row.revoked_at !== null;
    const location = { entry: token.revokedAtEntry ?? token.addedAtEntry };
    if (stored === undefined && (token.hasNoRow || (isRevoked && !token.key))) return { status: "any" };
    if (stored === undefined && !token.key) return { status: "lost", row, at: location };
    if (stored !== undefined) {
      if (sortRoles(stored.roles) === sortRoles(row.roles)) row.roles = stored.roles;
      row.added_at = reconcileTime(stored.added_at, row.added_at);
      row.revoked_at &&= reconcileTime(stored.revoked_at ?? row.revoked_at, row.revoked_at);
    }
    // The action that logged the hash of an early token's secret may be lost, but the fact that it stated stays in the
    // log.
    const adoptionFact =
      token.key || isRevoked ? undefined : await readRevocationFact(sources.notaryState, `unrecorded ${id}`);
    const { key: _, ...withoutKey } = row;
    if (adoptionFact?.hasReason(row.key) === false)
      return { status: "lost", row: withoutKey, unrecoverableColumns: ["key"], at: location };
    // An action whose event is missing may have revoked the credential.
    const unconfirmedName = !isRevoked && token.addedAtEntry < newestUnknownIndex ? describeCredential(row) : undefined;
    const isUnknownRevocation = isRevoked || (!isHistoryComplete && typeof stored?.revoked_at === "number");
    return {
      status: "present",
      row,
      at: location,
      missingData: unconfirmedName,
      isTolerated: token.revokedAtEntry === undefined && isUnknownRevocation,
    };
  },
};
