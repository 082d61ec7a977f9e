/** Everything that the search box looks in beside the log, as far as this person may see it. */
import { decodeHex } from "@attestry/core";
import { type Case, createVaultClient, type FoundRecord, type VaultObject } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { isHash, normalizeHash } from "../../parts/hash-input.ts";
import { hasPermission, type Session } from "../../session.ts";
import { registers } from "../registers/register-client.ts";
import { findObjects } from "../vault/find-objects.ts";
import { readLabeledNumber } from "./labeled-number.ts";

export interface Found<Item> {
  readonly items: readonly Item[];
  /** Whether the source's own page lists further ones. */
  readonly hasMore: boolean;
  /** The source could not yet look at everything, so "nothing" would not be true. */
  readonly isIncomplete?: boolean;
  /** The register gives this person proofs only. */
  readonly isUnpublished?: boolean;
}

/** How many results of one source are listed. */
const maxItems = 10;
const nothing: Found<never> = { items: [], hasMore: false };

/** Nothing in a register that is closed to this person. @throws UNAVAILABLE_SERVER, POLICY_RATE */
export async function findRecords(register: string, text: string): Promise<Found<FoundRecord>> {
  const answer = await registers
    .lookUp(register, text, { most: maxItems })
    .catch(fallbackIf(hasCode("POLICY_FORBIDDEN"), undefined));
  if (answer === undefined) return nothing;
  const number = answer.records.length === 0 && !answer.incomplete ? readLabeledNumber(text) : undefined;
  if (number !== undefined) return findRecords(register, number);
  return {
    items: answer.records,
    hasMore: answer.more === true,
    isIncomplete: answer.incomplete === true,
    isUnpublished: answer.unpublished === true,
  };
}

export const maySearchVault = (session: Session | undefined): boolean =>
  session !== undefined && hasPermission(session, "object:read");

const vault = createVaultClient({ url: location.origin });

/** @throws UNAVAILABLE_SERVER */
export async function findCases(text: string): Promise<Found<Case>> {
  // The other results must not wait for a search of all cases. The cases' own page goes on to the end.
  const { cases, next } = await vault.cases({ text }, { mayStopEarly: true });
  return { items: cases.slice(0, maxItems), hasMore: next !== undefined || cases.length > maxItems };
}

/** By a file's hash, or else by its number and by the words of its title, notes and name. @throws UNAVAILABLE_SERVER */
export async function findFiles(text: string): Promise<Found<VaultObject>> {
  const queries = isHash(text)
    ? [{ hash: decodeHex(normalizeHash(text)) }]
    : [{ subject: text }, { text, withoutParts: true, withoutProofs: true }];
  const pages = await Promise.all(queries.map((query) => findObjects(vault, { ...query, limit: maxItems })));
  const objectsById = new Map(pages.flatMap(({ objects }) => objects).map((object) => [object.id, object]));
  return { items: [...objectsById.values()], hasMore: pages.some(({ next }) => next !== undefined) };
}
