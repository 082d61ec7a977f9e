/**
 * Each case is an object of the vault (docs/format/vault.md, "Cases"): its label has the number, so that is encrypted, and
 * its custody events say whether it is closed or held. All have one subject, so the map lists them completely.
 */

import { randomBytes } from "node:crypto";
import { AttestryError, checkCustodyText, custodyContentType } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { caseClosedOrder } from "@attestry/core/internal/orders";
import { createKeyedLock } from "@attestry/core/lock";
import { normalizeCaseNumber } from "@attestry/notary/internal/access";
import { alwaysAwaited, yieldToRequests } from "@attestry/platform/internal/system";
import { createCaseNumbers } from "./case-numbers.ts";
import type { ObjectFacts } from "./catalogue/catalogue.ts";
import type { LabelStore } from "./object-labels.ts";
import { caseEventKind, isCaseFile } from "./state/custody-facts.ts";
import type { Actor, Vault, VaultCase } from "./vault.ts";
import type { CaseOrder, ListedCase } from "./vault-case.ts";
import type { VaultDeps } from "./vault-deps.ts";
import type { Uploads } from "./vault-uploads.ts";

/** `ids` has more than its `id` if two notaries made the case at once. */
type CaseFile = VaultCase & { readonly ids: readonly string[] };

/** A case whose number or newest event is lost is refused with UNAVAILABLE_MISMATCH. */
export interface CaseFiles {
  getById(id: string): Promise<CaseFile>;
  /** Undefined if there is none, or if it is so damaged that its number is unknown. */
  findByNumber(number: string): Promise<CaseFile | undefined>;
  /** As `findByNumber`, but undefined proves that there is none. */
  findProvably(number: string): Promise<CaseFile | undefined>;
  iterate: Vault["iterateCases"];
  /** The case with that number; a new one if there is none. @throws MALFORMED_REQUEST */
  findOrCreate(number: string, actor: Actor): Promise<CaseFile>;
  /** As `CaseNumbers.save`. */
  saveIndex(): Promise<void>;
}

export interface CaseFileDeps extends VaultDeps {
  readonly uploads: Pick<Uploads, "beginUpload" | "appendToUpload" | "commitUpload">;
  readonly labels: Pick<LabelStore, "addLabel" | "readLabel" | "deriveKey">;
}

export function createCaseFiles(deps: CaseFileDeps): CaseFiles {
  const { reader, issuer, uploads, labels, checkStore } = deps;
  const numbers = createCaseNumbers(deps);
  const lock = createKeyedLock();

  async function readFacts(id: string): Promise<ObjectFacts | undefined> {
    const history = await reader.histories.readObject(caseEventKind.subject, id);
    return history !== undefined && isCaseFile(history.facts) ? history.facts : undefined;
  }

  async function find(number: string): Promise<{ caseFile: CaseFile | undefined; isComplete: boolean }> {
    await issuer.notaryState.log.refresh();
    const { ids, isComplete } = await numbers.findIds(number);
    const cases: VaultCase[] = [];
    for (const id of ids) {
      const facts = await readFacts(id);
      if (facts === undefined) continue;
      const typedNumber = await numbers.readNumber(id);
      if (normalizeCaseNumber(typedNumber) !== normalizeCaseNumber(number)) continue;
      cases.push({
        id,
        number: typedNumber,
        isOpen: !facts.holds.includes(caseClosedOrder),
        holds: facts.holds.filter((order) => order !== caseClosedOrder),
        openedAt: facts.storedAt,
        openedIndex: facts.storedIndex,
      });
    }
    const [oldest] = cases;
    return { caseFile: oldest && { ...oldest, ids: cases.map(({ id }) => id) }, isComplete };
  }

  const findByNumber: CaseFiles["findByNumber"] = async (number) => (await find(number)).caseFile;

  async function getById(id: string): Promise<CaseFile> {
    await issuer.notaryState.log.refresh();
    const caseFile = (await readFacts(id)) && (await findByNumber(await numbers.readNumber(id)));
    if (caseFile === undefined) throw reader.reportMismatch(id, "label");
    return caseFile;
  }

  async function* iterate({ after, isOldestFirst = false }: CaseOrder = {}): AsyncGenerator<ListedCase> {
    await issuer.notaryState.log.refresh();
    const events = await issuer.notaryState.readEventList(custodyContentType, caseEventKind.subject);
    const step = isOldestFirst ? 1 : -1;
    const start = isOldestFirst ? (after ?? 0) + 1 : Math.min((after ?? Number.POSITIVE_INFINITY) - 1, events.length);
    for (let position = start; position >= 1 && position <= events.length; position += step) {
      await yieldToRequests(alwaysAwaited);
      const index = events.indexAt(position - 1) as number;
      const event = await reader.histories.readFirstEvent(index);
      if (event === undefined || event === "lost" || !isCaseFile(event)) continue;
      const caseFile = await getById(event.objectId).catch(fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), undefined));
      if (caseFile?.id === event.objectId) yield { ...caseFile, position };
    }
  }

  async function create(number: string, actor: Actor): Promise<void> {
    await checkStore?.();
    const content = new Uint8Array(randomBytes(32));
    const { id } = await uploads.beginUpload({
      who: actor.who,
      contentType: caseEventKind.contentType,
      size: content.length,
    });
    await uploads.appendToUpload(id, 0, [content]);
    await labels.addLabel(id, { file: { name: number } });
    await uploads.commitUpload(id, { entryIndex: (await issuer.register(content, caseEventKind)).index }, actor);
  }

  return {
    getById,
    findByNumber,
    iterate,
    saveIndex: numbers.save,
    async findProvably(number) {
      const { caseFile, isComplete } = await find(number);
      if (caseFile === undefined && !isComplete) throw new AttestryError("UNAVAILABLE_MISMATCH");
      return caseFile;
    },
    findOrCreate: (number, actor) =>
      lock.run([normalizeCaseNumber(number)], async () => {
        checkCustodyText(number, "case number");
        if (normalizeCaseNumber(number) === "")
          throw new AttestryError("MALFORMED_REQUEST", "A case number has a letter or a digit.");
        const existingCase = await findByNumber(number);
        if (existingCase !== undefined) return existingCase;
        await create(number, actor);
        const caseFile = await findByNumber(number);
        if (caseFile === undefined) throw new AttestryError("UNAVAILABLE_MISMATCH");
        await numbers.save();
        return caseFile;
      }),
  };
}
