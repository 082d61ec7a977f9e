/** Copies the actions that give or take access into the security log, which is what a security team collects. */
import { grantEvents, type SecurityLog } from "@attestry/platform/internal/http";
import type { ActionName } from "./action-event.ts";
import type { ActionLog } from "./action-log.ts";

const grantActions = grantEvents satisfies readonly ActionName[];

/** The facts that say who got what. None of them is a secret. */
const loggedFacts = ["id", "kind", "name", "roles", "issuer", "register"];

export function logGrants(actions: ActionLog, securityLog: SecurityLog): void {
  actions.onRecorded(({ action, who, signInMethod, facts, entryIndex }) => {
    const event = grantActions.find((name) => name === action);
    if (event === undefined) return;
    const details = Object.fromEntries(Object.entries(facts).filter(([name]) => loggedFacts.includes(name)));
    securityLog.write({ event, who, as: signInMethod, ...details, entry: entryIndex });
  });
}
