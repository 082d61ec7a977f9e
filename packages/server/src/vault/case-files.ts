/**
 * Each case is an object of the vault (docs/format/vault.md, "Cases"): its label has the number, so that is encrypted, and
 * its custody events say whether it is closed. All have one subject, so the map lists them completely.
 */
import { randomBytes } from "node:crypto";
import { AttestryError, checkCustodyText } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { createLock } from "@attestry/core/lock";
import { foldCase } from "../access/case-number.ts";
import type { NotaryIssuer } from "../access/notary-issuer.ts";
import type { ObjectFacts } from "./catalogue/catalogue.ts";
import type { Labels } from "./labels.ts";
import { closed } from "./orders.ts";
import type { Reader } from "./state/reader.ts";
import { caseKind, isCaseFile } from "./state/stated.ts";
import type { Uploads } from "./uploads.ts";
import type { Actor, Case } from "./vault.ts";

type CaseFile = Case & { readonly id: string; readonly storedIndex: number };

/** The cases at one moment. */
interface CaseBook {
  /** Newest first. */
  all(): CaseFile[];
  byNumber(number: string): CaseFile | undefined;
  /** @throws UNAVAILABLE_MISMATCH if the case's number is lost */
  byId(id: string): CaseFile;
}

export interface CaseFiles {
  /** @throws UNAVAILABLE_MISMATCH */
  read(): Promise<CaseBook>;
  /** The case with that number; a new one if there is none. @throws MALFORMED_REQUEST */
  ensure(number: string, actor: Actor): Promise<CaseFile>;
}

export interface CaseFileParts {
  readonly reader: Reader;
  readonly issuer: NotaryIssuer;
  readonly uploads: Pick<Uploads, "begin" | "append" | "commit">;
  readonly labels: Pick<Labels, "addLabel" | "label">;
  readonly checkStore?: (() => Promise<void>) | undefined;
}

export function createCaseFiles({ reader, issuer, uploads, labels, checkStore }: CaseFileParts): CaseFiles {
  // A number never changes, so each is decrypted once.
  const numbers = new Map<string, string>();
  const ids = new Map<string, string>();
  const lock = createLock();

  async function read(): Promise<CaseBook> {
    await issuer.state.log.refresh();
    const objects = await reader.histories.of(caseKind.subject);
    for (const [id, { facts }] of objects.size === numbers.size ? [] : objects) {
      if (numbers.has(id) || !isCaseFile(facts)) continue;
      const label = await labels.label(id).catch(fallbackIf(hasCode("UNAVAILABLE_MISMATCH"), undefined));
      if (label?.file === undefined) continue;
      numbers.set(id, label.file.name);
      // Two notaries may have made the same case at once. The first counts.
      if (!ids.has(foldCase(label.file.name))) ids.set(foldCase(label.file.name), id);
    }
    function byId(id: string): CaseFile {
      const [number, facts] = [numbers.get(id), objects.get(id)?.facts];
      if (number === undefined || facts === undefined) throw reader.mismatch(id, "label");
      return toCaseFile(number, facts);
    }
    return {
      byId,
      all: () => [...ids.values()].map(byId).sort((a, b) => b.storedIndex - a.storedIndex),
      byNumber(number) {
        const id = ids.get(foldCase(number));
        return id === undefined ? undefined : byId(id);
      },
    };
  }

  async function create(number: string, actor: Actor): Promise<void> {
    await checkStore?.();
    const content = new Uint8Array(randomBytes(32));
    const { id } = await uploads.begin({ who: actor.who, contentType: caseKind.contentType, size: content.length });
    await uploads.append(id, 0, [content]);
    await labels.addLabel(id, { file: { name: number } });
    await uploads.commit(id, { entryIndex: (await issuer.register(content, caseKind)).index }, actor);
  }

  return {
    read,
    ensure: (number, actor) =>
      lock.run(async () => {
        checkCustodyText(number, "case number");
        if (foldCase(number) === "")
          throw new AttestryError("MALFORMED_REQUEST", "A case number has a letter or a digit.");
        if ((await read()).byNumber(number) === undefined) await create(number, actor);
        const made = (await read()).byNumber(number);
        if (made === undefined) throw new AttestryError("UNAVAILABLE_MISMATCH");
        return made;
      }),
  };
}

function toCaseFile(number: string, { id, holds, storedAt, storedIndex }: ObjectFacts): CaseFile {
  return { id, number, isOpen: !holds.includes(closed), openedAt: storedAt, storedIndex };
}
