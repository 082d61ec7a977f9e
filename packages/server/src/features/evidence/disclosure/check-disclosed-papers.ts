/** Asks the registers whether a disclosure may serve their papers. */
import { AttestryError } from "@attestry/core";
import { createBoundedCache } from "../../../platform/system/bounded-cache.ts";
import type { Vault } from "../../vault/vault.ts";

/** @param madeAt when the disclosure was made, in seconds of Unix time @throws POLICY_FORBIDDEN */
export type CheckDisclosedPapers = (ids: readonly string[], madeAt: number) => Promise<void>;

export function createDisclosedPaperCheck(vault: Vault): CheckDisclosedPapers {
  // A player asks for many ranges of a package, and an exhibit never becomes a paper.
  const knownExhibits = createBoundedCache<true>(20_000);
  return async (ids, madeAt) => {
    for (const id of ids.filter((id) => !knownExhibits.get(id))) {
      const paper = await vault.papers.read(await vault.readObject(id));
      if (paper === undefined) knownExhibits.set(id, true);
      else if (!(await vault.papers.requireOwner().mayStayDisclosed(paper, madeAt)))
        throw new AttestryError(
          "POLICY_FORBIDDEN",
          "This disclosure has a paper that its register no longer releases.",
        );
    }
  };
}
