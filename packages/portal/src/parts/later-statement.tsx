/** By whom, when and why a record was superseded or revoked. */

import type { LaterStatement, Report } from "@attestry/core";
import type { VNode } from "preact";
import { isMirror } from "../mirror.ts";
import { isKeyName } from "./signer-label.ts";
import { Time } from "./time.tsx";
import type { VerdictWords } from "./verdict-banner.tsx";

/**
 * The report's own entry, if that is a revocation. A revoked sealed PDF's original may have no other entry.
 */
export function ownRevocationOf({ statement, entry }: Report): LaterStatement | undefined {
  if (statement?.relation?.kind !== "revokes" || statement.issuedAt === undefined || entry === undefined)
    return undefined;
  return { ...statement.relation, issuer: statement.issuer, issuedAt: statement.issuedAt, index: entry.index };
}

/** The label of an entry's proven time. A revocation's time says nothing about the age of the file. */
export function timeLabelOf(words: VerdictWords["facts"], { statement }: Report): string {
  return statement?.relation?.kind === "revokes" ? words.revokedAsOf : words.existedBy;
}

interface LaterStatementNoteProps {
  readonly words: VerdictWords;
  readonly later: LaterStatement;
  readonly signer: string | undefined;
}

export function LaterStatementNote({
  words,
  later: { kind, issuer, issuedAt, reason, index, ending },
  signer,
}: LaterStatementNoteProps): VNode | null {
  if (ending !== undefined) return null; // the standing says why a register has ended its own paper
  const { facts } = words;
  const name = isKeyName(issuer) ? facts.unnamedSigner : issuer;
  return (
    <p>
      {facts.later[kind]} {issuer === signer ? facts.later.self : name}, <Time at={issuedAt} />. {facts.reason}:{" "}
      <strong>{reason}</strong>
      <br />
      {!isMirror && <a href={`/entry/${index}`}>{facts.later.show}</a>}
    </p>
  );
}
