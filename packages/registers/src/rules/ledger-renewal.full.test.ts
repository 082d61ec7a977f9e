// Steps on an in-memory ledger. Ledger and register must judge each step by the same rules and office holders, even if
// those change meanwhile or the notary is interrupted.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { AttestryError, parseStatement, type Signer } from "@attestry/core";
import type { ApplicationState } from "@attestry/core/client";
import {
  type Change,
  encodeStep,
  headOf,
  ledgerRecord,
  parseRules,
  partyOf,
  rulesSubject,
  signApproval,
  writeApproval,
} from "@attestry/core/register";
import type { RegisterLedger } from "@attestry/ledger";
import { pino } from "pino";
import {
  createMemoryRegisterLedger,
  type MemoryRegisterLedger,
} from "../../../ledger/test-kit/memory-register-ledger.ts";
import { loadNotaryIssuer } from "../../../notary/src/access/notary-issuer.ts";
import { createNotary } from "../../../notary/src/notary/create-notary.ts";
import { filesIn } from "../../../notary/test-kit/storage.ts";
import { dataFolder } from "../../../platform/src/folder/data-folder.ts";
import { auditData } from "../../../server/src/app/audit/audit-data.ts";
import { createIssuer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { createPerson, hashOf, type Person } from "../../test-kit/register.ts";
import { openRegisters } from "../open-registers.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";
import type { Registers } from "../registers.ts";
import { openRegisterStore } from "../store/register-store.ts";
import { readItems } from "../store/tables/item-kinds.ts";
import { listRules } from "../store/tables/step-queries.ts";

const settled = async (): Promise<void> => {};
const give = (from: string, to: Person): Change[] => [
  { verb: "move", from: { party: from }, to: { party: to.party }, share: [1, 1] },
];

/** A notary's land register in that folder, on that ledger. */
async function open(
  data: string,
  ledger: RegisterLedger,
  isCut: (subject: string) => boolean = () => false,
): Promise<{ registers: Registers; close(): Promise<void> }> {
  const folder = dataFolder(data);
  const now = (): number => Math.floor(Date.now() / 1000);
  const notary = await createNotary({ data, origin: "log.example.gov/1" });
  const own = await loadNotaryIssuer({ notary, path: folder.custodyKey, now });
  const issuer: typeof own = {
    ...own,
    async submitAll(statements) {
      if (statements.some((one) => isCut(parseStatement(one).subject))) throw new AttestryError("UNAVAILABLE_STORAGE");
      return own.submitAll(statements);
    },
  };
  const registers = await openRegisters({ folder, notary, issuer, now, logger: pino({ level: "silent" }) });
  registers.connectLedger(["land"], Promise.resolve({ openRegister: async () => ledger }));
  await until(async () => registers.getRules("land").text.includes('"ledger"'));
  const close = async (): Promise<void> => {
    await registers.close();
    await notary.close();
  };
  return { registers, close };
}

async function until(isSo: () => Promise<boolean>): Promise<void> {
  while (!(await isSo())) await new Promise((resolve) => setTimeout(resolve, 5));
}

async function approve(registers: Registers, state: ApplicationState, who: Person): Promise<ApplicationState> {
  return registers.approve("land", state.application, writeApproval(await who.sign(hashOf(state))));
}

async function apply(
  registers: Registers,
  name: string,
  change: Change[],
  people: readonly Person[],
): Promise<ApplicationState> {
  const { version } = await registers.getRecord("land", "1", anonymousViewer);
  const about = { register: "land", rules: registers.getRules("land").hash, record: "1", version, name, change };
  const by = { instruments: ["1".repeat(64)], applicant: people[0]?.party ?? "", at: { number: 0, time: 0 } };
  let state: ApplicationState = await registers.lodge("land", encodeStep({ ...about, ...by }), []);
  for (const who of people) state = await approve(registers, state, who);
  return state;
}

interface Stage {
  readonly data: string;
  readonly ledger: MemoryRegisterLedger;
  readonly owner: Person;
  readonly buyer: Person;
  readonly officer: Person;
  readonly senior: Person;
  readonly successor: Person;
  readonly judge: Signer;
}

/** Title 1 is the owner's, and has had a step on the ledger. */
async function prepare(t: TestContext): Promise<Stage> {
  const [data, ledger] = [temporaryFolder(t), createMemoryRegisterLedger()];
  const [owner, buyer, officer, senior, successor] = [
    createPerson(),
    createPerson(),
    createPerson(),
    createPerson(),
    createPerson(),
  ];
  const judge = createIssuer().signer;
  const { registers, close } = await open(data, ledger);
  const offices = { officer: [officer.party], senior: [senior.party], court: [partyOf(judge.publicKey)] };
  const conveyancer = createPerson();
  await registers.proposeOfficials("land", { ...offices, conveyancer: [conveyancer.party] }, settled);
  await registers.importRecords("land", { records: [{ number: "1", holders: [{ name: "A", share: [1, 1] }] }] });
  const [holder] = (await registers.getRecord("land", "1", anonymousViewer)).holders;
  const { state, message } = await apply(registers, "identify", give(holder?.party ?? "", owner), [
    owner,
    conveyancer,
    officer,
    senior,
  ]);
  assert.equal(state, "registered", message);
  await close();
  return { data, ledger, owner, buyer, officer, senior, successor, judge };
}

/** Replaces the officer, with all required approvals. */
async function replaceOfficer(registers: Registers, { officer, senior, successor }: Stage): Promise<void> {
  const { proposal } = await registers.proposeOfficials("land", { officer: [successor.party] }, settled);
  const id = proposal?.id ?? "";
  for (const who of [officer, senior]) await registers.approveRules("land", id, writeApproval(await who.sign(id)));
}

const officersOf = (registers: Registers): readonly string[] =>
  parseRules(registers.getRules("land").text).officials["officer"] ?? [];

/** Checks that register and ledger agree on the title, and that the audit finds nothing. */
async function checkAgreement({ data, ledger }: Stage, version: number): Promise<void> {
  const store = await openRegisterStore(filesIn(data), { readOnly: true });
  const record = (await readItems(store, "record", "land", ["1"])).get("1");
  const text = (await listRules(store)).findLast(({ register }) => register === "land")?.text ?? "";
  await store.close();
  assert.ok(record);
  assert.equal(record.version, version);
  const kept = ledgerRecord(parseRules(text), record);
  assert.equal((await ledger.read(kept.name, kept.version))?.head, headOf(kept));
  assert.equal(await ledger.read(kept.name, kept.version + 1), undefined, "the ledger has no version more");
  assert.deepEqual(await Array.fromAsync(auditData({ data })), []);
}

const away = (): never => {
  throw new AttestryError("UNAVAILABLE_LEDGER", "The node cannot be reached.");
};

/**
 * How far the rule change had come when the notary lost contact with its ledger or its log. In each case the ledger had
 * already accepted the sale.
 */
const moments = ["nothing", "the new rules on the ledger", "the sale in the log"] as const;

for (const moment of moments)
  test(`a sale approved by the old officer is registered before the new one takes office, after a crash with ${moment}`, async (t) => {
    const stage = await prepare(t);
    const { data, ledger, owner, buyer, officer } = stage;
    let isSent = false;
    let isFollowed = false;
    const cut: RegisterLedger = {
      ...ledger,
      async send(...sent) {
        await ledger.send(...sent);
        isSent = true;
      },
      async read(...which) {
        return isSent && !(isFollowed && moment === "the sale in the log") ? away() : ledger.read(...which);
      },
      async follow(rules) {
        const isNew = rules.officials["officer"]?.includes(stage.successor.party) === true;
        if (isNew && moment === "nothing") away();
        await ledger.follow(rules);
        isFollowed ||= isNew;
      },
    };
    const first = await open(data, cut, (subject) => isFollowed && subject === rulesSubject("land"));
    const sale = await apply(first.registers, "transfer", give(owner.party, buyer), [owner, buyer, officer]);
    assert.deepEqual([sale.state, isSent], ["waiting", true]);
    await replaceOfficer(first.registers, stage);
    assert.deepEqual(officersOf(first.registers), [officer.party]);
    assert.equal(isFollowed, moment !== "nothing");
    await first.close();

    const second = await open(data, ledger);
    const { registers } = second;
    await until(async () => officersOf(registers).includes(stage.successor.party));
    assert.equal((await registers.getApplication("land", sale.application, anonymousViewer)).state, "registered");
    await second.close();
    await checkAgreement(stage, 3);
  });

test("a sale that the ledger has not accepted when an officer leaves waits for the next officer, even if somebody resends it", async (t) => {
  const stage = await prepare(t);
  const { data, ledger, owner, buyer, officer, successor } = stage;
  let isPaused = true;
  const slow: RegisterLedger = { ...ledger, send: async (...sent) => (isPaused ? away() : ledger.send(...sent)) };
  const { registers, close } = await open(data, slow);
  const sale = await apply(registers, "transfer", give(owner.party, buyer), [owner, buyer, officer]);
  assert.equal(sale.state, "waiting");
  await replaceOfficer(registers, stage);
  assert.deepEqual(officersOf(registers), [successor.party]);
  const told = await registers.getApplication("land", sale.application, anonymousViewer);
  assert.deepEqual([told.state, told.missing], ["waiting", [{ as: "officer" }]]);
  isPaused = false;
  assert.equal(ledger.replay(), 0);
  await approve(registers, sale, successor);
  await until(
    async () => (await registers.getApplication("land", sale.application, anonymousViewer)).state === "registered",
  );
  await close();
  await checkAgreement(stage, 3);
});

test("a judge who orders a sale names the restriction that it overrides, and the ledger receives that too", async (t) => {
  const stage = await prepare(t);
  const { data, ledger, owner, buyer, officer, successor, judge } = stage;
  const { registers, close } = await open(data, ledger);
  const restriction: Change[] = [{ verb: "add", kind: "restriction", party: successor.party }];
  assert.equal((await apply(registers, "restrict", restriction, [owner, officer])).state, "registered");
  const [{ id } = { id: "" }] = (await registers.getRecord("land", "1", anonymousViewer)).entries;
  const sale = await apply(registers, "carry-out-order", give(owner.party, buyer), [buyer, officer]);
  const order = async (lifts?: string[]): Promise<ApplicationState> => {
    const signed = writeApproval(await signApproval(hashOf(sale), judge, lifts));
    return registers.approve("land", sale.application, signed);
  };
  assert.equal((await order()).reason, "RESTRICTED");
  assert.equal((await order([id])).state, "registered");
  await close();
  await checkAgreement(stage, 4);
});

test("a register whose contract is gone moves to a new one once the office holders have approved", async (t) => {
  const stage = await prepare(t);
  const { data, owner, buyer, officer, senior } = stage;
  const ledger = createMemoryRegisterLedger("7b".repeat(20));
  const { registers, close } = await open(data, ledger);
  await until(async () => (await registers.listProposals("land")).length > 0);
  const [{ id, changes } = { id: "", changes: [] }] = await registers.listProposals("land");
  assert.deepEqual(changes, ["ledger: changed"]);
  for (const who of [officer, senior]) await registers.approveRules("land", id, writeApproval(await who.sign(id)));
  assert.ok(registers.getRules("land").text.includes(ledger.address.contract));
  const sale = await apply(registers, "transfer", give(owner.party, buyer), [owner, buyer, officer]);
  await until(
    async () => (await registers.getApplication("land", sale.application, anonymousViewer)).state === "registered",
  );
  await close();
  await checkAgreement({ ...stage, ledger }, 3);
});

test("a version that waits for a lost contract moves along with the register", async (t) => {
  const stage = await prepare(t);
  const { data, senior, successor } = stage;
  const first = await open(data, { ...stage.ledger, follow: async () => away() });
  const officials = { senior: [senior.party, successor.party], court: [] };
  const { id = "" } = (await first.registers.proposeOfficials("land", officials, settled)).proposal ?? {};
  const approveAll = async (registers: Registers, id: string): Promise<void> => {
    for (const who of [stage.officer, senior])
      await registers.approveRules("land", id, writeApproval(await who.sign(id)));
  };
  await approveAll(first.registers, id);
  await first.close();

  const ledger = createMemoryRegisterLedger("7b".repeat(20));
  const { registers, close } = await open(data, ledger);
  const findMove = async () => (await registers.listProposals("land")).find((proposal) => proposal.id !== id);
  await until(async () => (await findMove()) !== undefined);
  await approveAll(registers, (await findMove())?.id ?? "");

  const rules = parseRules(registers.getRules("land").text);
  await close();
  assert.deepEqual(
    [rules.ledger, rules.officials["senior"], rules.officials["court"]],
    [ledger.address, officials.senior, []],
  );
  assert.deepEqual(await Array.fromAsync(auditData({ data })), []);
});
