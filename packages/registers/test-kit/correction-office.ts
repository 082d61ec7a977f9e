/** An agency with the shipped templates, whose people sign whatever a step or a correction still needs. */
import assert from "node:assert/strict";
import { join } from "node:path";
import type { TestContext } from "node:test";
import type { ApplicationState, MistakeCorrection, OldRecord, RegisterRecord } from "@attestry/core/client";
import { type ChangeDraft, createChangeDraft } from "@attestry/core/internal/draft";
import { removedValue } from "@attestry/core/internal/register";
import { type Change, isByName, parseRules, waits } from "@attestry/core/register";
import { eventually } from "../../ledger/test-kit/chain.ts";
import { localLedger } from "../../notary/src/notary/anchoring/evm/local-ledger.ts";
import { auditData } from "../../server/src/app/audit/audit-data.ts";
import { startTestServer, type TestServer, temporaryFolder } from "../../server/test-kit/notary.ts";
import { type County, countyAt, createPeople, type People } from "./county.ts";
import { createPerson, hashOf, type Person } from "./register.ts";
import { awaitLedger } from "./register-sale.ts";

export const people: People & { readonly surveyor: Person } = { ...createPeople(), surveyor: createPerson() };
const { officer, senior, surveyor, clerk, judge, hospital, mother } = people;

const holderOfOffice: Readonly<Record<string, Person>> = {
  officer,
  senior,
  surveyor,
  clerk,
  hospital,
  judge,
  court: judge,
};
const signerOfRole: Readonly<Record<string, Person>> = { ...holderOfOffice, order: judge, entitled: mother };

/** The document for a correction that takes a right. */
export const evidence = "e".repeat(64);

export type ChangePart = (record: RegisterRecord, draft: ChangeDraft) => Change | readonly Change[];

/** A step that can be taken on any record. In its values, `#` stands for the record's number. */
export interface Action {
  readonly step: string;
  /** Default: the clerk. */
  readonly by?: Person;
  readonly change?: readonly (Change | ChangePart)[];
  readonly set?: Readonly<Record<string, string>>;
  /** The step is taken on another record, whose number has this suffix. */
  readonly suffix?: string;
  /** For an import. */
  readonly row?: Partial<OldRecord>;
}

export type Correction = Omit<MistakeCorrection, "reason">;

export interface RecordContents {
  readonly entries: readonly string[];
  readonly [part: string]: unknown;
}

export interface TestRecord {
  readonly register: string;
  readonly number: string;
  read(): Promise<RegisterRecord>;
  /** Applies for the step, with the applicant's signature only. */
  lodge(action: Action): Promise<ApplicationState>;
  /** Registers the step, and resolves to its application's number. */
  take(action: Action): Promise<number>;
  /** Files the correction, without any signature. It adds a document if the register asks for one. */
  file(correction: Correction): Promise<ApplicationState>;
  /** Registers the correction, and resolves to its application's number. */
  correct(correction: Correction): Promise<number>;
  cancel(application: number): Promise<number>;
  /** What the record says, without what tells it from a twin: its number, ids, salts and history. */
  describe(): Promise<RecordContents>;
}

export interface CorrectionOffice extends County {
  readonly server: TestServer;
  recordAt(register: string, number: string): TestRecord;
  /** A record with a new number, after these steps. */
  open(register: string, ...actions: readonly Action[]): Promise<TestRecord>;
  approve(register: string, application: ApplicationState, ...signers: readonly Person[]): Promise<ApplicationState>;
  /** Stops the notary, and fails if the audit of its data finds anything. */
  audit(): Promise<void>;
}

export async function openCorrectionOffice(
  t: TestContext,
  registers: readonly string[],
  { isOnLedger = false, data = temporaryFolder(t), clock = () => Date.now() } = {},
): Promise<CorrectionOffice> {
  const ledger = isOnLedger && {
    anchoring: [localLedger({ folder: join(data, "ledger") })],
    ledgerRegisters: ["land"],
  };
  const server = await startTestServer(t, { data, clock, registers: [...registers], ...ledger });
  if (isOnLedger) await awaitLedger(server.url);

  const office = correctionOfficeAt(server);
  for (const register of registers) await appointWithoutNotices(office, register);
  return office;
}

/** The template's periods of notice are left out, since a ledger's clock cannot be moved. */
async function appointWithoutNotices({ admin }: County, register: string): Promise<void> {
  const rules = JSON.parse((await admin.rules(register)).text, (key, value) =>
    key === "notice" && value > 0 ? undefined : value,
  );
  for (const [office, { party }] of Object.entries(holderOfOffice)) rules.officials[office] &&= [party];

  await admin.proposeRules(register, JSON.stringify(rules));
  await eventually(
    () => admin.rules(register),
    ({ text }) => Object.values(parseRules(text).steps).every(({ notice }) => notice === 0),
  );
}

function correctionOfficeAt(server: TestServer): CorrectionOffice {
  const county = countyAt(server);
  const { admin, anybody } = county;
  let recordCount = 0;

  const approve: CorrectionOffice["approve"] = async (register, state, ...signers) => {
    let answer = state;
    for (const { sign } of signers)
      answer = await anybody.approve(register, state.application, await sign(hashOf(state)));
    // A decided application on a sealed record is hidden even from a registrar.
    return ["registered", "refused"].includes(answer.state) ? answer : admin.application(register, state.application);
  };

  /** @param signers who has signed already */
  async function complete(register: string, lodged: ApplicationState, signers: Person[]): Promise<number> {
    const { application } = lodged;
    const state = await eventually(
      () => approve(register, lodged),
      ({ state, missing = [], reason }) => state !== "waiting" || missing.length > 0 || String(reason) in waits,
    );
    if (state.state === "registered") return application;

    const asked = (state.missing ?? []).flatMap(
      ({ as, party }) => (party ? Object.values(people).find((one) => one.party === party) : signerOfRole[as]) ?? [],
    );
    const candidates = state.reason === "SECOND_OFFICIAL" ? [clerk, officer] : asked;
    const next = candidates.find((person) => !signers.includes(person));
    assert.ok(next && state.state !== "refused", `application ${application} is ${state.state}: ${state.message}`);
    return complete(register, await approve(register, state, next), [...signers, next]);
  }

  function recordAt(register: string, number: string): TestRecord {
    const read = (): Promise<RegisterRecord> => admin.record(register, number);
    const numbered = <T>(value: T): T => JSON.parse(JSON.stringify(value).replaceAll("#", number));

    const lodge: TestRecord["lodge"] = async ({ step, by = clerk, change = [], set = {} }) => {
      const draft = createChangeDraft();
      const changes: Change[] = [];
      for (const part of change)
        changes.push(...[typeof part === "function" ? part(await read(), draft) : part].flat());
      const request = { change: numbered(changes), names: draft.values, set: numbered(set) };
      return county.apply({ about: [register, number, step], ...request }, by);
    };
    const file: TestRecord["file"] = async (correction) => {
      const request = { reason: "Entered by mistake.", ...numbered(correction) };
      const state = await admin.correctMistake(register, number, request);
      if (state.reason !== "INSTRUMENT") return state;
      return admin.correctMistake(register, number, { ...request, documents: [evidence] });
    };
    const correct: TestRecord["correct"] = async (correction) => complete(register, await file(correction), []);

    return {
      register,
      number,
      read,
      lodge,
      file,
      correct,
      cancel: (application) => correct({ application, cancel: true }),
      async take({ suffix, ...action }) {
        if (suffix !== undefined) return recordAt(register, number + suffix).take(action);
        if (action.row === undefined) return complete(register, await lodge(action), [action.by ?? clerk]);

        const records = [numbered({ number, holders: [], fields: action.set ?? {}, ...action.row })];
        const answer = await admin.importRecords(register, { records });
        const [first] = (await read().catch(() => assert.fail(JSON.stringify(answer)))).steps;
        assert.equal(first?.name, action.step);
        return first.application;
      },
      describe: async () => JSON.parse(JSON.stringify(contentsOf(await read())).replaceAll(number, "#")),
    };
  }

  return {
    ...county,
    server,
    approve,
    recordAt,
    async open(register, ...actions) {
      const record = recordAt(register, `R${1000 + ++recordCount}`);
      for (const action of actions) await record.take(action);
      return record;
    },
    async audit() {
      await server.close();
      assert.deepEqual(await Array.fromAsync(auditData({ data: server.data })), []);
    },
  };
}

function contentsOf({ state, holders, entries, parcels, fields, links = [] }: RegisterRecord): RecordContents {
  const keyOf = (party: string | undefined) => (party && isByName(party) ? "no key" : party);
  const sorted = (items: readonly object[]): string[] => items.map((item) => JSON.stringify(item)).sort();
  const ranks = entries.flatMap(({ rank }) => rank ?? []).sort((a, b) => a - b);

  return {
    state,
    parcels,
    links,
    holders: sorted(holders.map(({ party, name, share, joint }) => [keyOf(party), name, share, joint !== undefined])),
    entries: sorted(
      entries.map(({ kind, party, name, text, amount, currency, until, rank = 0 }) => {
        return { kind, party: keyOf(party), name, text, amount, currency, until, position: ranks.indexOf(rank) };
      }),
    ),
    fields: sorted(fields.flatMap(({ name, value }) => (value === removedValue ? [] : { name, value }))),
  };
}
