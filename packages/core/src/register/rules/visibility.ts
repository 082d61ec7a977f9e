/**
 * Who sees what in the shipped registers. A rule file without the member `visibility` gets these defaults, so registers
 * from before that member existed are restricted without an amendment of their rules.
 */
import { hidesLink, type Rules } from "../rules.ts";

const staff = { officers: ["all"], auditors: ["all"], applicationParties: ["field", "names"] };
const withoutValues = ["all but values"];

/** Buyers and lenders must see holdings, charges and pending applications. Names and other values are hidden. */
export const landVisibility: object = {
  public: [...withoutValues, "field place", "field address", "field outline", "field geometry"],
  ...staff,
};

/** Nothing is public. Those who are entitled to certificates do not see which change was made, or is applied for. */
export const birthVisibility: object = {
  recordParties: [
    ...["record", "state", "holders", "entries", "parcels", "links", "field names"],
    ...["step take-over", "step notify", "step declare", "step register", "step register-late", "step certify"],
    ...["step declare-on-paper", "step certify-on-paper"],
    ...["application register", "application register-late"], // the office may ask the parents for more
    "application revoke", // the record's parties may object to a revocation, so they see the application
  ],
  offices: { clerk: withoutValues, officer: withoutValues, senior: withoutValues, court: withoutValues },
  ...staff,
};

/** The existence and status of an order are public, unless the court decides otherwise. Its content is not. */
export const courtOrderVisibility: object = {
  public: ["record", "state", "step", "links"],
  recordParties: withoutValues,
  offices: { judge: withoutValues, appeal: withoutValues, clerk: withoutValues, server: withoutValues },
  confidentialBy: "confidential",
  ...staff,
};

const shipped = new Map([
  ["land", landVisibility],
  ["births", birthVisibility],
  ["court-orders", courtOrderVisibility],
]);

/** The visibility of a rule file without that member. In a register that Attestry does not ship, nothing is public. */
export function defaultVisibility({
  register,
  officials,
  steps,
}: Pick<Rules, "register" | "officials" | "steps">): object {
  const inOffice = Object.fromEntries(Object.keys(officials).map((office) => [office, withoutValues]));
  // If a step that hides a link was added to the rule file, the register is not public, even if it has the name of a
  // shipped public one.
  const isAltered = register !== "births" && Object.values(steps).some(hidesLink);
  return (
    (isAltered ? undefined : shipped.get(register)) ?? { recordParties: withoutValues, offices: inOffice, ...staff }
  );
}
