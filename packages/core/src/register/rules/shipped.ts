/** The rule files of the registers that an office keeps unless it chooses others. `appoint` adds the officials. */
import births from "./births.json" with { type: "json" };
import courtOrders from "./court-orders.json" with { type: "json" };
import land from "./land.json" with { type: "json" };

const textOf = (file: object): string => `${JSON.stringify(file, undefined, 2)}\n`;

export const landRules: string = /* @__PURE__ */ textOf(land);
export const birthRules: string = /* @__PURE__ */ textOf(births);
export const courtOrderRules: string = /* @__PURE__ */ textOf(courtOrders);

/** The text of each rule file, by its register's name. */
export const shippedRules: ReadonlyMap<string, string> = /* @__PURE__ */ (() =>
  new Map([land, births, courtOrders].map((file) => [file.register, textOf(file)])))();
