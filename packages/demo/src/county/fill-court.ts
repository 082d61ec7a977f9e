/** The court's register: orders that freeze titles, old orders, and one that waits for the clerk's seal. */
import { writeFileSync } from "node:fs";
import type { DemoContext } from "../stage/demo-context.ts";
import { type CharacterRole, keyFileOf } from "./county-people.ts";
import { frozenParcels } from "./fill-land.ts";
import { importOrThrow } from "./import-or-throw.ts";

const register = "court-orders";

const oldOrders = {
  "CV-9": "Entered on March 9, 2009: the fence between 102 and 104 Hill Road marks the boundary.",
  "CV-12": "Entered on October 2, 2015: Dakota Grain LLC may use the lane behind the mill for its trucks.",
  "CV-15": "Entered on June 21, 2021: the will of Mary K. O'Brien is admitted to probate.",
};

/** Each order is made and sealed in the court's register, and then freezes a title in the land register. */
export async function freezeTitles(context: DemoContext): Promise<void> {
  for (const [index, { number, address }] of frozenParcels.entries()) {
    const order = `CV-${17 + index}`;
    const text = `Title ${number}, ${address}, shall not be sold or charged until the court has decided who inherits it.`;
    await makeOrder(context, order, text);
    await runSigned(context, order, "clerk", ["apply", register, order, "seal"]);
    await runSigned(context, order, "judge", ["order", "land", order, "--freeze", number]);
  }
}

export async function fillCourt(context: DemoContext): Promise<void> {
  const records = Object.entries(oldOrders).map(([number, text]) => ({ number, holders: [], fields: { text } }));
  await importOrThrow(context, register, records);
  await makeOrder(context, "CV-19", "Quarry Roofing LLC shall finish the roof at 108 Hill Road within thirty days.");
  await runSigned(context, "CV-19", "judge", ["apply", register, "CV-19", "seal"]);
}

const fileOf = (order: string): string => `files/order-${order.slice("CV-".length)}.txt`;

function makeOrder(context: DemoContext, order: string, text: string): Promise<void> {
  const heading = `ORDER ${order}\nDistrict Court of Larkspur County (invented for a demo)`;
  writeFileSync(context.resolvePath(fileOf(order)), `${heading}\n\n${text}\n`);
  return runSigned(context, order, "judge", ["apply", register, order, "make", "--set", `text=${text}`]);
}

/** Runs a command of `attestry register` with the order's text as its document. */
function runSigned(context: DemoContext, order: string, role: CharacterRole, args: readonly string[]): Promise<void> {
  return context.runOrThrow("register", ...args, "--instrument", fileOf(order), "--key", keyFileOf(role));
}
