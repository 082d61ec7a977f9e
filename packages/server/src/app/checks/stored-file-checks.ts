/** The checks that every expungement and erasure has finished, and that every stored file has its owner. */
import { isAttestryError } from "@attestry/core";
import type { ErasureFailure, Registers } from "@attestry/registers/internal/registers";
import type { RecordName } from "@attestry/vault/internal/papers";
import type { Vault } from "@attestry/vault/internal/vault";
import type { StoredFileCode } from "./codes/stored-file-codes.ts";
import type { CheckResult, Checks } from "./finding.ts";

interface StoredFileSubject {
  readonly vault: Vault | undefined;
  readonly registers: Pick<Registers, "expunger" | "finishErasures"> | undefined;
  readonly ownersUpgrade: { isFinished(): Promise<boolean> } | undefined;
}

const nameOf = ({ register, number }: RecordName): string => `${register}/${number}`;

export const storedFileChecks: Checks<StoredFileSubject> = {
  expungements: async ({ registers }) =>
    ((await registers?.expunger.finishAll()) ?? []).flatMap((record) =>
      describeFailures(nameOf(record), record.failures),
    ),

  async erasures({ vault, registers }) {
    const ofValues = ((await registers?.finishErasures()) ?? []).flatMap((erasure) =>
      describeFailures(nameOf(erasure), [erasure]),
    );
    if (vault === undefined) return ofValues;
    const results = await Array.fromAsync(await vault.finishErasures(), async (failure) => {
      const object = await vault.readObject(failure.id);
      const claim = (await vault.papers.read(object))?.claims.at(-1);
      return describeFailures(claim === undefined ? object.subject : nameOf(claim), [failure]);
    });
    return [...ofValues, ...results.flat()];
  },

  "file-owners": async ({ ownersUpgrade }) =>
    ownersUpgrade === undefined || (await ownersUpgrade.isFinished()) ? [] : { code: "files-unassigned" },
};

/** One result for each kind of obstacle. It names no hold and no case, since administrators may not read those. */
function describeFailures(about: string, failures: readonly ErasureFailure[]): CheckResult[] {
  return Array.from(Map.groupBy(failures, codeOf), ([code, group]) => {
    const error = group[0]?.error;
    const problem = error instanceof Error ? error.message : String(error);
    return { code, about, names: group.flatMap(({ id }) => id ?? []), ...(code === "erasure-failed" && { problem }) };
  });
}

function codeOf({ error }: ErasureFailure): StoredFileCode {
  const data = isAttestryError(error) && error.code === "POLICY_RETAINED" ? error.data : {};
  if ("part" in data) return "erasure-part-kept";
  if ("release" in data) return "erasure-copy-kept";
  if ("holds" in data) return "erasure-held";
  return "cases" in data ? "erasure-in-case" : "erasure-failed";
}
