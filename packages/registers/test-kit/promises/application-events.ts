/** People apply, approve, reject and withdraw, and sometimes choose the wrong record, step or person. */
import assert from "node:assert/strict";
import { encodeHex, isAttestryError, sha256 } from "@attestry/core";
import type { ApplicationState } from "@attestry/core/client";
import { encodeStep } from "@attestry/core/register";
import * as fc from "fast-check";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { anyOne, defineEvent, oneIn, pick, type StoryEvent } from "../../../core/test-kit/promises.ts";
import { answer, hashOf } from "../register.ts";
import { checkPromises, nameOf } from "./checks.ts";
import { encodeRequest } from "./encode-request.ts";
import {
  type Application,
  blankRecord,
  entriesOf,
  makesSense,
  periodOf,
  type Request,
  recordsOf,
  type StepRule,
  type TrueRecord,
} from "./model.ts";
import { canSign, holdersOf, official, type Signer } from "./people.ts";
import { findMissing, findPrecedence, hasInterest, noticeOf } from "./requirements.ts";
import { newText, unlessRefused, type World } from "./world.ts";

const everybody = ({ template, rules }: World): Signer[] => [
  ...template.parties,
  ...Object.keys(rules.officials).flatMap((office) => holdersOf(office).slice(1, 2)),
];

/** Chooses from the start of a list, where the most ordinary choices are. */
const choose = <Item>(items: readonly Item[], choice: number): Item | undefined => items[choice % items.length];

async function sendApproval({ office }: World, shown: ApplicationState, person: Signer): Promise<ApplicationState> {
  const approval = await person.sign(hashOf(shown));
  const approve = (reply?: string) => office.as(person).approve(office.register, shown.application, approval, reply);
  return approve().catch((error: unknown) => {
    if (isAttestryError(error) && error.code === "POLICY_QUESTION") return approve("The court has allowed it.");
    throw error;
  });
}

function noteApproval(world: World, application: Application, person: Signer): void {
  const isOwner = recordsOf(world, application).some(({ owners }) => owners.includes(person));
  application.signers.add(person);
  application.hasPriority ||= isOwner || person.office !== undefined;
}

/** Promise 1: an overtaken application keeps its values and its document. */
async function checkKept({ office, lodged }: World, application: Application): Promise<void> {
  const shown = await office.staff().application(office.register, application.number);
  const { values = [], document } = lodged.get(application) ?? {};
  const lost = values.filter((value) => !shown.values?.some((kept) => kept.value === value));
  assert.ok(lost.length === 0, `${nameOf(application)} has lost its values ${lost}`);
  if (document === undefined) return;

  const documents = await office.staff().documents(office.register, application.number);
  const isKept = documents.some((kept) => kept.sha256 === document && kept.signed);
  assert.ok(isKept, `${nameOf(application)} has lost its document`);
}

/** The person reads the application, and signs what they have read. */
async function approve(world: World, application: Application, person: Signer): Promise<string> {
  const { office } = world;
  const isNeeded = findMissing(world, application).some(({ anyOf }) => anyOf.includes(person));
  const isOrdinary = isNeeded && makesSense(world, application) && !application.isMistake;
  const reader = isOrdinary ? office.as(person) : office.staff();
  const shown = await reader.application(office.register, application.number);
  if (isOrdinary && application.wasOvertaken) await checkKept(world, application);
  if (person.office && !hasInterest(world, application, person))
    world.lastApproval = { application, affects: (shown.affects ?? []).map((other) => other.application) };

  const sending = sendApproval(world, shown, person);
  const outcome = await (isOrdinary ? sending : unlessRefused(sending));
  if (outcome !== undefined) noteApproval(world, application, person);
  return `${person.name} approves ${nameOf(application)}: ${outcome?.state ?? "not accepted"}`;
}

/** The first person whose approval is missing. A court overrides a freeze only in the event for the wrong person. */
function findNextSigner(world: World, application: Application, choice = 0): Signer | undefined {
  const need = findMissing(world, application).find(({ role, anyOf }) => role !== "freeze" && anyOf.some(canSign));
  return need && choose(need.anyOf.filter(canSign), choice);
}

/** Collects up to `count` missing approvals, and checks the promises between them. */
async function collectApprovals(world: World, application: Application, count: number, lines: string[]): Promise<void> {
  for (let given = 0; given < count; given++) {
    await checkPromises(world);
    const isOpen = world.pending.has(application) && makesSense(world, application);
    const next = isOpen ? findNextSigner(world, application) : undefined;
    if (next === undefined) break;
    lines.push(await approve(world, application, next));
  }
}

/** An official of the step's first office applies. A clerk may prepare it instead, and must if the offices are kept apart. */
function findUsualApplicant({ rules }: World, { needs }: StepRule, isByClerk: boolean): Signer {
  const office = needs.flat().find((role) => role === "order" || role in rules.officials) ?? "clerk";
  return official(isByClerk || rules.apart?.includes(office) ? "clerk" : office.replace("order", "court"), 2);
}

interface Form {
  readonly record: TrueRecord;
  readonly name: string;
  readonly rule: StepRule;
  readonly request: Request;
}

/** The steps that somebody could choose for the record, filled in. */
function listForms(world: World, record: TrueRecord, person: Signer, choice: number, isWrongStep: boolean): Form[] {
  const choices = {
    record,
    person,
    otherRecords: [...world.records.values()].filter((other) => other !== record),
    text: newText(),
    date: world.office.date,
    entry: (...kinds: string[]) => pick(entriesOf(record, ...kinds), choice),
  };
  return Object.entries(world.template.steps).flatMap(([name, fillIn]) => {
    const rule = world.rules.steps[name] as StepRule;
    const request = rule.from.includes(record.state) !== isWrongStep && fillIn(choices);
    return request ? [{ record, name, rule, request }] : [];
  });
}

/** Lodges and signs an application. The result is the register's message if it does not accept the application. */
async function lodge(world: World, form: Form, applicant: Signer, hasDocument: boolean): Promise<Application | string> {
  const { office } = world;
  const { record, name, rule, request } = form;
  const { change, values } = encodeRequest(request, record);
  const paper = testPdf(`The paper for ${name} ${newText()}`);
  const document = encodeHex(sha256(paper));
  const about = { register: office.register, rules: office.rulesHash, record: record.number, name, change };
  const by = { applicant: applicant.party, instruments: [document], at: { number: 0, time: 0 } };
  const step = encodeStep({ ...about, ...by, version: record.history.length });

  const received = await office.as(applicant).apply(office.register, step, values);
  const signed = received.state === "refused" ? received : await sendApproval(world, received, applicant);
  if (signed.state === "refused" || signed.state === "received") return signed.message;

  const application: Application = {
    ...{ number: signed.application, record: record.number, name, rule, request, applicant, paper },
    ...{ lodgedOn: world.day, periodStart: world.day, signers: new Set(), hasPriority: false, isMistake: false },
    grantors: [],
    deadline: world.day + periodOf(world, rule),
  };
  // An owner who only gives up an entry or its rank can still do that after a sale.
  const givesUpEntry = request.end !== undefined || request.ranks !== undefined;
  const roles = givesUpEntry ? ["owner"] : ["losers", "owner", "party"];
  const needed = findMissing(world, application).flatMap(({ role, anyOf }) => (roles.includes(role) ? anyOf : []));
  application.grantors = record.owners.filter((owner) => needed.includes(owner));
  application.isMistake = !makesSense(world, application);
  noteApproval(world, application, applicant);
  world.pending.add(application);

  const isAttached = hasDocument && signed.state === "waiting" && !application.isMistake;
  if (isAttached) await office.as(applicant).addDocument(office.register, application.number, paper, "paper.pdf");
  world.lodged.set(application, { values: Object.values(request.set ?? {}), ...(isAttached && { document }) });
  return application;
}

function chooseRecord(world: World, choice: number, isNew: boolean, isOther: boolean): TrueRecord {
  if (isNew) return blankRecord(newText());
  const focus = isOther ? undefined : world.records.get(world.focus ?? "");
  return focus ?? (pick(world.records.values(), choice) as TrueRecord);
}

const apply = defineEvent(
  16,
  {
    step: fc.nat({ max: 999 }),
    record: anyOne,
    person: anyOne,
    approvals: fc.constantFrom(0, 0, 1, 5),
    isByClerk: fc.boolean(),
    isNew: oneIn(8),
    isOther: oneIn(8),
    hasDocument: oneIn(4),
    isWrongStep: oneIn(15),
    isWrongPerson: oneIn(6),
  },
  async (world: World, choices) => {
    const person = choose(world.template.parties, choices.person) as Signer;
    const record = chooseRecord(world, choices.record, choices.isNew, choices.isOther);
    const form = choose(listForms(world, record, person, choices.record, choices.isWrongStep), choices.step);
    world.focus = form && record.number;
    if (form === undefined) return undefined;

    const isWrongPerson = choices.isWrongPerson && form.request.by === undefined;
    const applicant = isWrongPerson
      ? person
      : (form.request.by ?? findUsualApplicant(world, form.rule, choices.isByClerk));
    const isOrdinary = !choices.isWrongStep && !isWrongPerson && (form.request.fits?.(record) ?? true);
    const isPossible = isOrdinary && entriesOf(record, "expungement").length === 0;

    const { move, add: [entry] = [] } = form.request;
    const gainer = (move?.to ?? entry?.party)?.name;
    const line = `${applicant.name} applies for ${form.name} on ${record.number}${gainer ? `, for ${gainer}` : ""}`;
    world.touched.add(record.number);
    return tell(line, async (lines) => {
      const lodging = lodge(world, form, applicant, choices.hasDocument);
      const application = (await (isPossible ? lodging : unlessRefused(lodging))) ?? "an error";
      const isAccepted = typeof application !== "string";
      assert.ok(isAccepted || !isPossible, `an ordinary application was turned away: ${application}`);

      lines[0] += isAccepted ? `: #${application.number}` : ": not accepted";
      if (isAccepted) await collectApprovals(world, application, choices.approvals, lines);
    });
  },
);

/** Takes any ordinary step on the record, with all the approvals that can be had. */
export async function takeAnyStep(
  world: World,
  record: TrueRecord,
  choice: number,
  lines: string[],
  isWanted: (request: Request) => boolean = () => true,
): Promise<void> {
  const person = choose(world.template.parties, choice) as Signer;
  const forms = listForms(world, record, person, choice, false).filter(({ request }) => request.fits?.(record) ?? true);
  const form = choose(
    forms.filter(({ request }) => isWanted(request)),
    choice,
  );
  if (form === undefined) return;

  const applicant = form.request.by ?? findUsualApplicant(world, form.rule, false);
  const application = await unlessRefused(lodge(world, form, applicant, false));
  if (typeof application !== "object") return;
  lines.push(`${applicant.name} applies for ${nameOf(application)}`);
  await collectApprovals(world, application, 10, lines);
}

/** Joins the lines of an event that has several parts. If a part fails, the error tells the parts before it. */
export async function tell(firstLine: string, act: (lines: string[]) => Promise<void>): Promise<string> {
  const lines = [firstLine];
  await act(lines).catch((cause: Error) => {
    throw new Error(`${cause.message}\n\nThe last event:\n  ${lines.join("\n    ")}`, { cause });
  });
  return lines.join("\n    ");
}

/** An event that needs a pending application. */
const defineResponse = (
  weight: number,
  act: (world: World, application: Application, choice: number) => Promise<string | undefined> | undefined,
) =>
  defineEvent(weight, { application: anyOne, choice: anyOne }, (world: World, choices) => {
    const application = pick(world.pending, choices.application);
    return application && act(world, application, choices.choice);
  });

async function reject({ office }: World, application: Application): Promise<string> {
  await office.staff().refuse(office.register, application.number, "It cannot be registered.");
  application.endedBy = "rejection";
  return `the registrar rejects ${nameOf(application)}`;
}

async function withdraw({ office }: World, application: Application, person: Signer): Promise<string> {
  const shown = await office.staff().application(office.register, application.number);
  const withdrawal = await answer(person, "withdrawal", hashOf(shown), "I have changed my mind.");
  const sending = office.as(person).withdraw(office.register, application.number, withdrawal);

  const isApplicant = person === application.applicant;
  await (isApplicant ? sending : unlessRefused(sending));
  if (isApplicant) application.endedBy = "withdrawal";
  return `${person.name} withdraws ${nameOf(application)}`;
}

async function passWeeks(world: World, weeks: number): Promise<string> {
  await world.office.passWeeks(weeks);
  world.day += 5 * weeks;
  for (const record of world.records.values())
    record.entries = record.entries.filter(({ endsOn = Number.POSITIVE_INFINITY }) => world.day < endsOn);
  return `${weeks} weeks pass`;
}

/** Gets one application decided: it is registered if its approvals can be had, and rejected otherwise. */
async function settle(world: World, application: Application, lines: string[]): Promise<void> {
  await collectApprovals(world, application, 10, lines);
  const isReady = () =>
    world.pending.has(application) &&
    makesSense(world, application) &&
    findMissing(world, application).length === 0 &&
    findPrecedence(world, application) === undefined;

  const { needs } = application.rule;
  const notice = noticeOf(world, application);
  for (const person of needs.flat().flatMap(holdersOf)) {
    if (notice > 0 || !isReady() || application.signers.has(person) || hasInterest(world, application, person))
      continue;
    lines.push(await approve(world, application, person));
    await checkPromises(world);
  }
  if (notice > 0 && isReady() && !world.office.hasLedger) {
    lines.push(await passWeeks(world, notice / 5));
    await checkPromises(world);
  }

  assert.ok(notice > 0 || !isReady(), `everybody has approved ${nameOf(application)}, but it is not registered`);
  if (world.pending.has(application)) lines.push(await reject(world, application));
  await checkPromises(world);
}

export const applicationEvents: readonly StoryEvent<World>[] = [
  apply,

  defineResponse(3, (world, application, choice) => {
    const next = findNextSigner(world, application, choice);
    return next && approve(world, application, next);
  }),

  defineEvent(4, {}, (world: World) => {
    const [oldest] = [...world.pending].filter((application) => makesSense(world, application));
    return (
      oldest && tell(`everybody approves ${nameOf(oldest)}`, (lines) => collectApprovals(world, oldest, 10, lines))
    );
  }),

  defineResponse(2, (world, application, choice) =>
    approve(world, application, choose(everybody(world), choice) as Signer),
  ),
  defineResponse(1, reject),
  defineResponse(1, (world, application, choice) =>
    withdraw(world, application, choice % 4 < 3 ? application.applicant : (choose(everybody(world), choice) as Signer)),
  ),

  defineEvent(1, { weeks: fc.constantFrom(1, 3, 5, 9) }, (world: World, { weeks }) =>
    world.office.hasLedger || world.pending.size === 0 ? undefined : passWeeks(world, weeks),
  ),

  defineEvent(2, {}, (world: World) => {
    if (world.pending.size === 0) return undefined;
    return tell("everybody works through the queue, oldest first", async (lines) => {
      for (const application of world.pending) await settle(world, application, lines);
    });
  }),
];
