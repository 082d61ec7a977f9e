/**
 * The additions of a trust file (docs/format/README.md#additions): who runs the witnesses, validators and authorities,
 * and who has signed for a ledger so far. They are the `kind` of an entry of `registers` that vouches for nothing, so
 * that a verifier that does not know them skips them.
 */
import { isSameLedger } from "../anchor/anchor.ts";
import { parseTrustedLedger } from "../anchor/parse-trusted-ledger.ts";
import type { TrustedLedger } from "../anchor/trusted-ledger.ts";
import { exactObject, looseObject, optionalList, v } from "../json/json-schema.ts";
import { parseTrustMember, text } from "../json/trust-schemas.ts";

/** An organization other than the agency, and the witnesses, validators, members and authorities that it runs. */
export interface OtherOrganization {
  readonly organization: string;
  readonly signers: readonly string[];
}

/** The additions as JSON. */
export interface TrustAdditions {
  readonly runBy: readonly OtherOrganization[];
  /** Entries like those of `ledgers`, each with the validators or members of one time. */
  readonly ledgers: readonly unknown[];
}

const carrier = { name: "additions", chainId: 1, contract: `0x${"00".repeat(20)}` };
const carrierSchema = looseObject({ name: v.literal(carrier.name), kind: looseObject({ runBy: v.unknown() }) });
// Later versions may add members here, as long as a verifier that skips them trusts no more.
const additionsSchema = looseObject({
  runBy: v.array(exactObject({ organization: text, signers: v.array(text) })),
  ledgers: optionalList(v.unknown()),
});

export function encodeAdditions(additions: TrustAdditions): object {
  return { ...carrier, kind: additions };
}

/** Separates the additions from the real entries of `registers`. @throws MALFORMED_TRUST_FILE */
export function splitRegisters(entries: readonly unknown[] = []): {
  readonly registers: readonly unknown[];
  readonly additions: TrustAdditions | undefined;
} {
  const carrierEntry = entries.find((entry): entry is { kind: unknown } => v.is(carrierSchema, entry));
  return {
    registers: entries.filter((entry) => entry !== carrierEntry),
    additions: carrierEntry && parseTrustMember(carrierEntry.kind, "additions", additionsSchema),
  };
}

/**
 * Parses the additions' ledgers, and keeps only those that the trust file's `ledgers` also lists. Whoever deletes a
 * ledger from `ledgers` means to distrust it, so that ledger's additions must not count.
 */
export function parseAddedLedgers(
  additions: TrustAdditions | undefined,
  listedLedgers: readonly TrustedLedger[],
): TrustedLedger[] {
  return (additions?.ledgers ?? [])
    .map((entry, index) => parseTrustedLedger(entry, `additions.ledgers[${index}]`))
    .filter((ledger) => listedLedgers.some((listedLedger) => isSameLedger(listedLedger, ledger)))
    .map((ledger) => ({ ...ledger, mayHaveChanged: true }));
}

/** The organizations, other than the agency, that run one of these signers. */
export function organizationsOf(runBy: readonly OtherOrganization[], signerIds: readonly string[]): string[] {
  const runners = runBy.filter(({ signers }) => signers.some((signer) => signerIds.includes(signer)));
  return [...new Set(runners.map(({ organization }) => organization))];
}
