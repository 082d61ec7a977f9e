/** How the trust file that a notary publishes differs from the one that a verifier has. */
import { describeLedger } from "../anchor/anchor.ts";
import { encodeHex } from "../bytes.ts";
import { groupOf, listCountedKeys, satisfies } from "../note/witness-quorum.ts";
import { parseCertificate } from "../x509/certificate.ts";
import { organizationsOf } from "./trust-additions.ts";
import type { Trust } from "./trust-file.ts";

export interface OutdatedTrust {
  /** That of the file that the notary publishes now. */
  readonly fingerprint: string;
  readonly differences: readonly TrustDifference[];
}

export interface TrustDifference {
  readonly subject: TrustSubject;
  readonly change: "dropped" | "changed" | "added";
  /** As people know it. For what is added, that is only the notary's word. */
  readonly name: string;
}

export type TrustSubject =
  | "witness"
  /** That no verdict can do without a certain witness, or without some of several. */
  | "requirement"
  | "quorum"
  /** That a log's keys count as stolen. */
  | "theft"
  | "log"
  | "operator"
  | "ledger"
  | "register"
  | "authority"
  | "organization"
  | "address";

type Item = readonly [name: string, value?: unknown];

/** A dishonest office would drop its witness, so the witnesses come first. */
const listItemsBySubject: Readonly<Record<TrustSubject, (trust: Trust) => readonly Item[]>> = {
  witness: ({ witnesses }) => witnesses.map(({ name, text }) => [name, text]),
  requirement: (trust) => listRequiredWitnesses(trust).map((name) => [name]),
  quorum: (trust) => [["", trust.witnessGroup ?? trust.quorum]],
  theft: ({ logs }) =>
    logs.flatMap(({ origin, receiptKeys, stolenSince }): Item[] =>
      stolenSince === undefined ? [] : [[origin, [receiptKeys, stolenSince]]],
    ),
  log: ({ logs }) =>
    logs.map((log) => [log.origin, [log.verifierKeys.map(({ text }) => text), log.receiptKeys, log.lastSize]]),
  operator: ({ operators = [] }) => operators.map(({ name, origin, keys }) => [name ?? origin, keys]),
  ledger: ({ ledgers }) => ledgers.map((ledger) => [describeLedger(ledger), ledger]),
  register: ({ registers = [] }) => registers.map((ledger) => [ledger.name, ledger]),
  authority: ({ timeStampRoots }) => timeStampRoots.map((root) => [parseCertificate(root).subject, root]),
  organization: ({ runBy = [] }) => runBy.map(({ organization, signers }) => [organization, signers]),
  address: ({ addresses = [] }) => addresses.map(({ url }) => [url]),
};

/**
 * A witness that is dropped, or no longer required, comes first. Rules that no notary publishes are not compared.
 * @throws MALFORMED_CERTIFICATE
 */
export function compareTrust(own: Trust, published: Trust): TrustDifference[] {
  const subjects = Object.keys(listItemsBySubject) as TrustSubject[];
  const differences = subjects.flatMap((subject) => {
    const [before, after] = [readValues(subject, own), readValues(subject, published)];
    return [...new Set([...before.keys(), ...after.keys()])].flatMap((name): TrustDifference[] => {
      if (before.get(name) === after.get(name)) return [];
      if (subject === "quorum") return [{ subject, change: "changed", name: String(published.quorum) }];
      if (!before.has(name)) return [{ subject, change: "added", name: withOrganization(name, published) }];
      return [{ subject, change: after.has(name) ? "changed" : "dropped", name: withOrganization(name, own) }];
    });
  });
  if (!differences.some(({ subject, change }) => subject === "requirement" && change === "dropped"))
    differences.push(...listWeakenedQuorum(own, published));
  return differences.sort((a, b) => Number(isDroppedWitness(b)) - Number(isDroppedWitness(a)));
}

/** Whether the published file lets a verdict do without the keys of a witness that the verifier relies on. */
export function isDroppedWitness({ subject, change }: TrustDifference): boolean {
  return (subject === "witness" || subject === "requirement") && change !== "added";
}

function readValues(subject: TrustSubject, trust: Trust): Map<string, string> {
  const encode = ([, value = ""]: Item): string =>
    JSON.stringify(value, (_key, member) => (member instanceof Uint8Array ? encodeHex(member) : member));
  const itemsByName = Map.groupBy(listItemsBySubject[subject](trust), ([name]) => name);
  return new Map([...itemsByName].map(([name, items]) => [name, [...new Set(items.map(encode))].sort().join()]));
}

function listRequiredWitnesses(trust: Trust): string[] {
  return trust.witnesses.map(({ name }) => name).filter((name) => !holdsWithout(trust, [name]));
}

/** Each set of witnesses is tried. With more witnesses than this, any change of the quorum counts as a weakening. */
const maxComparedWitnesses = 10;

/** A quorum is weakened if the new one can do without witnesses whose refusal would have stopped the old one. */
function listWeakenedQuorum(own: Trust, published: Trust): TrustDifference[] {
  const [before, after] = [groupOf(own), groupOf(published)];
  if (own.quorum === 0 || JSON.stringify(before) === JSON.stringify(after)) return [];
  const names = [...new Set(listCountedKeys(before, own.witnesses).map(({ name }) => name))];
  const isOverruled = (refusing: readonly string[]): boolean =>
    !holdsWithout(own, refusing) && holdsWithout(published, refusing);
  if (names.length <= maxComparedWitnesses && !listSubsets(names).some(isOverruled)) return [];
  const organizations = new Set(names.map((name) => organizationsOf(own.runBy ?? [], [name])[0] ?? name));
  return [
    { subject: "requirement", change: isOverruled(names) ? "dropped" : "changed", name: [...organizations].join(", ") },
  ];
}

function holdsWithout(trust: Trust, names: readonly string[]): boolean {
  return satisfies(
    trust.witnesses.filter(({ name }) => !names.includes(name)),
    groupOf(trust),
  );
}

function listSubsets([first, ...others]: readonly string[]): string[][] {
  return first === undefined ? [[]] : listSubsets(others).flatMap((subset) => [subset, [first, ...subset]]);
}

function withOrganization(name: string, { runBy = [] }: Trust): string {
  const organizations = organizationsOf(runBy, [name]);
  return organizations.length === 0 ? name : `${organizations.join(", ")} (${name})`;
}
