/** A count of what waits in a queue, or of what was done. */
export interface Tally {
  readonly count: number;
  /** There are more than were counted, and older ones. */
  readonly hasMore: boolean;
  /** Since when the oldest of those counted has waited, in ISO 8601. */
  readonly oldest?: string | undefined;
}
