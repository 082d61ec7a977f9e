/** Who took a recorded action. */
import type { RecordedAction } from "../action-event.ts";
import { accountKindOf, type PrincipalRef } from "../principal.ts";

export type ActorRecord = Pick<RecordedAction, "who" | "signInMethod" | "actorId" | "entryIndex">;

/**
 * Returns the principal who took the action. An action may lack the actor's id. Within a kind, only one principal has a
 * given name at a time. So the actor of such an action is the last principal who got that name before the action.
 */
export function actorOf(record: ActorRecord, actions: readonly RecordedAction[]): PrincipalRef {
  const { who, signInMethod, actorId, entryIndex } = record;
  const kind = accountKindOf(who, signInMethod);
  if (actorId !== undefined) return { kind, id: actorId };
  if (kind === "local" || kind === "operator" || kind === "sso") return { kind, id: who };
  const namingAction = kind === "person" ? "staff-joined" : "token-added";
  const naming = actions.findLast(
    (earlier) => earlier.entryIndex <= entryIndex && earlier.action === namingAction && earlier.facts["name"] === who,
  );
  return { kind, id: String(naming?.facts["id"] ?? "") };
}
