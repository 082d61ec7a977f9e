/**
 * Derives the registers from the log. It goes through the notary's own entries, takes each step's bytes from the store if
 * they have the entry's hash, and replays them under the rules then in force, with every signature checked.
 */

import {
  encodeHex,
  equalBytes,
  isAttestryError,
  leafHash,
  parseStatement,
  type Statement,
  sha256,
} from "@attestry/core";
import { credentialContentType } from "@attestry/core/credential";
import { outdatedContentType } from "@attestry/core/internal/proofs";
import {
  createReplay,
  type Erasure,
  erasureContentType,
  parseErasure,
  type RecordState,
  recordSubject,
  recordsOf,
  stepContentType,
} from "@attestry/core/register";
import type { NotaryState } from "@attestry/notary/internal/map";
import { parseHistoryStep } from "../model/history-step.ts";
import { parcelsOpenedBy, type RegisterStore } from "../store/register-store.ts";
import { openPaper, type PaperSources, recordOfPaper } from "../store/state/hidden-papers.ts";
import type { RegisterTally } from "../store/state/register-facts.ts";
import type { RuleFiles } from "../store/state/rule-files.ts";
import { scanEntries } from "../store/tables/step-queries.ts";
import { createReplayStore, type ReplayStore } from "./replay-store.ts";

export interface DerivedRegisters extends Disposable {
  readonly replayStore: ReplayStore;
  readonly tallies: ReadonlyMap<string, RegisterTally>;
  /** Oldest first. */
  readonly erasures: readonly { readonly erasure: Erasure; readonly body: Uint8Array; readonly entry: number }[];
  /** Entries whose step or erasure the store lacks, or whose step the rules did not allow. */
  readonly invalidEntries: readonly { readonly entry: number; readonly subject: string; readonly reason: string }[];
}

export interface ReplayDeps extends Pick<PaperSources, "readBlindingSecret"> {
  readonly notaryState: NotaryState;
  readonly rules: RuleFiles;
  readonly store: RegisterStore;
  /** Called after each run of entries, with the index of the next one. */
  readonly onProgress?: (index: number) => void;
}

/** @throws FATAL_CORRUPT when the log itself is damaged; UNAVAILABLE_STORAGE */
export async function deriveRegisters({
  notaryState,
  rules,
  store,
  readBlindingSecret,
  onProgress,
}: ReplayDeps): Promise<DerivedRegisters> {
  using resources = new DisposableStack();
  const replayStore = resources.use(createReplayStore());
  const tallies = new Map<string, RegisterTally>();
  const erasures: DerivedRegisters["erasures"][number][] = [];
  const invalidEntries: DerivedRegisters["invalidEntries"][number][] = [];

  function putRecord(
    register: string,
    number: string,
    recordState: RecordState | undefined,
    subjects: readonly string[],
  ): void {
    const previous = replayStore.readRecord(register, number);
    const hasOwnEntry = previous?.hasOwnEntry === true || subjects.includes(recordSubject(register, number));
    replayStore.putRecord(register, { number, state: recordState, hasOwnEntry });
    addToTally(register, { recordCount: previous === undefined ? 1 : 0, lastApplicationNumber: 0 });
  }

  function addToTally(register: string, { recordCount, lastApplicationNumber }: RegisterTally): void {
    const previous = tallies.get(register) ?? { recordCount: 0, lastApplicationNumber: 0 };
    tallies.set(register, {
      recordCount: previous.recordCount + recordCount,
      lastApplicationNumber: Math.max(previous.lastApplicationNumber, lastApplicationNumber),
    });
  }

  async function addStep(
    entryIndex: number,
    { subject, also = [] }: Statement,
    bytes: Uint8Array | undefined,
  ): Promise<void> {
    const subjects = [subject, ...also];
    if (bytes === undefined) {
      invalidEntries.push({ entry: entryIndex, subject, reason: "Its step is missing." });
      for (const { register, record } of subjects.flatMap((stepSubject) => parseSubject(stepSubject) ?? []))
        putRecord(register, record, undefined, subjects);
      return;
    }
    const { registeredStep, parsedStep } = parseHistoryStep({ number: 0, step: bytes, entry: entryIndex });
    const { register, at } = parsedStep;
    addToTally(register, { recordCount: 0, lastApplicationNumber: at.number });
    const touchedNumbers = [...new Set(recordsOf(parsedStep))];
    const overlappingTitles = parcelsOpenedBy(parsedStep).flatMap((parcel) => replayStore.listTitles(register, parcel));
    const knownRecords = [...new Set([...touchedNumbers, ...overlappingTitles])].flatMap(
      (number) => replayStore.readRecord(register, number) ?? [],
    );
    const loggedFiles = rules.get(register) ?? [];
    const files = loggedFiles === "damaged" ? [] : loggedFiles;
    const rulesInForce = files.findLast((file) => file.entryIndex < entryIndex);
    let updatedRecords: RecordState[] = [];
    try {
      if (rulesInForce === undefined) throw new ReplayError("Its rules are missing.");
      if (knownRecords.some(({ state, number }) => state === undefined && touchedNumbers.includes(number)))
        throw new ReplayError("An earlier step of its records is broken.");
      if (replayStore.readStep(register, at.number) !== undefined)
        throw new ReplayError("Another step has its number.");
      const states = knownRecords
        .flatMap((derivedRecord) => derivedRecord.state ?? [])
        .sort((a, b) => a.changed.number - b.changed.number);
      const replay = createReplay(
        files.map((file) => file.rules),
        states,
      );
      await replay.addParsed(registeredStep, parsedStep, rulesInForce.rules);
      updatedRecords = touchedNumbers
        .flatMap((number) => replay.records.get(number) ?? [])
        .filter(({ changed }) => changed.number === at.number);
    } catch (error) {
      if (!(error instanceof ReplayError) && !isAttestryError(error)) throw error;
      invalidEntries.push({ entry: entryIndex, subject, reason: error.message });
      for (const number of touchedNumbers) putRecord(register, number, undefined, subjects);
      return;
    }
    replayStore.putStep(register, at.number, encodeHex(sha256(registeredStep.step)));
    for (const record of updatedRecords) putRecord(register, record.number, record, subjects);
  }

  async function addExtract(entryIndex: number, loggedStatement: Statement): Promise<void> {
    const statement = await openPaper({ issuer: { notaryState }, readBlindingSecret }, loggedStatement);
    const { register, record } = recordOfPaper(statement) ?? {};
    if (register === undefined || record === undefined) return;
    const version = statement.extract?.version ?? replayStore.readRecord(register, record)?.state?.version ?? 0;
    replayStore.addExtract({ entry: entryIndex, leafHash: leafHash(statement.entry), register, record, version });
  }

  for await (const { from, entries } of notaryState.log.scan(0)) {
    let storedBytes: Map<number, Uint8Array> | undefined; // most runs of entries have nothing of registers
    const bytesOf = async (index: number, { digest }: Statement): Promise<Uint8Array | undefined> => {
      storedBytes ??= new Map(
        (await scanEntries(store, from - 1, entries.length)).map(({ entry, bytes }) => [entry, bytes]),
      );
      const bytes = storedBytes.get(index);
      return bytes instanceof Uint8Array && equalBytes(sha256(bytes), digest) ? bytes : undefined;
    };
    for (const [offset, bytes] of entries.entries()) {
      const index = from + offset;
      const statement = parseIfByNotary(notaryState, bytes);
      if (statement === undefined) continue;
      const { contentType, relation, subject } = statement;
      const isDocument = contentType === credentialContentType || contentType === "application/pdf";
      if (statement.extract !== undefined || isDocument) await addExtract(index, statement);
      else if (contentType === outdatedContentType && relation !== undefined)
        replayStore.removeExtract(relation.target);
      else if (
        (contentType !== stepContentType && contentType !== erasureContentType) ||
        !(await notaryState.isValidEvent({ index, statement }))
      )
        continue;
      else if (contentType === stepContentType) await addStep(index, statement, await bytesOf(index, statement));
      else {
        const body = await bytesOf(index, statement);
        if (body === undefined) invalidEntries.push({ entry: index, subject, reason: "Its erasure is missing." });
        else erasures.push({ erasure: parseErasure(body), body, entry: index });
      }
    }
    onProgress?.(from + entries.length);
  }
  const ownedResources = resources.move();
  return { replayStore, tallies, erasures, invalidEntries, [Symbol.dispose]: () => ownedResources.dispose() };
}

class ReplayError extends Error {}

/** Parses a subject `register:NAME/RECORD`, as `recordSubject` writes it. */
function parseSubject(subject: string): { readonly register: string; readonly record: string } | undefined {
  const [, register, record] = /^register:([^/]+)\/(.+)$/s.exec(subject) ?? [];
  return register === undefined || record === undefined ? undefined : { register, record };
}

/** A register's entry has such a subject, or the header of hidden claims. */
const registerMarks = ["register:", "attestry/hidden"].map((mark) => Buffer.from(mark));

/** Parses the entry if it is the notary's own. Most entries are about files, and are skipped without parsing. */
function parseIfByNotary(state: NotaryState, entry: Uint8Array): Statement | undefined {
  const bytes = Buffer.from(entry.buffer, entry.byteOffset, entry.length);
  if (!registerMarks.some((mark) => bytes.includes(mark))) return undefined;
  const statement = parseStatement(entry);
  return state.isNotaryKey(statement.key.thumbprint) ? statement : undefined;
}
