/**
 * Proposes the mark "deceased" on the birth that a registered death matches, and its removal if the death is revoked or
 * corrected to another person. A proposal is an application by the notary, which a registrar approves or refuses.
 * Nothing else is stored: each start goes through all deaths once, so none is missed that was imported, or registered
 * just before a crash.
 */
import { createChangeDraft } from "@attestry/core/internal/draft";
import { correctionReasonField, encodeMistake } from "@attestry/core/internal/register";
import type { RecordState } from "@attestry/core/register";
import { yieldToRequests } from "@attestry/platform/internal/system";
import { applyAsNotary, endApplication } from "../applications/application-actions.ts";
import { readNamedValues } from "../records/field-values.ts";
import type { RegisterStore } from "../store/register-store.ts";
import { createIndexUpdater } from "../store/state/index-updater.ts";
import type { ReadContext, RegisterContext, WriteLock } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import {
  canMarkDeaths,
  type DeathPlan,
  dateOfDeathField,
  deathLinkKind,
  findSamePerson,
  linkTargetOf,
  type Proposal,
  planProposals,
  recordsDeaths,
} from "./match-death.ts";

export interface DeathMatcher {
  /** Makes and withdraws the proposals that are due. It costs little while the log stays as it is. */
  run(logSize: number): Promise<void>;
  /** Also ends a run that is under way. */
  close(): Promise<void>;
}

/** The most deaths that wait for a registrar at once, so that an import of old deaths does not bury the day's work. */
const maxOpenDeaths = 25;

export function createDeathMatcher(context: RegisterContext, store: RegisterStore): DeathMatcher {
  const { ruleBook, reader } = context;
  let matchedLogSize: number | undefined;
  /** By register, the versions of the records to look at, by number. A death stays among them until it is decided. */
  const dueRecords = createIndexUpdater<Map<string, number>>(
    store,
    () => new Map(),
    async (versions, records) => {
      for (const { number, version } of records) versions.set(number, version);
      matchedLogSize = undefined; // a record's row may come after its entry in the log
    },
  );
  const scannedBirthRegisters = new Set<string>();
  const openDeaths = new Set<string>();
  let isClosed = false;

  /** If an index is not ready, it ends early, and the next run goes on. Each step returns false in that case. */
  async function run(logSize: number): Promise<void> {
    const [birthRegisters, deathRegisters] = [listRegisters(canMarkDeaths), listRegisters(recordsDeaths)];
    if (birthRegisters.length === 0 || deathRegisters.length === 0) return;

    if (!(await runWhileTrue([...birthRegisters, ...deathRegisters], dueRecords.catchUp))) return;
    if (matchedLogSize === logSize) return;

    if (!(await runWhileTrue(birthRegisters, (register) => addDeathsOfChangedBirths(register, deathRegisters)))) return;
    if (!(await context.searchIndex.catchUp())) return;

    if (!(await runWhileTrue(deathRegisters, (register) => settleDueDeaths(register, birthRegisters)))) return;
    matchedLogSize = logSize;
  }

  function listRegisters(fits: typeof recordsDeaths): string[] {
    return ruleBook.registers.filter((name) => ruleBook.history(name).length > 0 && fits(ruleBook.current(name).rules));
  }

  /** A birth may come after its death, by an import or a correction. The first pass over all deaths covers the rest. */
  async function addDeathsOfChangedBirths(register: string, deathRegisters: readonly string[]): Promise<boolean> {
    const numbers = dueRecords.currentIndexOf(register);
    if (!scannedBirthRegisters.has(register)) numbers.clear();
    scannedBirthRegisters.add(register);

    for (const number of numbers.keys()) {
      if (isClosed) return false;
      for (const birth of await reader.readIntactRecords(register, [number])) await addDeathsOf(birth, deathRegisters);
      numbers.delete(number);
      await yieldToRequests();
    }
    return true;
  }

  async function addDeathsOf(birth: RecordState, deathRegisters: readonly string[]): Promise<void> {
    for (const register of deathRegisters) {
      const found = await findSamePerson(context, register, birth).catch(skipMismatch(undefined));
      for (const death of found?.records ?? []) dueRecords.currentIndexOf(register).set(death.number, death.version);
    }
  }

  /** The deaths that wait for a registrar come first, since a decided one makes room for another. */
  function settleDueDeaths(register: string, birthRegisters: readonly string[]): Promise<boolean> {
    const { waiting = [], other = [] } = Object.groupBy(dueRecords.currentIndexOf(register).keys(), (number) =>
      openDeaths.has(`${register}/${number}`) ? "waiting" : "other",
    );
    return runWhileTrue([...waiting, ...other], (number) => settleDueDeath(register, number, birthRegisters));
  }

  async function settleDueDeath(register: string, number: string, birthRegisters: readonly string[]): Promise<boolean> {
    if (isClosed) return false;
    const versions = dueRecords.currentIndexOf(register);
    const key = `${register}/${number}`;

    // A death that is registered with its first step was imported. Only imported deaths wait for room, so today's
    // deaths are never held up by them.
    if (versions.get(number) === 1 && openDeaths.size >= maxOpenDeaths && !openDeaths.has(key)) return true;

    const [death] = await reader.readIntactRecords(register, [number]);
    const outcome = death && (await settleDeath(context, birthRegisters, death).catch(skipMismatch(undefined)));
    if (outcome === "unknown") return false;

    if (outcome === "open") openDeaths.add(key);
    else {
      openDeaths.delete(key);
      versions.delete(number);
    }
    await yieldToRequests();
    return true;
  }

  return {
    run,
    close() {
      isClosed = true;
      return dueRecords.close();
    },
  };
}

/** Runs `step` for one item after another. Returns false as soon as a step does. */
async function runWhileTrue(items: readonly string[], step: (item: string) => Promise<boolean>): Promise<boolean> {
  for (const item of items) if (!(await step(item))) return false;
  return true;
}

/** `unknown` while a register of births cannot be searched completely. */
async function settleDeath(
  context: RegisterContext,
  birthRegisters: readonly string[],
  death: RecordState,
): Promise<"open" | "settled" | "unknown"> {
  let isOpen = false;
  for (const register of birthRegisters) {
    const { records: matches, isComplete } = await findSamePerson(context, register, death);
    if (!isComplete) return "unknown";
    const readPlan = async (source: ReadContext): Promise<DeathPlan> => {
      const births = await source.reader.readRecords(
        register,
        matches.map(({ number }) => number),
      );
      return planProposals(source, register, death, births, (await source.reader.findWaiting(register)).knownItems);
    };
    const plan = await readPlan(context);
    isOpen ||= plan.isOpen;
    if (plan.missing.length + plan.obsolete.length === 0) continue;
    await context.transact(async (tx) => {
      const { missing, obsolete } = await readPlan(tx);
      for (const application of obsolete)
        await endApplication(tx, application, "WITHDRAWN", `The record ${death.number} no longer calls for this.`);
      for (const proposal of missing) await propose(tx, death, proposal);
    });
  }
  return isOpen ? "open" : "settled";
}

/** The mark's text is the date of death, which the registrar reads in the application. Certificates leave it out. */
async function propose(tx: WriteLock, death: RecordState, { birth, name, change, cancels }: Proposal): Promise<void> {
  const { register, number: record, version } = birth;
  const { rules } = await tx.beginRegister(register);
  const text = (await readNamedValues(tx, death, [dateOfDeathField]))[dateOfDeathField];
  const { values, addEntry, addLink, setField } = createChangeDraft();
  const changes = change.verb === "add" ? addEntry({ kind: change.kind }, { text }, false) : [change];
  const instruments = cancels === undefined ? [] : [encodeMistake({ application: cancels, isCanceled: true })];
  if (cancels !== undefined)
    changes.push(setField(correctionReasonField, `The death ${death.number} was revoked, or is somebody else's.`));

  const about = { register, rules: rules.hash, record, version, name, at: { number: 0, time: 0 } };
  const link = addLink(deathLinkKind, linkTargetOf(death), false);
  await applyAsNotary(tx, { ...about, change: [...changes, link], instruments, applicant: tx.notaryParty }, values);
}
