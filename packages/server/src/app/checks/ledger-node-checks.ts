/** The check of the nodes that anchors fall back on. The check `anchors` passes as long as one node works. */
import { describeSource, type LedgerStatus } from "@attestry/notary/internal/anchoring";
import type { CheckResult, Checks } from "./finding.ts";

export const ledgerNodeChecks: Checks<readonly Pick<LedgerStatus, "ledger" | "kind" | "nodeProblems">[]> = {
  "ledger-nodes": (places) =>
    places.flatMap((place): CheckResult[] =>
      place.nodeProblems === undefined
        ? []
        : [{ code: "ledger-degraded", about: describeSource(place), problem: place.nodeProblems.join(" ") }],
    ),
};
