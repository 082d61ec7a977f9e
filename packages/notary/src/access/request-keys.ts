/**
 * The keys by which clients mark a repeated request (draft-ietf-httpapi-idempotency-key-header). Each feature makes its
 * own repeats harmless. This module only refuses a key that is used again with a different request, on whichever notary
 * that request arrives.
 */
import { createHmac } from "node:crypto";
import { AttestryError, isAttestryError } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { secondsPerDay } from "@attestry/core/internal/units";
import { batchCalls } from "@attestry/platform/internal/system";
import { createSealedStore, defineSealedCollection, type SealedCollection } from "../log/state/sealed-collection.ts";
import type { AccessControl } from "./access-control.ts";
import { type AccessRow, accessSchema } from "./access-schema.ts";

/** `id` and `request` are keyed hashes, so a row confirms no guess at a key or a body. */
export const requestKeyRows: SealedCollection<AccessRow<"request_keys">> = defineSealedCollection({
  schema: accessSchema,
  table: "request_keys",
  key: ["id"],
  findingKind: "storage",
  describeRow: ({ id }) => `request key ${id}`,
  content: ({ id, request, expires_at }) => ["request key", id, request, expires_at],
});

export interface KeyedRequest {
  /** Whose key it is. Two owners may use the same key. */
  readonly owner: string;
  readonly key: string | undefined;
  readonly route: string | undefined;
  /** Parsed JSON. The order of its members does not count. */
  readonly body: unknown;
}

/**
 * Runs `act`, unless the key has come with another request. If `act` refuses the first request, the key is free again.
 * @throws CONFLICT_EXISTS, UNAVAILABLE_STORAGE, UNAVAILABLE_MISMATCH
 */
export type RequestKeyGuard = <T>(request: KeyedRequest, act: () => Promise<T>) => Promise<T>;

type NewRow = Omit<AccessRow<"request_keys">, "seal">;

const keptDays = 30;
const sweepIntervalSeconds = 60;
const maxRowsPerInsert = 200;

const sortMembers = (_name: string, value: unknown): unknown =>
  typeof value === "object" && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value;

/** After any other error, the request may have had its effect. */
const isRefused = (error: unknown): boolean =>
  isAttestryError(error) && /^(MALFORMED|POLICY|CONFLICT|NOT_FOUND)/.test(error.code);

/** @param now whole seconds of Unix time */
export function createRequestKeyGuard(
  { sources, notaryIssuer }: Pick<AccessControl, "sources" | "notaryIssuer">,
  now: () => number,
): RequestKeyGuard {
  const rows = createSealedStore(requestKeyRows, sources);
  const secret = notaryIssuer.deriveSecret("request keys");
  const hashOf = (...parts: unknown[]): string =>
    createHmac("sha256", secret).update(JSON.stringify(parts, sortMembers)).digest("hex").slice(0, 32);
  const add = batchCalls((batch: readonly NewRow[]) => rows.addAll(batch).then(() => batch), maxRowsPerInsert);
  let sweptAt = 0;

  async function removeExpired(): Promise<void> {
    if (Math.abs(now() - sweptAt) < sweepIntervalSeconds) return;
    sweptAt = now();
    const tables = await sources.tablesOf(accessSchema);
    await tables?.db.deleteFrom("request_keys").where("expires_at", "<=", sweptAt).execute();
  }

  /** Returns whether the key is new. A second try is needed if another request has claimed it meanwhile. */
  async function claim(row: NewRow): Promise<boolean> {
    for (let tries = 0; tries < 3; tries++) {
      const [stored] = await rows.find({ id: row.id });
      if (stored?.request === row.request) return false;
      if (stored !== undefined) {
        const message = `This key was used for another request in the last ${keptDays} days, and nothing was done now. Give each request a key of its own, such as a UUID.`;
        throw new AttestryError("CONFLICT_EXISTS", message, { data: { fault: "key_reused" } });
      }
      if (await add(row).then(() => true, fallbackIf(hasCode("CONFLICT_EXISTS"), false))) return true;
    }
    throw new AttestryError("UNAVAILABLE_MISMATCH"); // a row that the notary did not write is in the way
  }

  return async ({ owner, key, route, body }, act) => {
    if (key === undefined) return act();
    await removeExpired();
    const id = hashOf(owner, key);
    const isNew = await claim({ id, request: hashOf(id, route, body), expires_at: now() + keptDays * secondsPerDay });
    try {
      return await act();
    } catch (error) {
      if (isNew && isRefused(error)) await rows.remove({ id });
      throw error;
    }
  };
}
