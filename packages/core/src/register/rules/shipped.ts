/** The rule files that come with Attestry. They list no officials: `appoint` adds those to a register's own copy. */
import { birthRules } from "./births.ts";
import { courtOrderRules } from "./court-orders.ts";
import { landRules } from "./land.ts";

/** The text of each rule file, by its register's name. */
export const shippedRules: ReadonlyMap<string, string> = new Map([
  ["land", landRules],
  ["births", birthRules],
  ["court-orders", courtOrderRules],
]);
