/** The members of staff whom the operator cannot have made up for the occasion. */
import type { RegisterParty } from "@attestry/core/register";
import type { RecordedAction } from "@attestry/notary/internal/access";

const minServiceSeconds = 90 * 86_400;

/**
 * By their passkeys, the names of those who made that passkey 90 days before `time`, or before the register's first
 * officers were appointed. Whoever has ever been an administrator is left out, since the operator usually is one.
 * @param firstAppointment the log entry of the first rules under which officers must approve changes
 */
export function findLongServingStaff(
  actions: readonly RecordedAction[],
  time: number,
  firstAppointment: number,
): Map<RegisterParty, string> {
  const staffActions = actions.filter((action) => action.action.startsWith("staff-") && action.time <= time);
  const administrators = new Set(
    staffActions.flatMap(({ facts: { id, roles } }) =>
      Array.isArray(roles) && roles.includes("administrator") ? [id] : [],
    ),
  );
  const joinings = staffActions.filter(
    (action) =>
      action.action === "staff-joined" &&
      !administrators.has(action.facts["id"]) &&
      (action.entryIndex < firstAppointment || action.time <= time - minServiceSeconds),
  );
  return new Map(joinings.map(({ facts }) => [String(facts["passkey"]), String(facts["name"])]));
}
