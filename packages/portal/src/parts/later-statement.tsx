/** By whom, when and why a record was superseded or revoked. */

import type { LaterStatement } from "@attestry/core";
import type { VNode } from "preact";
import { isMirror } from "../mirror.ts";
import { isKeyName } from "./signer-label.ts";
import { Time } from "./time.tsx";
import type { VerdictWords } from "./verdict-banner.tsx";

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
