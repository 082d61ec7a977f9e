/** Collects what the tests establish about accessibility, for the conformance report (`npm run accessibility`). */
import { appendFileSync } from "node:fs";

/** One check of one state of a page. Criteria are named as axe-core tags them: "wcag143" is 1.4.3. */
export interface Observation {
  readonly by: "axe-core" | "keyboard" | "measurement";
  readonly passed: readonly string[];
  /** Criteria that axe-core could not decide, and that need a manual check. */
  readonly undecided?: readonly string[];
}

/** A failed check is not recorded: it fails its test, and then no report is written. */
export function observe(observation: Observation): void {
  const path = process.env["ACCESSIBILITY_OBSERVATIONS"];
  if (path) appendFileSync(path, `${JSON.stringify(observation)}\n`);
}
