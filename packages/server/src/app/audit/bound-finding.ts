/** Findings quote stored data, which an intruder may have written. Each text leaves the audit as one line of limited length. */
import type { AuditLimit } from "@attestry/core/client";
import { toBoundedText } from "@attestry/core/internal/audit";
import type { AuditFinding } from "@attestry/notary/internal/audit";

/** Long enough for every message whose names are as long as Attestry allows. */
const maxSentenceLength = 2000;

const boundValues = <Values extends object>(values: Values, maxLength?: number): Values =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      name,
      typeof value === "string" ? toBoundedText(value, maxLength) : value,
    ]),
  ) as Values;

export function boundFinding(finding: AuditFinding): AuditFinding {
  const bounded = { ...boundValues(finding, maxSentenceLength), at: boundValues(finding.at) };
  return "params" in bounded ? Object.assign(bounded, { params: boundValues(bounded.params) }) : bounded;
}

export function boundLimit(limit: AuditLimit): AuditLimit {
  return { ...boundValues(limit, maxSentenceLength), params: boundValues(limit.params, maxSentenceLength) };
}
