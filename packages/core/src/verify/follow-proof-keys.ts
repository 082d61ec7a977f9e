/** Follows the changes of a log's keys that a proof carries, for the time of one verification. */
import { followKeys, readProofKeys } from "../log-keys/follow-keys.ts";
import { proveKeyChanges } from "../log-keys/key-change.ts";
import { keyHistoryOf } from "../log-keys/key-history.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import type { Trust } from "../trust/trust-file.ts";
import { runCheck, trustMathematics } from "./run-check.ts";
import type { Check } from "./verify-report.ts";

/** @returns the trust after the changes, and a `format` check if they are damaged or too new */
export async function followProofKeys(
  proof: Pick<ProofFile, "receipts">,
  initialTrust: Trust,
): Promise<{ readonly trust: Trust; readonly checks: readonly Check[] }> {
  let trust = initialTrust;
  const check = await runCheck("format", trustMathematics, async () => {
    trust = (await readProofKeys(proof)).reduce(followKeys, trust);
    return { detail: "The log's key changes are intact.", trust: trustMathematics };
  });
  if (check.status !== "unknown") return { trust, checks: check.status === "pass" ? [] : [check] };
  // A key change that is too new for this version is followed too; otherwise the new keys' signatures would look
  // forged. The `format` check of that change still limits the verdict.
  const followed = await runCheck("format", trustMathematics, async () => {
    for (const { evidence } of proof.receipts) {
      const history = keyHistoryOf(await proveKeyChanges(evidence.keyChanges ?? []));
      if (history !== undefined) trust = followKeys(trust, history);
    }
    return { detail: check.detail, trust: check.trust };
  });
  return { trust, checks: [followed.status === "fail" ? followed : check] };
}
