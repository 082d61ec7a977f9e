/** Whether this is the name that a rehearsal gives its log. A rehearsal has the agency's keys, but is not the agency. */
export function isRehearsalOrigin(origin: string): boolean {
  return /\/rehearsal-\d{4}-\d\d-\d\d-[0-9a-f]{12}$/.test(origin);
}
