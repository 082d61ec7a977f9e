/** A run's report, from which a later tier takes the files that it need not run again. */
import type { FileResult } from "./run-files.ts";

export interface Report {
  /** The run's `ATTESTRY_TEST_RUNS`. */
  readonly depth: number;
  readonly results: readonly FileResult[];
}

/** The results of the files in which a run at this depth would try no further case. */
export function findReusableResults(report: Report, depth: number): FileResult[] {
  return report.results.filter(
    ({ skipped, leftToRelease, isShortened }) => skipped === leftToRelease && (!isShortened || report.depth >= depth),
  );
}
