/** The member `quorum` of a trust file: a number of witnesses, or groups of them. */
import { fewestFor, keysOfMember, maxGroupDepth, type WitnessGroup, type WitnessRule } from "./note/quorum.ts";
import type { VerifierKey } from "./note/vkey.ts";
import { list, object, v, wholeNumber } from "./schema.ts";
import { checkMember, refuse } from "./trust-members.ts";

/** @throws MALFORMED_TRUST_FILE */
export function parseQuorum(value: unknown, witnesses: readonly VerifierKey[]): Omit<WitnessRule, "witnesses"> {
  if (v.is(v.object({}), value)) {
    const witnessGroup = parseGroup(value, witnesses);
    return { quorum: fewestFor(witnessGroup), witnessGroup };
  }
  const names = new Set(witnesses.map((key) => key.name));
  const quorum = value === undefined ? names.size : value; // without a quorum, all listed witnesses are required
  if (!isBetween(quorum, 0, names.size))
    refuse("quorum", `it is a whole number from 0 to the number of witnesses, ${names.size}`);
  return { quorum };
}

function parseGroup(top: unknown, witnesses: readonly VerifierKey[]): WitnessGroup {
  const counted = new Set<string>();

  function witness(member: string, jsonPath: string): string {
    const keys = keysOfMember(member, witnesses);
    if (keys.length === 0) refuse(jsonPath, `${member} is not among "witnesses"`);
    if (keys.some(({ text }) => counted.has(text))) refuse(jsonPath, `${member} would count twice`);
    for (const { text } of keys) counted.add(text);
    return member;
  }

  function group(value: unknown, jsonPath: string, depth: number): WitnessGroup {
    if (depth > maxGroupDepth) refuse("quorum", `groups are nested at most ${maxGroupDepth} deep`);
    const shape = object({ threshold: v.unknown(), members: list(v.unknown()) });
    const { threshold, members: listed } = checkMember(value, jsonPath, shape);
    const members = listed.map((member, at) => {
      const where = `${jsonPath}.members[${at}]`;
      return typeof member === "string" ? witness(member, where) : group(member, where, depth + 1);
    });
    if (!isBetween(threshold, 1, members.length))
      refuse(`${jsonPath}.threshold`, `it is a whole number from 1 to the number of members, ${members.length}`);
    return { threshold, members };
  }

  return group(top, "quorum", 1);
}

function isBetween(value: unknown, least: number, most: number): value is number {
  return v.is(wholeNumber(least, most), value);
}
