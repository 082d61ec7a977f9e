/** Takes statements through admission, the rules for versions and the sequencer, until each has an entry or a refusal. */
import type { Statement } from "@attestry/core";
import type { Admission, Declaration, StatementSource } from "../log/admission.ts";
import type { SequencedEntry, Sequencer } from "../log/sequencer.ts";
import type { AdmittedEntry } from "../log/store/log-store.ts";
import { type Candidate, checkCandidates, type VersionCheckDeps } from "./versions/version-check.ts";

export interface DecisionDeps {
  readonly admission: Admission;
  readonly sequencer: Sequencer;
  readonly versions: VersionCheckDeps;
  /** The notary's registers and its vault have their own rules for what these keys sign. */
  isNotaryKey(key: Statement["key"]): boolean;
}

export type Decision = SequencedEntry | { readonly error: unknown };

/** The decisions are in the order of the statements. @throws as `Sequencer.submit` */
export async function decideStatements(
  { admission, sequencer, versions, isNotaryKey }: DecisionDeps,
  statements: readonly Uint8Array[],
  source: StatementSource,
): Promise<Decision[]> {
  const decisions = new Array<Decision>(statements.length);
  const candidates = new Map<number, Candidate>();
  /** The positions of the statements that have neither an entry nor a refusal. */
  let undecided: number[] = [];

  async function admit(): Promise<AdmittedEntry[]> {
    const commonDeclaration: Declaration = { revive: source.revive, addPage: source.addPage, request: {} };
    for (const [position, admitted] of (await admission.admit(statements, source)).entries()) {
      if ("error" in admitted) {
        decisions[position] = admitted;
        continue;
      }
      const { revive, addPage, request = {} } = source.declarations?.[position] ?? commonDeclaration;
      const isExempt = source.isOwnEvent === true || isNotaryKey(admitted.key);
      candidates.set(position, { admitted, revive, addPage, request, isExempt, isSignedHere: !!source.isSignedHere });
    }
    undecided = [...candidates.keys()];
    return checkUndecided();
  }

  /** Records the refusals, and returns the entries of the statements that stay undecided. */
  async function checkUndecided(): Promise<AdmittedEntry[]> {
    const pending = undecided.map((position) => candidates.get(position) as Candidate);
    const results = await checkCandidates(versions, pending, [...candidates.values()]);
    undecided = undecided.filter((position, at) => !decide(position, results[at]));
    return results.filter((result) => "entry" in result);
  }

  function decide(position: number, result: Decision | AdmittedEntry | undefined): boolean {
    if (result === undefined || "entry" in result) return false;
    decisions[position] = result;
    return true;
  }

  // The sequencer leaves out a statement if another entry has overtaken its check. The next check sees that entry.
  for (let checking = admit(); ; checking = checkUndecided()) {
    const sequenced = await sequencer.submit(checking, source.requestCount);
    undecided = undecided.filter((position, at) => !decide(position, sequenced[at]));
    if (undecided.length === 0) return decisions;
  }
}
