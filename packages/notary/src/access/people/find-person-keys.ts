/** Which of the enrolled keys are a person's. */

import type { ActionLog } from "../action-log.ts";
import type { Enrollment, ListedIssuer } from "../enrollment.ts";
import { inFlightGraceSeconds } from "./find-person-tokens.ts";
import { isSameName, type Person } from "./person.ts";

/**
 * The keys in force that were enrolled for the person. If a key's enrollment names no holder, the key belongs to the
 * person whose name is the key's issuer name. A key that the notary holds for a program is nobody's: only the program's
 * token can use it, and that token ends or is kept by itself.
 */
export async function findPersonKeys(
  person: Person,
  enrollment: Enrollment,
  actions: ActionLog,
): Promise<ListedIssuer[]> {
  const listing = await actions.listAll();
  const known = "knownItems" in listing ? listing.knownItems : listing;
  const enrollmentActions = known.filter(({ action }) => action === "issuer-added");
  const programKeys = new Set(
    known.flatMap(({ action, facts }) => (action === "program-key-set" ? [facts["key"]] : [])),
  );
  const holders = new Map(enrollmentActions.map(({ facts }) => [facts["id"], facts["holder"]]));
  const cutoffTime = (person.leftAt ?? Number.POSITIVE_INFINITY) + inFlightGraceSeconds;
  return (await enrollment.list()).filter(({ id, kind, issuer, addedAt, revoked }) => {
    const holder = holders.get(id) ?? issuer;
    const isTheirs = typeof holder === "string" && isSameName(holder, person.name) && !programKeys.has(id);
    return isTheirs && kind === "key" && revoked === undefined && addedAt <= cutoffTime;
  });
}
