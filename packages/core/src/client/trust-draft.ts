/** Makes an agency's trust file (docs/format/README.md), for the portal, the command and a court's package alike. */
import { isSameLedger } from "../anchor/anchor.ts";
import { parseTrustedLedger, trustEntryFromStatus } from "../anchor/parse-trusted-ledger.ts";
import { decodeBase64 } from "../bytes.ts";
import { thumbprintUri } from "../cose/cose-key.ts";
import { AttestryError } from "../errors.ts";
import { trustFileLogs } from "../log-keys/key-history.ts";
import { derivePredecessorKeys } from "../log-keys/predecessor-keys.ts";
import { parseVerifierKey } from "../note/vkey.ts";
import { checkOperatorStatement } from "../statement/operator-statement.ts";
import { encodeAddresses, isNotaryAddress, splitAddresses } from "../trust/notary-addresses.ts";
import { registerEntryName } from "../trust/register-entry-name.ts";
import { encodeAdditions, splitRegisters } from "../trust/trust-additions.ts";
import type { NotaryStatus, TrustSources } from "./index.ts";

export { isNotaryAddress };

/** A trust file, or one of its entries, as JSON. */
export type TrustJson = Readonly<Record<string, unknown>>;

/** What an administrator adds to the notary's own answers. */
export interface TrustChoices {
  /** The members `witnesses` and `quorum`. Default: the notary's witnesses, of whom more than half must cosign. */
  readonly witnessFields?: TrustJson | undefined;
  /** Entries of `ledgers`, which are taken as they are. */
  readonly ledgers?: readonly TrustJson[] | undefined;
  /** The member `registers` of an earlier file, with its additions and addresses. */
  readonly registers?: readonly unknown[] | undefined;
  /** The origins of the earlier file's logs that this log has succeeded. Its notary now answers for them. */
  readonly predecessors?: readonly string[] | undefined;
}

/** @throws VERIFY_UNTRUSTED if the log did not sign the notary's operator statement; MALFORMED_TRUST_FILE */
export async function draftTrustFile(
  status: NotaryStatus,
  {
    ledgers: sourceLedgers,
    timeStampRoots,
    runBy,
    address,
    predecessors = [],
    registers: contracts = [],
  }: TrustSources,
  { witnessFields = witnessFieldsOf(status, runBy), ledgers: chosenLedgers = [], ...choices }: TrustChoices = {},
): Promise<TrustJson> {
  const { registers: earlierEntries, addresses: earlierAddresses } = splitAddresses(choices.registers);
  const earlier = splitRegisters(earlierEntries);
  const ownLogs = [...(await derivePredecessorKeys(status, predecessors)), status];
  const ownOrigins = [...new Set([...(choices.predecessors ?? []), ...ownLogs.map(({ origin }) => origin)])];
  const operator = await readOperator(status);
  const ownAddresses =
    address !== undefined && isNotaryAddress(address) ? ownOrigins.map((origin) => ({ origin, url: address })) : [];
  const addresses = [
    ...earlierAddresses.filter(({ origin }) => !ownAddresses.some((own) => own.origin === origin)),
    ...ownAddresses,
  ];
  const signerLists = sourceLedgers.filter(({ kind }) => kind !== "fabric");
  const ledgers = withoutRepeats([...chosenLedgers, ...sourceLedgers.filter(({ kind }) => kind === "fabric")]);
  // Who signs is left out here: a verifier would call a proof untrusted as soon as they change.
  for (const { validators: _, members: __, quorum: ___, ...identifiers } of signerLists)
    if (!ledgers.some((entry) => isEntryOfSameLedger(entry, identifiers))) ledgers.push(identifiers);
  const namesOthers = [[witnessFields["witnesses"] ?? []].flat(), ledgers, timeStampRoots, runBy].flat().length > 0;
  const additions = { runBy, ledgers: withoutRepeats([...(earlier.additions?.ledgers ?? []), ...signerLists]) };
  // A contract takes its validators from its chain's entries. Today's come last, after those that a register has left.
  const contractEntries = contracts.map(({ register, ...address }) => ({
    kind: "evm",
    name: registerEntryName(register),
    ...address,
  }));
  const registers = [
    ...withoutRepeats([...earlier.registers, ...contractEntries].reverse()).reverse(),
    ...(namesOthers ? [encodeAdditions(additions)] : []),
    ...(addresses.length > 0 ? [encodeAddresses(addresses)] : []),
  ];
  return {
    logs: ownLogs.flatMap(trustFileLogs),
    operators: operator && ownLogs.map(({ origin }) => ({ origin, ...operator })),
    ...witnessFields,
    ...(ledgers.length > 0 && { ledgers }),
    ...(timeStampRoots.length > 0 && { timeStampRoots }),
    ...(registers.length > 0 && { registers }),
  };
}

/** The text whose SHA-256 is the file's fingerprint. */
export function formatTrustFile(file: TrustJson): string {
  return `${JSON.stringify(file, null, 2)}\n`;
}

/** @throws MALFORMED_TRUST_FILE */
export function isEntryOfSameLedger(a: TrustJson, b: TrustJson): boolean {
  return isSameLedger(parseTrustedLedger(a, "ledgers"), parseTrustedLedger(b, "ledgers"));
}

export function withoutRepeats<T>(entries: readonly T[]): T[] {
  return [...new Map(entries.map((entry) => [JSON.stringify(entry), entry])).values()];
}

/** For a mirror, whose status is all that there is. It suffices only for Fabric. */
export function trustSourcesFromStatus({ anchoring }: NotaryStatus): TrustSources {
  const places = (anchoring?.places ?? []).map(({ name, about }) => ({
    name,
    entry: trustEntryFromStatus(name, about),
  }));
  return {
    ledgers: places.flatMap(({ entry }) => (entry ? [entry] : [])),
    timeStampRoots: [],
    runBy: [],
    omissions: places.flatMap(({ name, entry }) => (entry ? [] : { name, reason: "not-described" })),
  };
}

async function readOperator({ operator, receiptKey }: NotaryStatus): Promise<object | undefined> {
  if (operator === undefined) return undefined;
  const { name, keys, signer } = await checkOperatorStatement(decodeBase64(operator, "MALFORMED_COSE"));
  if (thumbprintUri(signer) !== receiptKey)
    throw new AttestryError("VERIFY_UNTRUSTED", "The notary's list of its own keys is not signed by its log.");
  return { name, keys: keys.map(thumbprintUri) };
}

/**
 * Former partners are listed and counted, so that old proofs keep their confirmation. Witnesses with a pace are listed
 * but not counted, so they neither hold up a verdict nor stand in for a required witness.
 * @param quorumOf how many of that number of witnesses must have cosigned; default: more than half
 */
export function witnessFieldsOf(
  status: NotaryStatus,
  runBy: TrustSources["runBy"],
  quorumOf?: (count: number) => number,
): TrustJson {
  const { witnesses = [], formerWitnessKeys = [] } = status;
  const keys = [...witnesses.flatMap(({ verifierKeys }) => verifierKeys), ...formerWitnessKeys];
  if (keys.length === 0 && quorumOf === undefined) return {};
  const requiredNames = new Set(witnesses.filter(({ isOptional }) => !isOptional).map(({ name }) => name));
  const threshold = quorumOf?.(requiredNames.size) ?? (requiredNames.size && Math.floor(requiredNames.size / 2) + 1);
  const names = [...new Set([...requiredNames, ...formerWitnessKeys.map((key) => parseVerifierKey(key).name)])];
  // A restored partner still has the keys of its former name, so that name shares its organization's first vote.
  const votes = Map.groupBy(names, (name) => {
    if (threshold < 2 || requiredNames.has(name)) return name;
    const signers = runBy.find((other) => other.signers.includes(name))?.signers;
    return names.find((other) => signers?.includes(other)) ?? name;
  });
  if (threshold === 0 || (votes.size === names.length && !witnesses.some(({ isOptional }) => isOptional)))
    return { witnesses: keys, quorum: threshold };
  const members = [...votes].map(([name, group]) => (group.length === 1 ? name : { threshold: 1, members: group }));
  return { witnesses: keys, quorum: { threshold, members } };
}
