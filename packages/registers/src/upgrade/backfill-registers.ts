/**
 * A one-time upgrade: writes facts to the log for registers that an earlier version stored. Records, parcels, erasures
 * and extracts are derived from the log and not read from their rows, so an edit made before the upgrade is refused
 * like any other. A run that is interrupted starts again, and skips the facts that the log already has.
 */

import { encodeUtf8 } from "@attestry/core";
import { recordSubject, rulesContentType, rulesSubject } from "@attestry/core/register";
import { digestOf, factNameOf } from "@attestry/notary/internal/collections";
import type { NotaryState } from "@attestry/notary/internal/map";
import { type DerivedRegisters, deriveRegisters } from "../derive/derive-registers.ts";
import type { DerivedRecord } from "../derive/replay-store.ts";
import type { RegisterItemChange } from "../store/register-store.ts";
import { type BlindingSecret, blindingSubject } from "../store/state/blinding.ts";
import { createEndingEntry, replaced } from "../store/state/paper-endings.ts";
import { createStateEntry } from "../store/state/register-entries.ts";
import {
  encodeTally,
  encodeValueStatus,
  hashesWithValues,
  registersSubject,
  stateContentType,
  tallyFactName,
  toStoredItem,
  valueFactName,
} from "../store/state/register-facts.ts";
import type { RegisterLogWriter } from "../store/state/register-log-writer.ts";
import type { LoggedRuleFile, RuleFiles } from "../store/state/rule-files.ts";
import type { RegistersStartDeps } from "../store/state/start-registers.ts";
import { hasOwnRows } from "../store/tables/item-kinds.ts";
import { readSecrets } from "../store/tables/secret-queries.ts";
import { readVerifiedApplicationItems } from "./read-verified-application-items.ts";
import { underivedValue } from "./underived-records.ts";

export interface BackfillDeps extends RegistersStartDeps {
  readonly blinding: BlindingSecret;
  readonly logWriter: RegisterLogWriter;
}

/** A fact's first value, and the rows that go with it. */
interface InitialFact {
  readonly name: string;
  readonly value: Uint8Array;
  readonly change?: RegisterItemChange;
}

const doneSubject = "registers adopted";

/**
 * Whether registers must be backfilled: the log has registers that are older than its facts, and the upgrade has not
 * finished.
 */
export async function needsBackfill(state: NotaryState, rules: RuleFiles): Promise<boolean> {
  if ((await state.listEventIndexes(stateContentType, doneSubject)).length > 0) return false;
  const [blindingIndex = Number.POSITIVE_INFINITY] = await state.listEventIndexes(stateContentType, blindingSubject);
  const ruleIndexes = await Promise.all(
    [...rules.keys()].map((name) => state.listEventIndexes(rulesContentType, rulesSubject(name))),
  );
  return ruleIndexes.some(([firstIndex = blindingIndex]) => firstIndex < blindingIndex);
}

/**
 * Call it under the write lock, with nothing pending.
 * @param rules the rule files by register; none may be damaged
 * @throws as `RegisterLogWriter.write`, `deriveRegisters`
 */
export async function backfillRegisters(
  deps: BackfillDeps,
  rules: ReadonlyMap<string, readonly LoggedRuleFile[]>,
): Promise<void> {
  const { store, issuer, logger, onProgress = () => {} } = deps;
  await deps.blinding.findOrCreateFactStore(issuer);
  logger.warn("the registers are being derived from the log; this happens once");
  using derived = await deriveRegisters({
    notaryState: issuer.notaryState,
    rules,
    store,
    readBlindingSecret: deps.blinding.readSecret,
    onProgress,
  });
  for (const { entry, reason } of derived.invalidEntries)
    logger.error({ entry, why: reason }, "a step of a register does not follow from the log");
  for (const [register, files] of rules) await backfillRegister(deps, derived, register, files);
  await issuer.register(encodeUtf8(doneSubject), { contentType: stateContentType, subject: doneSubject });
  logger.warn("the registers now rest on the log");
}

async function backfillRegister(
  deps: BackfillDeps,
  derived: DerivedRegisters,
  register: string,
  ruleFiles: readonly LoggedRuleFile[],
): Promise<void> {
  const { store, issuer } = deps;
  const { replayStore } = derived;
  const writeFacts = (initialFacts: readonly InitialFact[]): Promise<void> =>
    writeInitialFacts(deps, register, initialFacts);
  const erasures = derived.erasures.filter(({ erasure }) => erasure.register === register);
  await writeFacts(
    erasures.flatMap(({ erasure }) =>
      erasure.digests.map((hash) => ({ name: valueFactName(hash), value: encodeValueStatus("erased") })),
    ),
  );
  const erasuresByRecord = [...Map.groupBy(erasures, ({ erasure }) => erasure.record)];
  await writeFacts(
    erasuresByRecord.map(([id, recordErasures]) =>
      toInitialFact({ kind: "erasures", register, id, value: recordErasures.map(({ body }) => body) }),
    ),
  );
  for (const records of replayStore.listRecords(register)) await backfillRecords(deps, derived, register, records);
  for (const parcels of replayStore.listParcels(register))
    await writeFacts(parcels.map(([id, value]) => toInitialFact({ kind: "titles", register, id, value })));
  const tally = derived.tallies.get(register) ?? { recordCount: 0, lastApplicationNumber: 0 };
  let { lastApplicationNumber } = tally;
  for await (const changes of readVerifiedApplicationItems({ store, issuer, replayStore, register, ruleFiles })) {
    await writeFacts(changes.map(toInitialFact));
    for (const { kind, id } of changes)
      if (kind === "application") lastApplicationNumber = Math.max(lastApplicationNumber, Number(id));
  }
  await writeFacts([{ name: tallyFactName(register), value: encodeTally({ ...tally, lastApplicationNumber }) }]);
  const claims = { contentType: stateContentType, subject: rulesSubject(register), also: [registersSubject] };
  await issuer.register(encodeUtf8(register), claims);
}

async function backfillRecords(
  deps: BackfillDeps,
  { replayStore }: DerivedRegisters,
  register: string,
  records: readonly DerivedRecord[],
): Promise<void> {
  const { store, issuer, logWriter } = deps;
  const initialFacts: InitialFact[] = [];
  const outdatedEntries = [];
  for (const { number: id, state } of records) {
    const item = { kind: "record", register, id } as const;
    initialFacts.push({ name: factNameOf(item), value: state === undefined ? underivedValue : digestOf(state) });
    if (state === undefined) issuer.notaryState.log.mismatches.report(toStoredItem(item));
    const extracts = replayStore.listExtracts(register, id);
    const value = extracts.filter(({ version }) => version >= (state?.since ?? 0));
    if (value.length > 0) initialFacts.push(toInitialFact({ kind: "extracts", register, id, value }));
    outdatedEntries.push(
      ...extracts
        .filter((extract) => !value.includes(extract))
        .map((extract) => createEndingEntry(recordSubject(register, id), extract, replaced)),
    );
  }
  // The log never recorded which values were supplied, so a value that is missing now counts as withheld.
  const hashes = records.flatMap(({ state }) => (state === undefined ? [] : hashesWithValues(state)));
  const storedSecrets = await readSecrets(store, hashes);
  for (const hash of hashes)
    if (!storedSecrets.has(hash))
      initialFacts.push({ name: valueFactName(hash), value: encodeValueStatus("withheld") });
  if (outdatedEntries.length > 0) await logWriter.write({ entries: outdatedEntries });
  await writeInitialFacts(deps, register, initialFacts);
  // A record that was opened by a split, and has no step of its own, is not the subject of any entry. So entries that
  // name these records are added; otherwise the log would prove that they do not exist.
  const unnamedSubjects = records
    .filter(({ hasOwnEntry }) => !hasOwnEntry)
    .map(({ number }) => recordSubject(register, number));
  const entries = Array.from({ length: Math.ceil(unnamedSubjects.length / maxSubjectsPerEntry) }, (_, index) => {
    const entry = createStateEntry(register, { changes: [], facts: [] });
    return {
      ...entry,
      about: {
        ...entry.about,
        also: unnamedSubjects.slice(index * maxSubjectsPerEntry, (index + 1) * maxSubjectsPerEntry),
      },
    };
  });
  if (entries.length > 0) await logWriter.write({ entries });
}

/** The most records that one entry names, since a subject can take 2 kB and an entry is limited to 64 kB. */
const maxSubjectsPerEntry = 25;

function toInitialFact(change: RegisterItemChange): InitialFact {
  return { name: factNameOf(change), value: digestOf(change.value), ...(hasOwnRows(change) && { change }) };
}

/** Writes the facts that have no value yet. Of several with the same name, the first is used. */
async function writeInitialFacts(
  { issuer, blinding, logWriter }: BackfillDeps,
  register: string,
  candidates: readonly InitialFact[],
): Promise<void> {
  const initialFacts = [...new Map(candidates.toReversed().map((fact) => [fact.name, fact])).values()];
  const facts = await blinding.findOrCreateFactStore(issuer);
  const existingFacts = await facts.read(initialFacts.map(({ name }) => name));
  const unloggedFacts = initialFacts.filter((_, index) => existingFacts[index]?.version === 0);
  if (unloggedFacts.length === 0) return;
  const changes = unloggedFacts.flatMap(({ change }) => change ?? []);
  const newFacts = unloggedFacts.map(({ name, value }) => facts.nextVersion({ name, version: 0 }, value));
  await logWriter.write({ entries: [createStateEntry(register, { changes, facts: newFacts })] });
}
