/** A court hands out certified copies of its orders, and the police scan them. This checks promises 2 and 3. */
import assert from "node:assert/strict";
import { encodeHex, sha256 } from "@attestry/core";
import { anyOne, defineEvent, pick, type StoryEvent } from "../../../core/test-kit/promises.ts";
import { codeAddressOf, judgeAsOfficer } from "../court.ts";
import { entriesOf, type TrueRecord, type TrueStep } from "./model.ts";
import { type OrderCopy, unlessRefused, type World } from "./world.ts";

const parties = ["petitioner", "respondent"];
const changesTerms = ({ name }: TrueStep): boolean => ["extend", "vary", "reinstate"].includes(name);
const isExpunged = (record: TrueRecord): boolean => entriesOf(record, "expungement").length > 0;

const certify = ({ office }: World, { number }: TrueRecord, content: Uint8Array): Promise<Uint8Array> =>
  office.staff().orderCopy(office.register, number, "en", encodeHex(sha256(content)));

/** If the step is a court's and has a file, the clerk stores that file and certifies it. */
export async function issueCopy(
  world: World,
  record: TrueRecord,
  step: TrueStep | undefined,
  lines: string[],
): Promise<void> {
  const { office, template, copies } = world;
  if (!template.certifiesFiles || step?.file === undefined || isExpunged(record)) return;
  const { content, application } = step.file;

  lines.push(`the clerk certifies the file of ${step.name} #${step.application} on ${record.number}`);
  await office.staff().addDocument(office.register, application, content, "paper.pdf");
  copies.push({ record, content, code: codeAddressOf(await certify(world, record, content)), printed: record.fields });
}

export const copyEvent: StoryEvent<World> = defineEvent(2, { step: anyOne }, async (world: World, choices) => {
  const record = world.records.get(world.focus ?? "");
  const lines: string[] = [];
  if (record) await issueCopy(world, record, pick(record.steps, choices.step), lines);
  return lines[0];
});

async function checkCopy(world: World, { record, content, code, printed }: OrderCopy): Promise<void> {
  const { number, state, fields, steps } = record;
  const { standing, behindSteps } = await judgeAsOfficer(world.office.connection(), code);
  const isGreen = standing.state === "in_force" && standing.order?.correctedOn === undefined;
  const check = (holds: boolean, fault: string) =>
    assert.ok(holds, `a copy of ${number} ${fault}: ${JSON.stringify(standing)}`);

  const position = steps.findIndex(({ file }) => file?.content === content);
  if (position < 0 || isExpunged(record)) {
    check(standing.state !== "in_force", "holds, although its file is not the order's");
    return check((await unlessRefused(certify(world, record, content))) === undefined, "can be issued of a wrong file");
  }

  const isInForce = state === "in force" && (fields["last-day"] ?? "2999") >= world.office.date(0);
  const isPrintedRight = parties.every((party) => printed[party] === fields[party]);
  check((standing.state === "in_force") === isInForce, `is wrong about an order that is ${state}`);
  check(!isGreen || isPrintedRight, "is green, but has a wrong name");
  check(isGreen || !isInForce || printed !== fields, "is not green, although nothing has changed");

  const { caption = [], order } = behindSteps?.[0] ?? {};
  for (const party of parties.filter((name) => name in fields))
    check(
      caption.some(({ name, value }) => name === party && value === fields[party]),
      `does not name ${fields[party]} as the ${party}`,
    );

  const isChanged = steps.slice(position + 1).some(changesTerms);
  const isServed = entriesOf(record, "service").length > 0;
  check(((order?.amendedOn ?? order?.extendedOn) !== undefined) === isChanged, "is wrong about later changes");
  check((order?.service !== "none") === isServed, "is wrong about service");
  check(order?.service !== "served_before_change" || steps.some(changesTerms), "calls an unchanged order unserved");
}

export async function checkCopies(world: World): Promise<void> {
  for (const copy of world.copies) await checkCopy(world, copy);
}
