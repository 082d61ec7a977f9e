/** Whom a trust file trusts beside the agency's log, for the administrator who publishes it and for its readers. */
import { describeLedger } from "../anchor/anchor.ts";
import type { TrustedLedger } from "../anchor/trusted-ledger.ts";
import { encodeHex } from "../bytes.ts";
import { parseCertificate } from "../x509/chain.ts";
import { organizationsOf } from "./trust-additions.ts";
import type { Trust } from "./trust-file.ts";

export interface TrustedSigner {
  /**
   * `ledger`: a ledger whose signers the file does not name one by one. `other`: only `runBy` names it, as with a public
   * chain or an organization on Fabric. `unmatched`: a name in `runBy` that can confirm nothing, such as a mistyped one.
   */
  readonly kind: "witness" | "validator" | "ledger" | "authority" | "other" | "unmatched";
  /** Its name in `runBy`. */
  readonly id: string;
  /** For a validator or member: its ledger's name. */
  readonly ledger?: string;
  /** The organizations other than the agency that run it; empty if the file names none. */
  readonly organizations: readonly string[];
}

/** @throws MALFORMED_CERTIFICATE */
export function listSigners({ witnesses, ledgers, timeStampRoots, runBy = [] }: Trust): TrustedSigner[] {
  const hasFabric = ledgers.some(({ kind }) => kind === "fabric");
  const kindOf = (id: string): TrustedSigner["kind"] => (hasFabric || /^chain \d+$/.test(id) ? "other" : "unmatched");
  const signers: Omit<TrustedSigner, "organizations">[] = [
    ...witnesses.map(({ name }) => ({ kind: "witness", id: name }) as const),
    ...ledgers.flatMap(signersOfLedger),
    ...timeStampRoots.map((root) => ({ kind: "authority", id: authorityIdOf(root) }) as const),
    ...runBy.flatMap((other) => other.signers.map((id) => ({ kind: kindOf(id), id }))),
  ];
  return signers
    .filter(({ id }, index) => signers.findIndex((signer) => signer.id === id) === index)
    .map((signer) => ({ ...signer, organizations: organizationsOf(runBy, [signer.id]) }));
}

/** The name under which `runBy` lists an authority's root. @throws MALFORMED_CERTIFICATE */
export function authorityIdOf(root: Uint8Array): string {
  return parseCertificate(root).subject;
}

function signersOfLedger(ledger: TrustedLedger): Omit<TrustedSigner, "organizations">[] {
  if (ledger.kind === "fabric") return [{ kind: "ledger", id: describeLedger(ledger), ledger: ledger.name }];
  const ids =
    ledger.kind === "corda"
      ? [ledger.notary, ...ledger.members].map(({ name }) => name)
      : (ledger.validators ?? []).map((address) => `0x${encodeHex(address)}`);
  return ids.map((id) => ({ kind: "validator", id, ledger: ledger.name }));
}
