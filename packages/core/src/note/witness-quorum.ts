/** Witness quorums: groups with thresholds, as in C2SP tlog-policy (https://c2sp.org/tlog-policy). */
import { encodeHex } from "../bytes.ts";
import type { VerifierKey } from "./vkey.ts";

/** A group has cosigned when at least `threshold` of its members have. */
export interface WitnessGroup {
  readonly threshold: number;
  /** Groups, and witnesses: `name` stands for any key of that name, `name+keyid` for one key. */
  readonly members: readonly (string | WitnessGroup)[];
}

/** The witnesses that count, and how many of them must have cosigned. */
export interface WitnessRule {
  /** Cosignature keys of the witnesses that count. */
  readonly witnesses: readonly VerifierKey[];
  /** How many different witnesses must have cosigned; 0 asks for none. With `witnessGroup`, the fewest that satisfy it. */
  readonly quorum: number;
  /** Which witnesses must have cosigned, for rules that a single number cannot express. */
  readonly witnessGroup?: WitnessGroup | undefined;
}

/** A key, or a checked signature of one. */
type KeyIdentity = Pick<VerifierKey, "name" | "keyId">;

/** Groups are nested no deeper than this. */
export const maxGroupDepth = 32;

/** `name+keyid`: how a group refers to exactly this key. */
export function keyLabel({ name, keyId }: KeyIdentity): string {
  return `${name}+${encodeHex(keyId)}`;
}

/** The keys that a group's member stands for. */
export function keysOfMember<Key extends KeyIdentity>(member: string, keys: readonly Key[]): Key[] {
  return keys.filter((key) => member === key.name || member === keyLabel(key));
}

/** The keys that can help to satisfy the group. */
export function listCountedKeys({ members }: WitnessGroup, keys: readonly VerifierKey[]): VerifierKey[] {
  return members.flatMap((member) =>
    typeof member === "string" ? keysOfMember(member, keys) : listCountedKeys(member, keys),
  );
}

/** The rule as one group. */
export function groupOf({ witnesses, quorum, witnessGroup }: WitnessRule): WitnessGroup {
  return witnessGroup ?? { threshold: quorum, members: [...new Set(witnesses.map(({ name }) => name))] };
}

/** Whether cosignatures of these keys are enough. */
export function satisfies(keys: readonly KeyIdentity[], { threshold, members }: WitnessGroup): boolean {
  const cosignedMembers = members.filter((member) =>
    typeof member === "string" ? keysOfMember(member, keys).length > 0 : satisfies(keys, member),
  );
  return cosignedMembers.length >= threshold;
}

/** The fewest cosignatures that can satisfy the group. */
export function minCosignaturesFor({ threshold, members }: WitnessGroup): number {
  const costs = members
    .map((member) => (typeof member === "string" ? 1 : minCosignaturesFor(member)))
    .sort((a, b) => a - b);
  return costs.slice(0, threshold).reduce((sum, cost) => sum + cost, 0);
}

/** Describes the group as text: "all of (2 of (a, b, c), 1 of (d, e))". */
export function describeGroup({ threshold, members }: WitnessGroup): string {
  const names = members.map((member) => (typeof member === "string" ? member : describeGroup(member))).join(", ");
  if (threshold === 0) return "none";
  return members.length === 1 ? names : `${threshold === members.length ? "all" : threshold} of (${names})`;
}
