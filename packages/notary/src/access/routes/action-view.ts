/**
 * Filters a recorded action for its reader: in the actions listed in `caseworkActions`, administrators see only the
 * register's name, and auditors everything but the free-text reason.
 */

import { encodeBase64Url } from "@attestry/core";
import type { AdministrativeAction } from "@attestry/core/client";
import { toIsoTime } from "@attestry/platform/internal/system";
import type { ActionName, RecordedAction } from "../action-event.ts";
import { can, type Principal } from "../roles.ts";

const caseworkActions: readonly string[] = [
  "values-erased",
  "paper-erased",
  "application-refused",
  "objection-set-aside",
  "disclosure-changed",
] satisfies ActionName[];

export function toActionJson(recordedAction: RecordedAction, reader: Principal): AdministrativeAction {
  const { sequence, entryIndex, action, who, signInMethod, time } = recordedAction;
  const mayRead = (fact: string): boolean =>
    !caseworkActions.includes(action) ||
    fact === "register" ||
    can(reader, fact === "reason" ? "register:decide" : "register:read");
  const facts = Object.fromEntries(Object.entries(recordedAction.facts).filter(([fact]) => mayRead(fact)));
  const event = Object.keys(recordedAction.facts).every(mayRead) ? encodeBase64Url(recordedAction.event) : "";
  return { sequence, entryIndex, action, who, as: signInMethod, time: toIsoTime(time), facts, event };
}
