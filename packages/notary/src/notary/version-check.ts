/**
 * Applies the rules for versions to the statements of callers who ask for that. The log itself takes any admitted
 * statement, because a client need not ask, and a restore resubmits entries that were revoked since.
 */
import { AttestryError, encodeHex, equalBytes, parseStatement, type Statement } from "@attestry/core";
import { checkMayRegister, type EntrySource } from "@attestry/core/internal/versions";
import { alwaysAwaited, yieldToRequests } from "@attestry/platform/internal/system";
import type { AdmissionResult } from "../log/admission.ts";

/** Checks the statements of one request. Dispose of it when they are in the log, or have failed. */
export interface VersionCheck extends Disposable {
  apply(admitted: readonly AdmissionResult[]): Promise<AdmissionResult[]>;
}

/** @param sourceFor returns the source for checking those statements */
export function createVersionChecks(
  sourceFor: (statements: readonly Statement[]) => Promise<EntrySource>,
): () => VersionCheck {
  /** By issuer and replaced entry, the successors that are on their way into the log, where no search finds them yet. */
  const pendingSuccessors = new Map<string, Uint8Array>();

  return () => {
    const ownKeys: string[] = [];

    /** False if other content is about to replace the same entry. */
    function reserveTarget({ relation, issuer, digest }: Statement): boolean {
      if (relation?.kind !== "supersedes") return true;
      const key = `${encodeHex(relation.target)} ${issuer}`;
      const pending = pendingSuccessors.get(key);
      if (pending !== undefined) return equalBytes(pending, digest);

      pendingSuccessors.set(key, digest);
      ownKeys.push(key);
      return true;
    }

    async function apply(admitted: readonly AdmissionResult[]): Promise<AdmissionResult[]> {
      // All targets are reserved in one turn, so that two requests never each get some copies of a file.
      const statements = admitted.map((result) => ("error" in result ? undefined : parseStatement(result.entry)));
      const isReserved = statements.map((statement) => statement !== undefined && reserveTarget(statement));

      const source = await sourceFor(statements.filter(registersContent));
      const results = [...admitted];
      for (const [position, statement] of statements.entries()) {
        if (statement === undefined) continue;
        if (position > 0) await yieldToRequests(alwaysAwaited);
        try {
          if (!isReserved[position])
            throw new AttestryError(
              "CONFLICT_EXISTS",
              "Another request is replacing that file. Nothing was registered.",
            );
          await checkMayRegister(source, statement);
        } catch (error) {
          results[position] = { error };
        }
      }
      return results;
    }

    return {
      apply,
      [Symbol.dispose]() {
        for (const key of ownKeys) pendingSuccessors.delete(key);
      },
    };
  };
}

function registersContent(statement: Statement | undefined): statement is Statement {
  return statement !== undefined && statement.relation?.kind !== "revokes";
}
