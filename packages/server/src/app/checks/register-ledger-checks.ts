/** The check of the ledgers that registers are on. Anchors have a check of their own. */
import type { Registers } from "@attestry/registers/internal/registers";
import type { CheckResult, Checks } from "./finding.ts";

export const registerLedgerChecks: Checks<Pick<Registers, "readLedgerConditions"> | undefined> = {
  "register-ledgers": async (registers) =>
    ((await registers?.readLedgerConditions()) ?? []).map(
      ({ register, code, ...facts }): CheckResult => ({ code: `register-ledger-${code}`, about: register, ...facts }),
    ),
};
