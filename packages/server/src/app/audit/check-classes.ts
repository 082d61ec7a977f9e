/** Audits the retention periods: the record classes of `vault.json` against the actions in the log. */

import type { AuditValue } from "@attestry/core/client";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { ExpectedClass } from "@attestry/notary/internal/access";
import type { AuditFinding } from "@attestry/notary/internal/audit";
import { defaultRecordClasses, type RecordClasses, type Retention } from "@attestry/vault/internal/vault";

/**
 * Adds inconsistencies to `findings`, and returns the classes that the operator wrote into the file, which no action
 * records.
 */
export function checkClasses(
  storedClasses: RecordClasses,
  expectedClasses: ReadonlyMap<string, ExpectedClass>,
  findings: AuditFinding[],
): string[] {
  for (const [name, { retention, setAtEntry }] of expectedClasses) {
    const storedRetention = storedClasses.get(name);
    if (storedRetention === retention) continue;
    const at = { name, entry: setAtEntry };
    const expectedText = formatRetention(retention);
    const differences = [{ field: "retention", logged: toDays(retention), stored: toDays(storedRetention) }];
    const coded = { code: "retention-changed", params: { name }, differences } as const;
    const hint = `Correct vault.json. To change a class, use attestry vault set-class, which records the change.`;
    if (storedRetention === undefined) {
      const message = `The record class "${name}" is missing from vault.json; entry ${setAtEntry} set it to keep records ${expectedText}. ${hint}`;
      findings.push({ ...coded, record: "class", problem: "missing", at, expected: expectedText, message });
    } else {
      const message = `The record class "${name}" was changed in vault.json to keep records ${formatRetention(storedRetention)}; entry ${setAtEntry} set ${expectedText}. ${hint}`;
      findings.push({
        ...coded,
        record: "class",
        problem: "changed",
        at,
        expected: expectedText,
        found: formatRetention(storedRetention),
        message,
      });
    }
  }
  return [...storedClasses].flatMap(([name, retention]) =>
    expectedClasses.has(name) || defaultRecordClasses.get(name) === retention
      ? []
      : [`${name} (${formatRetention(retention)})`],
  );
}

function formatRetention(retention: Retention): string {
  if (retention === "forever") return "forever";
  const days = retention / secondsPerDay;
  return days === 1 ? "1 day" : `${days} days`;
}

function toDays(retention: Retention | undefined): AuditValue {
  if (retention === undefined) return { status: "none" };
  return { status: "shown", text: retention === "forever" ? "∞" : String(retention / secondsPerDay) };
}
