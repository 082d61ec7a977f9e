/** Stores papers, which the notary has whole in its memory, and signs itself. Those that arrive together form a group. */
import { AttestryError, equalBytes, parseStatement, sha256 } from "@attestry/core";
import { batchCalls } from "@attestry/platform/internal/system";
import { type CompleteRow, toFirstEvent } from "./commit-upload.ts";
import { checkActor, type SignedFirstEvent } from "./custody-event-logger.ts";
import { checkNewUpload } from "./upload-rows.ts";
import type { NewPaper } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";
import { discardUploads, maxGroupSize, writeWholeUploads } from "./whole-uploads.ts";

interface SignedPaper extends NewPaper {
  readonly hash: Uint8Array;
  /** A signed statement, or the index of a registered one. */
  readonly statement: Uint8Array | number;
}

const contentType = "message/rfc822";

/** Returns the function that stores a paper, as `Vault.storePaper`. */
export function createPaperStore(deps: VaultDeps): (paper: NewPaper) => Promise<string> {
  const store = batchCalls<SignedPaper, string>((papers, attempt) => {
    attempt.isCommitting = true; // a failed group is not tried again, since what is left to fail is the storage
    return storeGroup(deps, papers);
  }, maxGroupSize);
  return async (paper) => {
    checkActor(paper.actor);
    checkNewUpload(deps, { who: paper.actor.who });
    return store(await signPaper(deps, paper));
  };
}

async function signPaper({ issuer }: VaultDeps, paper: NewPaper): Promise<SignedPaper> {
  const { message, claims, entryIndex } = paper;
  if (entryIndex === undefined) {
    const statement = await issuer.sign(message, claims);
    return { ...paper, statement, hash: parseStatement(statement).digest };
  }
  const { digest, subject } = (await issuer.notaryState.log.readEntry(entryIndex)).statement;
  if (subject !== claims.subject || !equalBytes(digest, sha256(message))) throw new AttestryError("VERIFY_DIGEST");
  return { ...paper, statement: entryIndex, hash: digest };
}

/** Returns each paper's entry. */
async function registerStatements({ issuer }: VaultDeps, papers: readonly SignedPaper[]): Promise<number[]> {
  const statements = papers.flatMap(({ statement }) => (typeof statement === "number" ? [] : [statement]));
  const outcomes = statements.length === 0 ? [] : [...(await issuer.submitAll(statements))];
  return papers.map(({ statement }) => {
    if (typeof statement === "number") return statement;
    const outcome = outcomes.shift() ?? { error: new AttestryError("FATAL_INTERNAL") };
    if ("error" in outcome) throw outcome.error;
    return outcome.index;
  });
}

async function signPaperEvent(
  deps: VaultDeps,
  { claims: { subject }, actor }: SignedPaper,
  row: CompleteRow,
  entryIndex: number,
): Promise<SignedFirstEvent> {
  // An exhibit would need the links to its sidecars.
  if (!(await deps.papers.isPaper({ subject, entryIndex })))
    throw new AttestryError("FATAL_INTERNAL", "Only a register's paper can be stored without an upload.");
  const event = toFirstEvent(deps, { row, subject, entryIndex, actor, isPaper: true, facts: [] });
  return deps.eventLogger.signFirstEvent(event, await deps.uploadReader.seal(row));
}

async function storeGroup(deps: VaultDeps, papers: readonly SignedPaper[]): Promise<string[]> {
  const rows = await writeWholeUploads(
    deps,
    papers.map(({ message, hash, name, actor }) => ({
      content: message,
      hash,
      file: { name },
      who: actor.who,
      contentType,
    })),
  );
  try {
    const indexes = await registerStatements(deps, papers);
    const events = await Promise.all(
      papers.map((paper, position) =>
        signPaperEvent(deps, paper, rows[position] as CompleteRow, indexes[position] as number),
      ),
    );
    const refusal = (await deps.eventLogger.logFirstEvents(events)).find((result) => typeof result !== "number");
    if (refusal !== undefined) throw refusal;
    return rows.map(({ id }) => id);
  } catch (error) {
    await discardUploads(deps, rows);
    throw error;
  }
}
