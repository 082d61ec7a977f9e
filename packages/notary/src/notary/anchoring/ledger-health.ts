/** Detects what would prevent an anchor, such as an account without funds, before one is due. */
import { runEvery } from "@attestry/core/internal/every";
import type { AnchorerStatus, Ledger } from "@attestry/ledger";

export interface LedgerHealthWatch {
  readonly problem: AnchorerStatus["problem"];
  /** As `LedgerHealth.fundedAnchors`. */
  readonly fundedAnchors: number | undefined;
  /** As `LedgerHealth.anchorCost`. */
  readonly anchorCost: number | undefined;
  /** As `LedgerHealth.nodeProblems`. */
  readonly nodeProblems: readonly string[] | undefined;
  /** Checks now, instead of at the next interval. */
  checkNow(): Promise<void>;
}

/** Milliseconds between checks. */
const checkIntervalMs = 60_000;

/** Checks the ledger at once and then each minute, until the signal aborts. */
export function watchHealth({ health }: Ledger, signal: AbortSignal): LedgerHealthWatch {
  let problem: AnchorerStatus["problem"];
  let fundedAnchors: number | undefined;
  let anchorCost: number | undefined;
  let nodeProblems: readonly string[] | undefined;

  async function checkNow(): Promise<void> {
    try {
      const { problems, reason, fundedAnchors: count, anchorCost: cost, nodeProblems: ofNodes } = await health();
      nodeProblems = ofNodes;
      anchorCost = cost;
      fundedAnchors = count;
      const since = problem?.since ?? Date.now();
      problem =
        problems.length === 0
          ? undefined
          : { code: "POLICY_LEDGER", message: problems.join(" "), since, ...(reason && { reason }) };
    } catch {
      // harmless: reported; the anchorer's status already says why a node does not answer.
    }
  }

  const timer = runEvery("checking the ledger's health", checkIntervalMs, checkNow, { signal });
  void timer.run();
  return {
    get problem(): AnchorerStatus["problem"] {
      return problem;
    },
    get fundedAnchors(): number | undefined {
      return fundedAnchors;
    },
    get anchorCost(): number | undefined {
      return anchorCost;
    },
    get nodeProblems(): readonly string[] | undefined {
      return nodeProblems;
    },
    checkNow: timer.run,
  };
}
