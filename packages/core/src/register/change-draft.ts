/** Writes the parts of a change that a person asks for, from the command's options or the portal's form. */

import { encodeBase64Url } from "../bytes.ts";
import { hashOfValue, nameFieldOf } from "./party-names.ts";
import { type Hash, type Holding, isByName, type RegisterParty } from "./record-state.ts";
import type { Change, ChangeOf } from "./register-step.ts";
import { type Share, toShare } from "./share.ts";

export interface ChangeDraft {
  /** The plain values whose salted hashes were made so far. They go to the notary beside the step. */
  readonly values: readonly { readonly salt: string; readonly field: string; readonly value: string }[];
  hashValue(field: string, value: string): Hash;
  setField(field: string, value: string): Change;
  /** Sets a party's name, unless there is none, or the party is its name's hash. */
  setPartyName(party: RegisterParty, name: string | undefined): Change[];
  /** @param name the recipient's */
  moveShare(from: Holding, to: RegisterParty, share: Share, name: string | undefined): Change[];
  /** The share of a joint holder who has died goes to the others in equal parts, and stays joint. */
  moveToSurvivors(from: Holding, whole: Share, holders: readonly Holding[]): Change[];
  /**
   * A new entry, with its holder's name or its text. An entry holds only one of them, so with a text the name is
   * stored in a field.
   * @param isKnown the record has that party already, whose name must not change
   */
  addEntry(
    entry: Omit<ChangeOf<"add">, "verb" | "digest">,
    details: { name?: string | undefined; text?: string | undefined },
    isKnown: boolean,
  ): Change[];
  addLink(kind: string, record: string, isHidden: boolean): Change;
}

/** @param normalize makes the value to hash from what was typed; it may refuse that */
export function createChangeDraft(normalize: (input: string, field: string) => string = (input) => input): ChangeDraft {
  const values: ChangeDraft["values"][number][] = [];
  const draft: ChangeDraft = {
    values,
    hashValue(field, input) {
      const salt = crypto.getRandomValues(new Uint8Array(16));
      const value = normalize(input, field);
      values.push({ salt: encodeBase64Url(salt), field, value });
      return hashOfValue(salt, field, value);
    },
    setField: (field, value) => ({ verb: "set", field, digest: draft.hashValue(field, value) }),
    setPartyName: (party, name) =>
      name === undefined || isByName(party) ? [] : [draft.setField(nameFieldOf(party), name)],
    moveShare: (from, party, share, name) => [
      { verb: "move", from, to: { party }, share },
      ...draft.setPartyName(party, name),
    ],
    moveToSurvivors(from, [numerator, denominator], holders) {
      const survivors = holders.filter(({ party, joint }) => joint === from.joint && party !== from.party);
      const survivorShare = (): Share => toShare([BigInt(numerator), BigInt(denominator) * BigInt(survivors.length)]);
      return survivors.map(({ party }) => ({ verb: "move", from, to: { ...from, party }, share: survivorShare() }));
    },
    addEntry(entry, { name, text }, isKnown) {
      if (text === undefined)
        return [{ verb: "add", ...entry, ...(name !== undefined && { digest: draft.hashValue("name", name) }) }];
      const nameChanges = entry.party === undefined || isKnown ? [] : draft.setPartyName(entry.party, name);
      return [{ verb: "add", ...entry, digest: draft.hashValue("text", text) }, ...nameChanges];
    },
    addLink: (kind, record, isHidden) => ({
      verb: "link",
      kind,
      ...(isHidden ? { digest: draft.hashValue("record", record) } : { record }),
    }),
  };
  return draft;
}

export { freezesLinks } from "./court-step.ts";
