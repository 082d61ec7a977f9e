/** The guard's calls that save what a notary serves. */
import assert from "node:assert/strict";
import { readRowProof } from "@attestry/core/row";
import { assertProves } from "../../../../../packages/cli/test-kit/changed/downloads.ts";
import type { CallScenario } from "../../../../../packages/cli/test-kit/changed/trial.ts";
import { changed } from "../lost/guard.ts";

export const guardCalls: Readonly<Record<string, CallScenario>> = {
  async "guard prove"(office, id) {
    await changed(office, id);
    return {
      run: `guard prove ${id} deeds 2 --out out/a`,
      async check({ isSuccess, files }) {
        if (!isSuccess) return assert.equal(files.size, 0, "it fails, but leaves a file");
        const { proof, digest } = readRowProof(String(files.get("a")));
        await assertProves(office, proof, digest);
      },
    };
  },
};
