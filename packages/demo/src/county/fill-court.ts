/** The court's register: orders that freeze titles, a protective order, old orders, and one that waits for the clerk. */
import { writeFileSync } from "node:fs";
import type { DemoContext } from "../stage/demo-context.ts";
import { renderPaper } from "./county-papers.ts";
import { type CharacterRole, characterNames, keyFileOf } from "./county-people.ts";
import { frozenParcels } from "./fill-land.ts";
import { importOrThrow } from "./import-or-throw.ts";

const register = "court-orders";
const court = "District Court of Larkspur County";
const judge = `Hon. ${characterNames.judge}`;

const oldOrders = [
  ["CV-9", "2009-03-09", "Walter Finch", "The fence between 102 and 104 Hill Road marks the boundary."],
  ["CV-12", "2015-10-02", "Dakota Grain LLC", "The plaintiff may use the lane behind the mill for its trucks."],
  ["CV-15", "2021-06-21", "Estate of Mary K. O'Brien", "The will is admitted to probate."],
] as const;

type OrderFields = Readonly<Record<string, string>> & { readonly text: string };

/** Each order is entered in the court's register, and then freezes a title in the land register. */
export async function freezeTitles(context: DemoContext): Promise<void> {
  for (const [index, { number, address }] of frozenParcels.entries()) {
    const order = `CV-${17 + index}`;
    const text = `Title ${number}, ${address}, shall not be sold or mortgaged until the court has decided who inherits it.`;
    await signOrder(context, order, "enter", {
      petitioner: "The public administrator",
      "order-type": "injunction",
      text,
    });
    await runSigned(context, order, "judge", ["order", "land", order, "--freeze", number]);
  }
}

export async function fillCourt(context: DemoContext): Promise<void> {
  const records = oldOrders.map(([number, day, petitioner, text]) => ({
    number,
    holders: [],
    fields: { court, "case-number": `${day.slice(0, 4)}-${number}`, petitioner, "entered-on": day, text },
  }));
  await importOrThrow(context, register, records);
  await signOrder(context, "CV-19", "make", {
    petitioner: "Walter Finch",
    respondent: "Quarry Roofing LLC",
    text: "Quarry Roofing LLC shall finish the roof at 108 Hill Road within thirty days.",
  });
  await runSigned(context, "CV-19", "judge", ["apply", register, "CV-19", "seal"]);
  await signOrder(context, "PO-21", "enter", {
    petitioner: "Marisol Quenby",
    respondent: "Dale Thorvald",
    "order-type": "protective order",
    "last-day": Temporal.Now.plainDateISO("UTC").add({ days: 365 }).toString(),
    text: "The respondent shall not contact the petitioner, and shall stay 500 feet away from her.",
  });
  await context.runOrThrow("register", "apply", register, "PO-21", "serve", "--key", keyFileOf("clerk"), "--yes");
}

const fileOf = (order: string): string => `files/order-${order}.pdf`;

/** The office stores the judge's document, so that a clerk can issue its certified copy. */
async function signOrder(context: DemoContext, order: string, step: string, fields: OrderFields): Promise<void> {
  const caseNumber = `${new Date().getFullYear()}-${order}`;
  const parties = [fields["petitioner"], fields["respondent"]].filter(Boolean).join(" v. ");
  const paragraphs = [`${parties}, case ${caseNumber}`, fields.text];
  writeFileSync(
    context.resolvePath(fileOf(order)),
    await renderPaper({ letterhead: court, title: "Order", paragraphs, signer: judge }),
  );
  const values = Object.entries({ court, "case-number": caseNumber, judge, ...fields });
  const options = values.flatMap(([field, value]) => ["--set", `${field}=${value}`]);
  await runSigned(context, order, "judge", ["apply", register, order, step, ...options, "--store"]);
}

/** Runs a command of `attestry register` with the judge's document. */
function runSigned(context: DemoContext, order: string, role: CharacterRole, args: readonly string[]): Promise<void> {
  return context.runOrThrow("register", ...args, "--instrument", fileOf(order), "--key", keyFileOf(role), "--yes");
}
