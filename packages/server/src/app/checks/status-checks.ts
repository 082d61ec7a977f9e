/** The checks that need only the notary's public status, so that the doctor can make them from anywhere. */
import type { NotaryStatus } from "@attestry/core/client";
import { secondsPerDay } from "@attestry/core/internal/units";
import { describeSource } from "@attestry/notary/internal/anchoring";
import type { CheckResult, Checks } from "./finding.ts";

export interface StatusSubject {
  readonly status: NotaryStatus;
  /** Seconds of Unix time. */
  readonly now: number;
  /** @throws why nothing would be registered now */
  checkReady(): Promise<unknown>;
  /** Why a witness's last request failed. The public status has only a code. */
  findWitnessProblem?(url: string): string | undefined;
}

export const statusChecks: Checks<StatusSubject> = {
  notary: ({ checkReady }) =>
    checkReady().then(
      (): CheckResult => ({ code: "notary-ready" }),
      ({ message }: Error): CheckResult => ({ code: "notary-unready", problem: message }),
    ),

  integrity: ({ status }) => (status.repairNeeded === true ? { code: "repair-needed" } : []),

  guards: ({ status }) => (status.guardAlarm === true ? { code: "guard-alarm" } : []),

  witnesses({ status: { witnesses = [] }, now, findWitnessProblem }) {
    if (witnesses.length === 0) return { code: "witness-missing" };
    return witnesses.map(({ name: about, url, healthy, code, lastSize, lastTime: time }): CheckResult => {
      if (code === "VERIFY_CONSISTENCY") return { code: "witness-forked", about };
      if (!healthy)
        return {
          code: "witness-silent",
          about,
          names: [url],
          problem: findWitnessProblem?.(url) ?? code ?? "no answer",
        };
      if (lastSize === 0) return { code: "witness-waiting", about };
      // A witness is asked only when the log grows, as it does with each audit.
      if (time !== undefined && now - Date.parse(time) / 1000 > 2 * secondsPerDay)
        return { code: "witness-idle", about, time };
      return { code: "witness-cosigns", about, count: lastSize };
    });
  },

  leader({ status: { notaries: count, leader } }) {
    if (count === undefined) return [];
    return leader === undefined ? { code: "leader-missing" } : { code: "leader-present", count, names: [leader.name] };
  },

  anchors({ status: { anchoring } }) {
    if (anchoring?.problem !== undefined)
      return { code: "anchors-overdue", about: "Nothing is anchored", problem: anchoring.problem };
    const places = anchoring?.places ?? [];
    const findings = places.flatMap((place): CheckResult[] => {
      const { name, kind, problem, problemReason, isOverdue, fundedDays, finalSize: count } = place;
      const about = describeSource({ ledger: name, kind });
      if (problem !== undefined && problemReason !== undefined)
        return [{ code: problemReason === "fee-ceiling" ? "fees-high" : "ledger-rate-limit", about, problem, count }];
      if (problem !== undefined)
        return [{ code: isOverdue ? "anchors-overdue" : "anchors-failing", about, problem, count }];
      if (name === "local") return [];
      if (fundedDays !== undefined && fundedDays < 14) return [{ code: "funds-low", about, count: fundedDays }];
      return [{ code: count === 0 ? "anchors-waiting" : "anchors-final", about, count }];
    });
    return places.some(({ name }) => name !== "local") ? findings : [...findings, { code: "anchors-missing" }];
  },
};
