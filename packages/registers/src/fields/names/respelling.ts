/** Tells the correction of a typing error from the replacement of a name. */
import { compareNames, parseName } from "./compare-names.ts";

const lettersPerEdit = 5;
const maxEdits = 2;

function isWithinEdits(a: string, b: string, edits: number): boolean {
  if (a === b) return true;
  if (edits === 0) return false;
  let start = 0;
  while (a[start] === b[start]) start += 1;
  const fitsWithout = (ofA: number, ofB: number): boolean =>
    isWithinEdits(a.slice(start + ofA), b.slice(start + ofB), edits - 1);
  return fitsWithout(1, 1) || fitsWithout(1, 0) || fitsWithout(0, 1);
}

/** Whether `after` differs by a letter or two, or writes the same name more fully. Other digits make another name. */
export function isRespelling(before: string, after: string): boolean {
  const [a = "", b = ""] = [before, after].map((name) => name.toLowerCase().replace(/[^\p{L}\p{N}]/gu, ""));
  if (a.replace(/\P{N}/gu, "") !== b.replace(/\P{N}/gu, "")) return false;
  if (isWithinEdits(a, b, Math.min(maxEdits, Math.floor(a.length / lettersPerEdit)))) return true;
  return b.length >= a.length && compareNames(parseName(before), parseName(after)) !== undefined;
}
