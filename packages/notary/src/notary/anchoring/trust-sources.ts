/** What the configured ledgers and authorities contribute to the agency's trust file, and who runs them. */
import { encodePemCertificates, isAttestryError } from "@attestry/core";
import type { TrustSources } from "@attestry/core/client";
import { type TrustJson, withoutRepeats } from "@attestry/core/internal/trust-draft";
import type { LedgerConfig, LedgerMember, OpenLedger } from "./ledger-config.ts";

/** By a signer's or a member's name: the organization that runs it, as the administrator states. */
export type RunBy = ReadonlyMap<string, string>;

export interface TrustSourceOptions {
  readonly runBy?: RunBy | undefined;
  readonly agencyName?: string | undefined;
}

interface ConfiguredLedger {
  readonly config: LedgerConfig;
  /** Undefined until it is open. */
  readonly openLedger: OpenLedger | undefined;
}

type Omission = TrustSources["omissions"][number];

interface LedgerSources {
  readonly entries: readonly TrustJson[];
  readonly members: readonly LedgerMember[];
  readonly omission?: Omission;
}

/** A ledger that cannot be asked is listed among the omissions. */
export async function readTrustSources(
  ledgers: readonly ConfiguredLedger[],
  options: TrustSourceOptions,
): Promise<TrustSources> {
  const sources = await Promise.all(ledgers.filter(({ config }) => config.kind === "ledger").map(readLedgerSources));
  const authorities = ledgers.filter(({ config }) => config.kind === "authority");
  const authorityMembers = await Promise.all(authorities.map(({ config }) => config.readMembers?.() ?? []));
  const roots = ledgers.flatMap(({ config }) => config.roots ?? []);
  const members = [...sources.flatMap((source) => source.members), ...authorityMembers.flat()];
  const runBy = await withIssuedCertificates(options.runBy, roots);
  return {
    ledgers: withoutRepeats(sources.flatMap(({ entries }) => entries)),
    timeStampRoots: withoutRepeats(roots.map((root) => encodePemCertificates([root]))),
    runBy: listOtherOrganizations(members, { ...options, runBy }),
    omissions: sources.flatMap(({ omission }) => omission ?? []),
  };
}

/**
 * A verifier attributes a time stamp to the first trusted certificate on the stamp's path. If a file of roots holds a
 * whole chain, as `/tsa/certificates` does, that certificate is not the root. So a certificate that `runBy` does not name
 * gets the organization of the nearest named certificate above it.
 */
async function withIssuedCertificates(
  runBy: RunBy | undefined,
  roots: readonly Uint8Array[],
): Promise<RunBy | undefined> {
  if (runBy === undefined || roots.length < 2) return runBy;
  const { parseCertificate } = await import("@attestry/core/timestamp");
  const certificates = roots.map(parseCertificate);
  const organizations = new Map(runBy);
  // The loop also visits the entries that it adds, and so reaches the end of each chain.
  for (const [name, organization] of organizations)
    for (const { subject, issuer } of certificates)
      if (issuer === name && !organizations.has(subject)) organizations.set(subject, organization);
  return organizations;
}

export type RegisterContracts = NonNullable<TrustSources["registers"]>;

/** A contract on the notary's own chain is left out, as that chain is. */
export function withRegisterContracts(sources: TrustSources, contracts: RegisterContracts): TrustSources {
  const hasOwnChain = sources.omissions.some(({ reason }) => reason === "own-chain");
  const registers = contracts.filter(
    ({ chainId }) => !hasOwnChain || sources.ledgers.some((ledger) => ledger["chainId"] === chainId),
  );
  return registers.length === 0 ? sources : { ...sources, registers };
}

async function readLedgerSources({ config, openLedger }: ConfiguredLedger): Promise<LedgerSources> {
  const name = openLedger?.ledger.name ?? config.name;
  const omit = (reason: Omission["reason"]): LedgerSources => ({
    entries: [],
    members: [],
    omission: { name, reason },
  });
  if (config.isLocal) return omit("own-chain");
  if (openLedger === undefined) return omit("unavailable");
  try {
    const entries = (await openLedger.readTrustEntries?.()) ?? [];
    return entries.length === 0 ? omit("block-hash-only") : { entries, members: (await config.readMembers?.()) ?? [] };
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return omit("unavailable");
  }
}

/** No statement of the administrator makes a key another's while it is in the agency's own folder. */
export function listOtherOrganizations(
  members: readonly LedgerMember[],
  { runBy = new Map(), agencyName }: TrustSourceOptions,
): TrustSources["runBy"] {
  const organizationBySigner = new Map(
    members.flatMap(({ name, signers }) => signers.map((signer) => [signer, runBy.get(name) ?? name])),
  );
  for (const [signer, organization] of runBy)
    if (!members.some(({ name }) => name === signer))
      organizationBySigner.set(/^0x\p{AHex}{40}$/u.test(signer) ? signer.toLowerCase() : signer, organization);
  const ownSigners = members.flatMap(({ isOwn, signers }) => (isOwn ? signers : []));
  const others = [...organizationBySigner].filter(
    ([signer, organization]) =>
      !ownSigners.includes(signer) && organization.toLowerCase() !== agencyName?.toLowerCase(),
  );
  return [...Map.groupBy(others, ([, organization]) => organization)].map(([organization, pairs]) => ({
    organization,
    signers: pairs.map(([signer]) => signer),
  }));
}
