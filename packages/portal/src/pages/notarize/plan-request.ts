/**
 * Chooses the statements of the next request. Files that were dropped together under one record number are the pages of
 * one document, however many requests they take. Files of different drops are not, even if they wait together.
 */
import { parseStatement } from "@attestry/core";
import type { RegisterOptions } from "@attestry/core/client";
import type { SignedEntry } from "./journal.ts";

export interface RequestPlanner {
  /** The first waiting statement, and those that can share its request. */
  planNext(waiting: readonly SignedEntry[]): { readonly batch: SignedEntry[]; readonly options: RegisterOptions };
  noteRegistered(signed: SignedEntry): void;
}

export function createRequestPlanner(): RequestPlanner {
  /** The documents of which a page is registered. */
  const begunDocuments = new Set<string>();

  const optionsOf = (signed: SignedEntry): RegisterOptions => ({
    revive: signed.declared?.revive === true,
    addPage: signed.declared?.addPage === true || begunDocuments.has(documentOf(signed)),
  });

  return {
    planNext(waiting) {
      const options = waiting[0] === undefined ? {} : optionsOf(waiting[0]);
      const documentBySubject = new Map<string, string>();

      const batch = waiting.filter((signed) => {
        const { revive, addPage } = optionsOf(signed);
        const document = documentOf(signed);
        const firstDocument = documentBySubject.get(subjectOf(signed)) ?? document;
        documentBySubject.set(subjectOf(signed), firstDocument);
        return revive === options.revive && addPage === options.addPage && document === firstDocument;
      });
      return { batch, options };
    },
    noteRegistered: (signed) => void begunDocuments.add(documentOf(signed)),
  };
}

const subjectOf = ({ statement }: SignedEntry): string => parseStatement(statement).subject;

const documentOf = (signed: SignedEntry): string => `${signed.drop ?? signed.id} ${subjectOf(signed)}`;
