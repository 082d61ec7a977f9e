/**
 * The one way to change the state of registers. Only a `WriteLock` has these methods (`RegisterContext.transact`). Each
 * change is in the log, with the facts about its rows, before the rows are written.
 */

import { encodeUtf8, sha256 } from "@attestry/core";
import type { KeyedLock } from "@attestry/core/lock";
import {
  erasureContentType,
  logSubjectOf,
  parseErasure,
  parseOrder,
  parseRules,
  type RegisterParty,
  rulesContentType,
  rulesSubject,
} from "@attestry/core/register";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import { createDraft, type ItemId, type ReadSet } from "@attestry/notary/internal/collections";
import type { Fact } from "@attestry/notary/internal/map";
import {
  type ApplicationNote,
  byTime,
  type EncryptedSecret,
  type ItemKind,
  type ItemValues,
  type Objection,
  type RegisterStore,
  type StoredExtract,
  type StoredOrder,
  type StoredProposal,
} from "../register-store.ts";
import { dropUnlogged, dropUnsignedBefore } from "../tables/application-queries.ts";
import { loadItemStorage } from "../tables/item-kinds.ts";
import { putUnsignedApplication } from "../tables/pending-entries.ts";
import {
  type ApplicationStatus,
  encodeApplication,
  isDecided,
  isPending,
  type RegisterApplication,
  transition,
  unsignedSealContentOf,
} from "./application-state.ts";
import type { BlindingSecret } from "./blinding.ts";
import { draftValueStatuses, hashesOf } from "./checked-secrets.ts";
import { draftApplication, draftSteps, listValueHashesToLock, type NewStep } from "./draft-changes.ts";
import { lastSkippedApplicationOf, type NumberGap } from "./gap-store.ts";
import { findNextNumber, type Numbering } from "./numbering.ts";
import { createEndingEntry, type PaperEnding } from "./paper-endings.ts";
import { createStateEntry, type DraftEntry } from "./register-entries.ts";
import { registersSubject, rulesFactName } from "./register-facts.ts";
import type { RegisterLogWriter } from "./register-log-writer.ts";
import { type RegisterDraft, type RegisterProver, updateDraft } from "./register-prover.ts";
import type { RegisterReader } from "./register-reader.ts";
import type { RuleBook, RuleFile, RuleWriter } from "./rule-book.ts";
import { draftSubscriptions, draftUnsubscribe, type FollowRequest } from "./subscriptions.ts";

/**
 * All methods throw the errors of `RegisterLogWriter.write`, and UNAVAILABLE_MISMATCH if an item that they must change
 * does not match the log.
 */
export interface RegisterWriter {
  /** The numbers that the register must not give out, since a restore may have lost their use. */
  readGaps(register: string): Promise<readonly NumberGap[]>;
  /** The register's next application number. It is used up only by an application or step that has it. */
  nextApplicationNumber(register: string): Promise<number>;
  /** Calls `use` with the next application number. Concurrent changes each get a different number. */
  withNextNumber<T>(register: string, use: (number: number) => Promise<T>): Promise<T>;
  /**
   * Stores the application, new or not, in its next state, and returns it.
   * @param secrets for a new application, the values behind its step's hashes. They become permanent once it is
   *   registered, and are deleted if it is refused.
   * @throws CONFLICT_EXISTS when the new state cannot follow the present one
   */
  putApplication(
    application: RegisterApplication,
    status: ApplicationStatus,
    secrets?: readonly EncryptedSecret[],
  ): Promise<RegisterApplication>;
  /** Adds a note to an application that is in the log, whatever its state, and returns the application. */
  addNote(application: RegisterApplication, note: ApplicationNote): Promise<RegisterApplication>;
  /** Deletes unsigned applications from before that time, with their values. Runs at most once a minute. */
  dropUnsigned(beforeTime: number): Promise<void>;
  /** Deletes those of these applications that are not in the log, with their values. Returns how many. */
  dropUnlogged(register: string, numbers: readonly number[]): Promise<number>;
  /** Adds the objection, or replaces that party's earlier objection. */
  putObjection(objection: Objection): Promise<void>;
  /** Inserts or replaces the court order. */
  putOrder(order: StoredOrder): Promise<void>;
  /**
   * Calls `use` while no other change stores a name for these keys. Otherwise two steps could both find a key
   * without a name, and the second would replace the name that the first has logged.
   */
  withNamesLocked<T>(parties: readonly RegisterParty[], use: () => Promise<T>): Promise<T>;
  /** Registers steps in the log. They change their records, and their applications become `registered`. */
  registerSteps(steps: readonly NewStep[], secrets?: readonly EncryptedSecret[]): Promise<void>;
  /** Registers the hash of the erasure (`encodeErasure`), then deletes its values. Returns the log entry. */
  eraseValues(body: Uint8Array): Promise<number>;

  /** Returns the rule file in force, and registers it first if the log lacks it. See `RuleWriter.begin`. */
  beginRegister(register: string): Promise<RuleFile>;
  /** Puts a rule file in force. */
  putRules(register: string, text: string): Promise<RuleFile>;
  putProposal(proposal: StoredProposal): Promise<void>;
  dropProposals(register: string, keptProposals: readonly StoredProposal[]): Promise<void>;

  /**
   * Records an extract, so that it is marked as outdated when its record changes. Return the extract only after this.
   * @param codeFact the name of a fact that is to lead to its entry (`codeFactName`)
   */
  addExtract(extract: StoredExtract, codeFact?: string): Promise<void>;
  /** Ends these papers of one record in the log, without a step. */
  endExtracts(extracts: readonly StoredExtract[], ending: PaperEnding): Promise<void>;
  /** Begins subscriptions to alerts, or lets them follow further records. The write lock must cover those records. */
  addSubscriptions(register: string, requests: readonly FollowRequest[]): Promise<void>;
  /** Ends the subscription, if it has not ended already. The write lock must cover all registers. */
  endSubscription(register: string, id: string): Promise<void>;
}

/** The dependencies that all writers of a notary share. */
export interface RegisterWriterDeps {
  readonly store: RegisterStore;
  readonly logWriter: RegisterLogWriter;
  readonly blinding: BlindingSecret;
  readonly issuer: NotaryIssuer;
  readonly ruleBook: RuleBook & RuleWriter;
  readonly numbering: Numbering;
  readonly readGaps: RegisterWriter["readGaps"];
  /** Locks by hash of a name or value, since steps on different records may supply the same one. */
  readonly valueLocks: KeyedLock<string>;
  /** The time up to which unsigned applications have been deleted. */
  readonly unsignedCleanup: { deletedBefore: number };
  /** Called after each change of an application has been logged and stored. */
  readonly onApplication?: (register: string, number: number) => void;
  /** Called after each step or erasure of a record. */
  readonly onRecordChanged?: (register: string, number: string) => void;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

/** The prover, read set and reader of one `WriteLock`. */
export interface WriteLockReads {
  readonly prover: RegisterProver;
  readonly readSet: ReadSet;
  readonly reader: RegisterReader;
}

export function createRegisterWriter(
  deps: RegisterWriterDeps,
  { prover, readSet, reader }: WriteLockReads,
): RegisterWriter {
  const { store, logWriter, blinding, issuer, ruleBook, numbering, valueLocks, now } = deps;
  const rulesOf = (register: string) => ruleBook.current(register).rules;

  async function write(
    buildEntries: (draft: RegisterDraft) => Promise<readonly DraftEntry[]>,
    secrets?: readonly EncryptedSecret[],
  ): Promise<number | undefined> {
    const draft = createDraft(prover, readSet, await blinding.findOrCreateFactStore(issuer), await loadItemStorage());
    const entries = await buildEntries(draft);
    const index = entries.length === 0 ? undefined : await logWriter.write({ entries, secrets });
    draft.commit();
    for (const { register, application, needsNoPadding } of entries)
      if (application !== undefined && !needsNoPadding) deps.onApplication?.(register, application);
    return index;
  }

  /** Logs a change that has no document of its own. A change without effect gets no entry. */
  async function writeState(
    register: string,
    change: (draft: RegisterDraft) => Promise<void>,
    application?: number,
  ): Promise<void> {
    await write(async (draft) => {
      await change(draft);
      const drafted = draft.takeChanges();
      return drafted.facts.length === 0 ? [] : [createStateEntry(register, drafted, application)];
    });
  }

  function withTimes(application: RegisterApplication): RegisterApplication {
    const isSigned = isPending(application) || application.state === "registered";
    const { signedAt = isSigned ? now() : undefined, decidedAt = isDecided(application) ? now() : undefined } =
      application;
    return { ...application, signedAt, decidedAt };
  }

  const nextApplicationNumber = async (register: string): Promise<number> =>
    findNextNumber(store, reader, register, lastSkippedApplicationOf(await deps.readGaps(register)));

  async function writeRules(register: string, text: string): Promise<void> {
    const body = encodeUtf8(text);
    const about = { contentType: rulesContentType, subject: rulesSubject(register), also: [registersSubject] };
    const entry = {
      kind: "rules",
      register,
      number: parseRules(text).version,
      body,
      after: [],
      about,
      needsNoPadding: true,
    } as const;
    await write(async (draft) => {
      draft.addFact((await prover.readFacts([rulesFactName(register)]))[0] as Fact, sha256(body));
      return [{ ...entry, ...draft.takeChanges() }];
    });
  }

  /** Changes an item that no other depends on. */
  const updateItem = <K extends ItemKind>(item: ItemId<K>, updateValue: (value?: ItemValues[K]) => ItemValues[K]) =>
    writeState(item.register, (draft) => updateDraft(draft, item, updateValue));

  return {
    readGaps: deps.readGaps,
    nextApplicationNumber,
    withNextNumber: (register, use) => numbering.withNumber(register, () => nextApplicationNumber(register), use),
    async putApplication(application, status, secrets = []) {
      const { register, number, supplied } = application;
      const nextApplication = withTimes({
        ...transition(application, status),
        supplied: [...supplied, ...hashesOf(secrets)],
      });
      const [loggedItem] = await prover.readItems("application", register, [String(number)]);
      if (nextApplication.state === "received" && loggedItem?.value === undefined) {
        const row = encodeApplication(nextApplication);
        const seal = await issuer.seal(unsignedSealContentOf(row));
        // A full disk may refuse the rows only at the commit. Whoever read them back would take that for tampering.
        await store.durably(() => putUnsignedApplication(store, row, seal, secrets));
      } else await writeState(register, (draft) => draftApplication(draft, nextApplication), number);
      return nextApplication;
    },
    async addNote(application, note) {
      const nextApplication = { ...application, notes: [...(application.notes ?? []), note] };
      await writeState(application.register, (draft) => draftApplication(draft, nextApplication), application.number);
      return nextApplication;
    },
    async dropUnsigned(beforeTime) {
      if (beforeTime < deps.unsignedCleanup.deletedBefore + 60) return;
      deps.unsignedCleanup.deletedBefore = beforeTime;
      await dropUnsignedBefore(store, beforeTime);
    },
    dropUnlogged: (register, numbers) => dropUnlogged(store, register, numbers),
    putObjection(objection) {
      const { register, application, party } = objection;
      const withObjection = (objections: readonly Objection[] = []): Objection[] =>
        [...objections.filter((existing) => existing.party !== party), objection].sort(
          byTime((existing) => existing.party),
        );
      const item = { kind: "objections", register, id: String(application) } as const;
      return writeState(register, (draft) => updateDraft(draft, item, withObjection), application);
    },
    putOrder: (order) =>
      writeState(order.register, async (draft) => {
        const { register, number } = order;
        await updateDraft(draft, { kind: "order", register, id: number }, () => order);
        for (const id of parseOrder(order.body).records)
          await updateDraft(draft, { kind: "orders", register, id }, (orderNumbers = []) =>
            [...new Set([...orderNumbers, number])].sort(),
          );
      }),
    withNamesLocked: (parties, use) =>
      valueLocks.run(
        parties.map((party) => `name of ${party}`),
        use,
      ),
    async registerSteps(steps, secrets = []) {
      const status = { state: "registered", code: "ALLOWED", message: "" } as const;
      const registeredSteps = steps.map(({ application, ...step }) => ({
        ...step,
        application: application && withTimes(transition(application, status)),
      }));
      await valueLocks.run(listValueHashesToLock(steps, secrets), () =>
        write((draft) => draftSteps({ draft, prover, rulesOf, store }, registeredSteps, secrets), secrets),
      );
      for (const { register, number } of steps.flatMap(({ recordsAfter }) => recordsAfter))
        deps.onRecordChanged?.(register, number);
    },
    async eraseValues(body) {
      const { register, record, digests } = parseErasure(body);
      const about = { contentType: erasureContentType, subject: logSubjectOf(rulesOf(register), record) };
      const draftErasure = async (draft: RegisterDraft): Promise<DraftEntry[]> => {
        await draftValueStatuses(prover, draft, digests, () => "erased");
        await updateDraft(draft, { kind: "erasures", register, id: record }, (erasures = []) => [...erasures, body]);
        return [{ kind: "erasure", register, number: 0, body, after: [], about, ...draft.takeChanges() }];
      };
      const index = await store.durably(() => write(draftErasure));
      deps.onRecordChanged?.(register, record);
      await store.purge();
      return index as number;
    },

    beginRegister: (register) => ruleBook.begin(register, writeRules),
    putRules: (register, text) => ruleBook.put(register, text, writeRules),
    putProposal: (proposal) =>
      updateItem({ kind: "proposals", register: proposal.register, id: "" }, (proposals = []) =>
        [...proposals.filter(({ id }) => id !== proposal.id), proposal].sort(byTime(({ id }) => id)),
      ),
    dropProposals: (register, keptProposals) =>
      updateItem({ kind: "proposals", register, id: "" }, () => keptProposals),

    addExtract: (extract, codeFact) =>
      writeState(extract.register, async (draft) => {
        const item = { kind: "extracts", register: extract.register, id: extract.record } as const;
        await updateDraft(draft, item, (extracts = []) =>
          [...extracts.filter(({ entry }) => entry !== extract.entry), extract].sort((a, b) => a.entry - b.entry),
        );
        if (codeFact === undefined) return;
        draft.addFact((await prover.readFacts([codeFact]))[0] as Fact, encodeUtf8(String(extract.entry).padEnd(32)));
      }),
    async endExtracts(extracts, ending) {
      const [firstExtract] = extracts;
      if (firstExtract === undefined) return;
      const item = { kind: "extracts", register: firstExtract.register, id: firstExtract.record } as const;
      await write(async (draft) => {
        await updateDraft(draft, item, (storedExtracts = []) =>
          storedExtracts.filter(({ entry }) => !extracts.some((revokedExtract) => revokedExtract.entry === entry)),
        );
        const subject = logSubjectOf(rulesOf(item.register), item.id);
        const endings = extracts.map((extract) => createEndingEntry(subject, extract, ending));
        return [...endings, createStateEntry(firstExtract.register, draft.takeChanges())];
      });
    },
    addSubscriptions: (register, requests) =>
      writeState(register, (draft) => draftSubscriptions({ draft, prover }, register, requests)),
    endSubscription: (register, id) =>
      writeState(register, (draft) => draftUnsubscribe({ draft, prover }, register, id)),
  };
}
