/** One page of a search in cases. Titles and notes are encrypted, so each case must be opened to compare them. */
import { defineMaxMisses, definePageSize } from "@attestry/platform/internal/system";

const pageSize = definePageSize(100);
/** At this many cases that do not match, a shorter page is returned, with `next` set so that the search can continue. */
const maxMisses = defineMaxMisses(1000);

export interface CasePage<Match> {
  readonly cases: Match[];
  /** The position of the last case that was examined, if others follow. */
  readonly next?: string;
}

/** @param match gives undefined for a case that does not match */
export async function readCasePage<Candidate extends { readonly position: number }, Match>(
  candidates: AsyncIterable<Candidate> | Iterable<Candidate>,
  match: (candidate: Candidate) => Promise<Match | undefined>,
): Promise<CasePage<Match>> {
  const cases: Match[] = [];
  let missCount = 0;
  let lastPosition = 0;
  for await (const candidate of candidates) {
    if (cases.length === pageSize() || missCount === maxMisses()) return { cases, next: String(lastPosition) };
    lastPosition = candidate.position;
    const found = await match(candidate);
    if (found === undefined) missCount += 1;
    else cases.push(found);
  }
  return { cases };
}
