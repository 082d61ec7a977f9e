/** The records that a PDF seems to be a copy of. */
import type { Standing } from "@attestry/core/client";
import type { VNode } from "preact";
import { LaterStatementNote } from "../../parts/later-statement.tsx";
import { Time } from "../../parts/time.tsx";
import { useShell } from "../../shell.ts";
import type { VerifyResult } from "../../verify/verify-messages.ts";
import { words as en } from "../../words/en/copy-of-record.ts";
import { words as es } from "../../words/es/copy-of-record.ts";
import type { VerifyWords } from "./verify-words.ts";

export interface CopyOfRecordProps {
  readonly words: VerifyWords;
  readonly source: NonNullable<VerifyResult["copyOf"]>[number];
}

/** The file's sender chose the address, so it is no link. */
export function CopyOfRecord({ words, source: { subject, address, entries } }: CopyOfRecordProps): VNode {
  const labels = { en, es }[useShell().language];
  return (
    <section>
      <h3>{labels.heading(subject)}</h3>
      {entries.map(({ standing, report: { entry, later, statement } }) => (
        <div key={entry?.index}>
          <p>
            <strong>{describeOriginal(words, labels, standing)}</strong> {labels.entry(entry?.index ?? 0)}
            {statement?.issuedAt !== undefined && (
              <>
                , <Time at={statement.issuedAt} />
              </>
            )}
          </p>
          {later.map((laterStatement) => (
            <LaterStatementNote
              key={laterStatement.index}
              words={words.verdicts}
              later={laterStatement}
              signer={statement?.issuer}
            />
          ))}
        </div>
      ))}
      {entries.length === 0 && (
        <p>
          {labels.unknown} {address}
        </p>
      )}
      <p>{labels.advice}</p>
    </section>
  );
}

function describeOriginal({ verdicts }: VerifyWords, { statuses }: typeof en, standing: Standing): string {
  if (standing.state === "in_force")
    return standing.isOnRecord ? `${verdicts.standing.onRecord.title}.` : statuses.in_force;
  if (standing.state === "unknown" && standing.cause === "later_instruments")
    return `${verdicts.standing.laterInstruments.title}.`;
  if (standing.state === "unknown") return statuses[standing.cause === "signer" ? "issuer_revoked" : "unknown"];
  if (standing.state === "disputed") return verdicts.standing.disputed.sentence;
  if (standing.changedInstruments) return `${verdicts.standing.outdated.title}.`;
  if (standing.reason === "revoked") return statuses.revoked;
  return standing.reason === "replaced" ? statuses.superseded : verdicts.standing.ended[standing.reason].sentence;
}
