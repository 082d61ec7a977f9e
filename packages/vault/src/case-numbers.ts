/**
 * Finds cases by their numbers, which are stored only encrypted (docs/format/vault.md, "Cases"). The index is made of
 * blinded facts, so no edited row changes it. It covers the log up to some entry. The cases after that entry, which are
 * all of them if there is no index yet, are decrypted and held in memory until `save` adds them.
 */
import { randomBytes } from "node:crypto";
import { closedVaultSubject, custodyContentType, decodeUtf8, encodeUtf8 } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { createLock } from "@attestry/core/lock";
import { normalizeCaseNumber } from "@attestry/notary/internal/access";
import type { Fact, FactStore } from "@attestry/notary/internal/map";
import { alwaysAwaited, createBoundedCache, yieldToRequests } from "@attestry/platform/internal/system";
import type { LabelStore } from "./object-labels.ts";
import { caseEventKind, isCaseFile } from "./state/custody-facts.ts";
import type { VaultDeps } from "./vault-deps.ts";

export interface CaseNumbers {
  /** A case's number, as it was first typed. @throws UNAVAILABLE_MISMATCH */
  readNumber(id: string): Promise<string>;
  /** The cases that were made with that number, oldest first. Only `isComplete` proves that there is no other. */
  findIds(number: string): Promise<{ readonly ids: readonly string[]; readonly isComplete: boolean }>;
  /** Adds the cases in memory to the index, unless they are few. A failure is logged, and the next call tries again. */
  save(): Promise<void>;
}

export interface CaseNumberDeps extends Pick<VaultDeps, "reader" | "issuer" | "logger"> {
  readonly labels: Pick<LabelStore, "readLabel" | "deriveKey">;
}

interface UnsavedCase {
  readonly id: string;
  /** The entry of its first event. */
  readonly index: number;
}

/** The fewest cases that `save` adds to the index. So a start has to decrypt fewer numbers than this. */
export const minSavedCases = 32;
/** An entry has at most 65,535 bytes, and each fact takes 64. */
const maxSavedCases = 800;
const maxCachedNumbers = 20_000;

const coverageFactName = "vault cases indexed";
const slotNameOf = (foldedNumber: string, position: number): string => `vault case ${foldedNumber} ${position}`;
const encodeText = (text: string): Uint8Array => encodeUtf8(text.padEnd(32));
const decodeText = (value: Uint8Array): string => decodeUtf8(value).trimEnd();

/** What a case is called if a repair has found its number in no backup. */
const lostNumberOf = (id: string): string => `lost number ${id}`;

export function createCaseNumbers({ reader, issuer, labels, logger }: CaseNumberDeps): CaseNumbers {
  const numbersById = createBoundedCache<string>(maxCachedNumbers);
  /** By the folded number, oldest first. */
  const unsavedCases = new Map<string, UnsavedCase[]>();
  /** The entries that may be first events of cases, but whose event or label is lost. */
  const damagedIndexes = new Set<number>();
  const lock = createLock();
  /** Two saves at once would log the same facts twice. */
  const saveLock = createLock();
  /** Undefined until a case was read, since the secret is derived from the data key of the first. */
  let facts: FactStore | undefined;
  let coverage: Fact | undefined;
  let lastReadIndex = -1;

  async function readNumber(id: string): Promise<string> {
    const number = numbersById.get(id) ?? (await labels.readLabel(id)).file?.name ?? lostNumberOf(id);
    numbersById.set(id, number);
    return number;
  }

  /** Drops from memory what this notary or another has added to the index. */
  async function readCoverage(): Promise<void> {
    const [fact] = (await facts?.read([coverageFactName])) ?? [];
    const isKnown = fact?.version === coverage?.version;
    coverage = fact;
    if (isKnown || fact?.value === undefined) return;
    const lastSavedIndex = Number(decodeText(fact.value));
    lastReadIndex = Math.max(lastReadIndex, lastSavedIndex);
    for (const index of damagedIndexes) if (index <= lastSavedIndex) damagedIndexes.delete(index);
    for (const [number, cases] of unsavedCases) {
      const laterCases = cases.filter(({ index }) => index > lastSavedIndex);
      if (laterCases.length === 0) unsavedCases.delete(number);
      else unsavedCases.set(number, laterCases);
    }
  }

  async function readCaseAt(index: number): Promise<void> {
    const event = await reader.histories.readFirstEvent(index);
    if (event === "lost") return void damagedIndexes.add(index);
    if (event === undefined || !isCaseFile(event)) return void damagedIndexes.delete(index);
    const id = event.objectId;
    const number = await readNumber(id).catch(fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), undefined));
    if (number === undefined) return void damagedIndexes.add(index);
    const isFirstCase = facts === undefined;
    facts ??= issuer.notaryState.factStore(await labels.deriveKey(id, "case numbers"));
    damagedIndexes.delete(index);
    const foldedNumber = normalizeCaseNumber(number);
    const cases = [...(unsavedCases.get(foldedNumber) ?? []), { id, index }].sort((a, b) => a.index - b.index);
    unsavedCases.set(foldedNumber, cases);
    if (isFirstCase) await readCoverage();
  }

  /** Call it under the lock. */
  async function catchUp(): Promise<void> {
    await readCoverage();
    for (const index of [...damagedIndexes]) await readCaseAt(index);
    const { notaryState } = issuer;
    for (const index of await notaryState.listEventIndexes(custodyContentType, caseEventKind.subject, lastReadIndex)) {
      if (index <= lastReadIndex) continue;
      await readCaseAt(index);
      lastReadIndex = Math.max(lastReadIndex, index);
      await yieldToRequests(alwaysAwaited);
    }
  }

  async function readSavedIds(foldedNumber: string): Promise<string[]> {
    const ids: string[] = [];
    for (;;) {
      const [slot] = (await facts?.read([slotNameOf(foldedNumber, ids.length)])) ?? [];
      if (slot?.value === undefined) return ids;
      ids.push(decodeText(slot.value));
    }
  }

  /**
   * The facts that add the oldest unsaved cases to the index; none if there are only a few such cases. Cases after a
   * damaged case are never added.
   */
  async function draftNextFacts() {
    await catchUp();
    const firstDamagedIndex = damagedIndexes.values().reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
    const batch = [...unsavedCases]
      .flatMap(([number, cases]) => cases.map((unsavedCase) => ({ ...unsavedCase, number })))
      .filter(({ index }) => index < firstDamagedIndex)
      .sort((a, b) => a.index - b.index)
      .slice(0, maxSavedCases);
    if (facts === undefined || coverage === undefined || batch.length < minSavedCases) return [];
    // If another notary saves first, it takes this version of the coverage, and the map ignores the whole entry.
    const nextFacts = [facts.nextVersion(coverage, encodeText(String(batch.at(-1)?.index)))];
    for (const [number, cases] of Map.groupBy(batch, ({ number }) => number)) {
      const savedCount = (await readSavedIds(number)).length;
      for (const [offset, { id }] of cases.entries())
        nextFacts.push(
          facts.nextVersion({ name: slotNameOf(number, savedCount + offset), version: 0 }, encodeText(id)),
        );
    }
    return nextFacts.sort((a, b) => Buffer.compare(a.name, b.name));
  }

  async function saveAll(): Promise<void> {
    for (;;) {
      const nextFacts = await lock.run(draftNextFacts);
      if (nextFacts.length === 0) return;
      const claims = { contentType: caseEventKind.contentType, subject: closedVaultSubject, facts: nextFacts };
      await issuer.register(randomBytes(32), claims);
      await issuer.notaryState.log.refresh();
      if ((await issuer.notaryState.compareFacts(nextFacts)) !== "all") return;
    }
  }

  return {
    readNumber,
    findIds: (number) =>
      lock.run(async () => {
        await catchUp();
        const foldedNumber = normalizeCaseNumber(number);
        const unsavedIds = unsavedCases.get(foldedNumber)?.map(({ id }) => id) ?? [];
        // The index may have such a case under the number that is lost.
        const lostId = /^lost number ([a-z\d]+)$/.exec(number)?.slice(1) ?? [];
        const ids = [...new Set([...(await readSavedIds(foldedNumber)), ...unsavedIds, ...lostId])];
        return { ids, isComplete: damagedIndexes.size === 0 };
      }),
    save: () =>
      saveLock.run(saveAll).catch((err: unknown) => logger.error({ err }, "the index of cases could not be extended")),
  };
}
