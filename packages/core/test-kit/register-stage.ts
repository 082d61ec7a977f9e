/**
 * Plays the histories of `register-histories.ts` on an engine: gives everybody a key, reads the changes, and stores the
 * records.
 */
import assert from "node:assert/strict";
import {
  type Application,
  type Approval,
  appoint,
  birthRules,
  changeHash,
  charges,
  commitStep,
  courtOrderRules,
  type Decision,
  fallenOrders,
  type LedgerAddress,
  landRules,
  type Order,
  orderHash,
  parseRules,
  type RecordState,
  type RegisterEngine,
  type Rules,
  recordsOf,
  type Step,
  signApproval,
  stepHash,
  versionStatus,
} from "../src/register/index.ts";
import type { AgainStep, History, HistoryStep } from "./register-histories.ts";
import { nameOf, names, party, signer } from "./register-people.ts";
import { digestOf, findEntry, readChange } from "./register-words.ts";

/**
 * A register of deeds, which records documents without examining them. It shows that a rule file alone can define a
 * register.
 */
const deedRules = JSON.stringify({
  register: "deeds",
  version: 1,
  title: "Recorded deeds",
  states: ["recorded"],
  officials: { clerk: [] },
  steps: { record: { from: ["none"], to: "recorded", needs: ["clerk"], change: ["open"], instrument: true } },
});

/** Gives each office two officials. If there are clerks and seniors, the second clerk is the first senior. */
function staffed(text: string): string {
  const offices = Object.keys(parseRules(text).officials);
  const officials = offices.map((office) => [office, [party(office), party(`${office} 2`)]] as const);
  const atCounter =
    offices.includes("clerk") && offices.includes("senior") ? { clerk: [party("clerk"), party("senior")] } : {};
  return appoint(text, { ...Object.fromEntries(officials), ...atCounter });
}

/** Rule files by their registers. */
const filesOf: Readonly<Record<"land" | "births" | "court-orders" | "deeds", string>> = {
  land: staffed(landRules),
  births: staffed(birthRules),
  "court-orders": staffed(courtOrderRules),
  deeds: staffed(deedRules),
};

/**
 * The rules of a shipped register; with `ledger`, of that register on the ledger.
 * @param page the URL of the page on which passkeys sign approvals
 */
export function rulesFor(register: keyof typeof filesOf = "land", ledger?: LedgerAddress, page?: string): Rules {
  return parseRules(ruleFileFor(register, ledger, page));
}

/** The text of those rules. */
export function ruleFileFor(register: keyof typeof filesOf, ledger?: LedgerAddress, page?: string): string {
  return ledger === undefined ? filesOf[register] : appoint(filesOf[register], {}, page, ledger);
}

interface Lodged {
  readonly step: Step;
  readonly approvals: Approval[];
  isOpen: boolean;
}

type LodgedOrder = NonNullable<Application["orders"]>[number];

export const firstDay: number = Date.UTC(2026, 0, 5, 9) / 1000;

export class Stage {
  readonly records: Map<string, RecordState> = new Map();
  readonly rules: Rules;
  private readonly engine: RegisterEngine;
  private readonly lodged: (Lodged | undefined)[] = [];
  private readonly start: number;
  private day = 0;

  /** @param start the first day, in seconds of Unix time: a Monday */
  constructor(engine: RegisterEngine, rules: Rules = rulesFor(), start: number = firstDay) {
    this.engine = engine;
    this.rules = rules;
    this.start = start;
  }

  /** Plays one step, and returns the engine's decision. */
  async play(event: HistoryStep | AgainStep): Promise<Decision> {
    this.day = event.day ?? this.day;
    const application = "again" in event ? this.lodged[event.again] : this.lodge(event);
    if (application === undefined) throw new Error("the history comes back to what was no application");
    const { step, approvals } = application;
    // Ledgers do not read orders, so on a ledger the court signs the step itself.
    for (const name of names(event.by)) approvals.push(await signApproval(stepHash(step), signer(name)));
    if (step.ledger !== undefined && event.order === "in force") {
      const lifts = event.lifts && [findEntry(event.lifts, this.records, [step.record])];
      approvals.push(await signApproval(stepHash(step), signer("court"), lifts || undefined));
    }
    if (!("again" in event)) this.lodged.push(application);
    const decision = await this.engine.decide({
      rules: this.rules,
      record: this.records.get(step.record),
      others: this.othersOf(step),
      step,
      approvals,
      now: this.now,
      earlier: this.lodged.flatMap((other) => (other?.isOpen && other !== application ? [other.step] : [])),
      orders: event.order === undefined ? [] : [await this.order(event, step)],
      objections: names(event.objection).map(party),
    });
    application.isOpen = decision.decision === "wait";
    if (decision.decision === "register")
      for (const record of [decision.record, ...decision.others]) this.records.set(record.number, record);
    return decision;
  }

  /** The other records that a step affects. */
  private othersOf(step: Step): RecordState[] {
    const touched = new Set(recordsOf(step));
    const parcels = step.change.flatMap((one) => (one.verb === "open" ? (one.parcels ?? []) : []));
    const isShared = (record: RecordState): boolean =>
      record.parcels.some((parcel) => parcels.some(({ number }) => number === parcel.number));
    return [...this.records.values()].filter(
      (one) => one.number !== step.record && (touched.has(one.number) || isShared(one)),
    );
  }

  private get now(): number {
    return this.start + (Math.floor(this.day / 5) * 7 + (this.day % 5)) * 86_400;
  }

  /** The position of the next event in the history. */
  get position(): number {
    return this.lodged.length;
  }

  /** Positions of the pending applications. */
  get waiting(): number[] {
    return [...this.lodged.keys()].filter((position) => this.lodged[position]?.isOpen);
  }

  /** Skips a position, so that positions in a history count every event. */
  skip(): void {
    this.lodged.push(undefined);
  }

  record(number = "T1"): RecordState {
    const record = this.records.get(number);
    if (record === undefined) throw new Error(`there is no record ${number}`);
    return record;
  }

  holders(number?: string): string {
    const held = this.record(number).holders.map(({ party, share }) => `${nameOf(party)} ${share.join("/")}`);
    return held.sort().join(", ");
  }

  charges(number?: string): string {
    return charges(this.record(number))
      .map(({ party = "" }) => nameOf(party))
      .join(", ");
  }

  versionStatus(version: number, number?: string): string {
    return versionStatus(this.record(number), version, this.rules);
  }

  /** The parties to notify if none of the record's orders is in force any more. */
  told(number?: string): string {
    const tell = fallenOrders(this.record(number), []).flatMap((one) => one.tell.map(nameOf));
    return [...new Set(tell)].sort().join(", ");
  }

  private lodge(event: HistoryStep): Lodged {
    const record = this.records.get(event.on ?? "T1");
    const number = this.lodged.length + 1;
    const [applicant = "nobody"] = names(event.by);
    const about = [event.on ?? "T1", ...event.change.flatMap((text) => /^close (.+)/.exec(text)?.[1] ?? [])];
    const step: Step = {
      register: this.rules.register,
      rules: this.rules.hash,
      record: event.on ?? "T1",
      version: event.change[0] === "open" || event.change[0]?.startsWith("open ") ? 0 : (record?.version ?? 0),
      name: event.step,
      change: event.change.map((text) => readChange(text, this.records, about)),
      instruments: [digestOf(`deed ${number}`)],
      applicant: party(applicant),
      at: { number, time: this.now },
    };
    const { rules, now } = this;
    const committed = commitStep({ rules, record, others: this.othersOf(step), step, now });
    return { step: committed, approvals: [], isOpen: true };
  }

  private async order({ order: state = "ended", lifts }: HistoryStep | AgainStep, step: Step): Promise<LodgedOrder> {
    const order: Order = {
      number: "17",
      register: step.register,
      records: [step.record],
      changes: [changeHash(step.change)],
      lifts: lifts === undefined ? [] : [findEntry(lifts, this.records, [step.record])],
    };
    const approvals = [await signApproval(orderHash(order), signer("court"))];
    return { order, approvals, state };
  }
}

/** @throws AssertionError if the engine's decision is not the one that the history expects */
export async function playHistory({ events }: History, stage: Stage): Promise<void> {
  for (const [at, event] of events.entries()) {
    const where = `event ${at}`;
    if ("extract" in event) {
      assert.equal(stage.versionStatus(event.extract, event.on), event.reads, where);
      stage.skip();
    } else if ("told" in event) {
      assert.equal(stage.told(event.on), event.told, where);
      stage.skip();
    } else {
      const decision = await stage.play(event);
      assert.equal(inWords(decision), event.answer, `${where}: ${JSON.stringify(decision)}`);
      if (event.missing !== undefined) assert.equal(missingOf(decision), event.missing, where);
      if (event.holders !== undefined) assert.equal(stage.holders(event.on), event.holders, where);
      if (event.charges !== undefined) assert.equal(stage.charges(event.on), event.charges, where);
      if ("again" in event) stage.skip();
    }
  }
}

/** The decision in the histories' notation: "waits: APPROVALS". */
function inWords(decision: Decision): string {
  if (decision.decision === "register") return "registered";
  return `${decision.decision === "wait" ? "waits" : "refused"}: ${decision.reason}`;
}

export function missingOf(decision: Decision): string {
  if (decision.decision !== "wait") return "";
  return decision.missing.map(({ as, party }) => (party === undefined ? as : nameOf(party))).join(", ");
}
