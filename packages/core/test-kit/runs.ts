/**
 * How many cases random tests try. `ATTESTRY_TEST_RUNS` scales them all: 0.05 in `npm test`, 1 in `npm run test:full`.
 */

/** Printed so that the user and the test runner know that the full tier runs more cases in this file. */
export const shortenedNotice = "Random tests run fewer times here than in npm run test:full.";

/** The test file for which the notice was printed. */
let noticed: string | undefined;

/** @param full the count in the full tier */
export function runs(full: number): number {
  const scale = Number(process.env["ATTESTRY_TEST_RUNS"] || 1);
  if (!(scale > 0)) throw new Error("ATTESTRY_TEST_RUNS takes a factor above 0, such as 0.05 or 10.");
  const count = Math.max(Math.ceil(full * scale), Math.min(full, 3));
  if (count < full && noticed !== process.argv[1]) {
    noticed = process.argv[1];
    console.log(shortenedNotice);
  }
  return count;
}

/** The positions below `length` for a test that tries every byte: all in the full tier, otherwise evenly spread ones. */
export function positions(length: number): number[] {
  const step = Math.ceil(length / runs(length)) | 1; // odd, so that `position % 8` still takes every value
  return Array.from({ length: Math.ceil(length / step) }, (_, index) => index * step);
}
