/**
 * How deep a test goes. `ATTESTRY_TEST_RUNS` is the depth: the runner sets it to 0.05 in `npm test`, 0.1 in
 * `npm run test:full` and 1 in `npm run test:release`.
 */

/** Printed so that the user and the test runner know that the tier for releases tries more cases of this file. */
export const shortenedNotice = "Fewer cases run here than in npm run test:release.";

/** The reason of a case that is skipped below the depth of the tier for releases. */
export const releaseSkipReason = "npm run test:release runs it";

/** The test file for which the notice was printed. */
let noticedFile: string | undefined;

function readDepth(): number {
  const depth = Number(process.env["ATTESTRY_TEST_RUNS"] || 1);
  if (!(depth > 0)) throw new Error("ATTESTRY_TEST_RUNS takes a factor above 0, such as 0.05 or 10.");
  return depth;
}

function printNotice(): void {
  if (noticedFile !== process.argv[1]) console.log(shortenedNotice);
  noticedFile = process.argv[1];
}

/**
 * How often a random test runs at this depth.
 * @param full the count in the tier for releases
 */
export function runs(full: number): number {
  const count = Math.max(Math.ceil(full * readDepth()), Math.min(full, 3));
  if (count < full) printNotice();
  return count;
}

/** The positions below `length` for a test that tries every byte: all before a release, otherwise evenly spread ones. */
export function positions(length: number): number[] {
  const step = Math.ceil(length / runs(length)) | 1; // odd, so that `position % 8` still takes every value
  return Array.from({ length: Math.ceil(length / step) }, (_, index) => index * step);
}

/** Whether this run has the depth of the tier for releases. If it has not, the caller is taken to leave cases out. */
export function isFullDepth(): boolean {
  if (readDepth() >= 1) return true;
  printNotice();
  return false;
}

/** All of some costly cases before a release. Otherwise `count` of them, evenly spread, beginning with the first. */
export function sampleCases<Case>(cases: readonly Case[], count: number): Case[] {
  if (cases.length <= count || isFullDepth()) return [...cases];
  return Array.from({ length: count }, (_, index) => cases[Math.floor((index * cases.length) / count)] as Case);
}

/** The `skip` option of a costly case that runs only before a release, while the rest of its file stays in the gate. */
export function skipUnlessRelease(): string | false {
  return !isFullDepth() && releaseSkipReason;
}
