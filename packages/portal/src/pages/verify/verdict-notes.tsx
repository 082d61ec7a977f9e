/** What stands below a verdict's box: the paper's history, the other claims on it, and what could not be checked. */
import type { PaperStep } from "@attestry/core/client";
import { listRelevantUnchecked } from "@attestry/core/internal/unchecked";
import type { VNode } from "preact";
import { isMirror } from "../../mirror.ts";
import { LaterStatementNote, ownRevocationOf } from "../../parts/later-statement.tsx";
import { MirrorAge } from "../../parts/mirror-notice.tsx";
import { describeSigner } from "../../parts/signer-label.ts";
import { formatIsoDate, Time } from "../../parts/time.tsx";
import { vouchedReportOf } from "../../parts/verdict-box.ts";
import { useShell } from "../../shell.ts";
import type { VerifyResult } from "../../verify/verify-messages.ts";
import type { VerifyWords } from "./verify-words.ts";

export interface VerdictNotesProps {
  readonly words: VerifyWords;
  readonly result: VerifyResult;
}

export function VerdictNotes({ words, result }: VerdictNotesProps): VNode {
  return (
    <>
      {result.behindSteps?.map((step) => (
        <SupportedStep key={step.entryIndex} words={words.step} step={step} />
      ))}
      {result.recordStanding?.isAncillary && result.behindSteps === undefined && (
        <p>
          <strong>{words.step.ancillary}</strong>
        </p>
      )}
      <DecidingClaimNotes words={words} result={result} />
      {result.lesserClaims
        ?.filter(({ kind }) => kind === "step" || result.standing.state !== "disputed")
        .map((claim) => (
          <LesserClaimNote key={claim.kind} words={words} claim={claim} />
        ))}
      {listRelevantUnchecked(result)
        .filter((code) => code !== "closed_records")
        .map((code) => (
          <p key={code}>{words.unchecked[code]}</p>
        ))}
    </>
  );
}

/** Notes on the claim that decides, such as who revoked it, or that the notary could not be asked. */
function DecidingClaimNotes({ words, result }: VerdictNotesProps): VNode {
  const { outcome, obstacle, contact, ended, ownEntry, report, others, withdrawn } = result;
  const isLaterUnknown = report?.checks.some(({ name, status }) => name === "later" && status === "unknown") === true;
  // A mirror gives no status proof for an entry whose issuer is revoked. That does not mean that it lacks entries.
  const isRevokedOnMirror = outcome === "issuer_revoked" && result.mirrorAsOf !== undefined;
  const showsContactCaution =
    ["verified", "registered", "issuer_revoked", "incomplete"].includes(outcome) && !isRevokedOnMirror;
  const ownRevocation = report && outcome === "revoked" && ownRevocationOf(report);
  const endings = ownRevocation ? [ownRevocation] : report?.later;
  const innerSeals = result.seals?.filter(({ decides }) => !decides) ?? [];
  return (
    <>
      {obstacle !== undefined && obstacle !== "not_asked" && outcome !== "incomplete" && (
        <p class="verdict__reason">{words.obstacles[obstacle]}</p>
      )}
      {report?.currentAsOf !== undefined && vouchedReportOf(result) && result.standing.state === "unknown" && (
        <p>
          {words.verdicts.standing.currentAsOf} <Time at={report.currentAsOf} />.
        </p>
      )}
      {ended !== undefined && (
        <p>
          {words.issuerEndedSince} <Time at={ended.at} />. {words.verdicts.facts.reason}: {ended.reason}
        </p>
      )}
      {ended !== undefined && outcome === "verified" && <p>{words.registeredBefore}</p>}
      {endings?.map((later) => (
        <LaterStatementNote key={later.index} words={words.verdicts} later={later} signer={report?.statement?.issuer} />
      ))}
      {innerSeals.some((seal) => !isDamagedSeal(seal)) && <p>{words.seals.madeFrom}</p>}
      {innerSeals.some(isDamagedSeal) && <p class="verdict__caution">{words.seals.damaged}</p>}
      {others.length > 0 && <p>{words.otherSigners(others.join(", "))}</p>}
      {withdrawn.map(({ entry, later }) => {
        const [index, reason] = [entry?.index ?? 0, later[0]?.reason ?? ""];
        const isEarlier = index < (report?.entry?.index ?? 0);
        return <p key={index}>{isEarlier ? words.withdrawnEarlier(reason) : words.withdrawn(index, reason)}</p>;
      })}
      {ownEntry !== undefined && !isMirror && (
        <p>
          <a href={`/entry/${ownEntry}`}>{words.ownEntry}</a>
        </p>
      )}
      {showsContactCaution && isLaterUnknown && contact !== "reached" && contact !== "not_asked" && (
        <p class="verdict__caution">{words.cautions[contact]}</p>
      )}
      {result.isSearchUnsigned && outcome === "verified" && <p>{words.unsignedSearch.found}</p>}
      {result.mirrorAsOf !== undefined && <MirrorAge at={result.mirrorAsOf} />}
    </>
  );
}

function isDamagedSeal({ verdict, report }: NonNullable<VerifyResult["seals"]>[number]): boolean {
  return report?.entry === undefined || verdict === "invalid" || verdict === "altered";
}

/** The registered step that has the file among its documents. */
function SupportedStep({ words, step }: { words: VerifyWords["step"]; step: PaperStep }): VNode {
  const { register, record, day, ended } = step;
  // Whoever holds a sealed order learns whether it is in force, but is shown neither its step nor its record.
  const canOpenRecord = step.order === undefined || step.step !== undefined;
  const { language } = useShell();
  const formatDay = (isoDay: string): string => formatIsoDate(isoDay, language) ?? isoDay;
  return (
    <p>
      <strong>{words.registered(record, formatDay(day))}</strong> {step.name.startsWith("feed-") && `${words.fed} `}
      {step.isAncillary && <strong>{words.ancillary} </strong>}
      {ended &&
        !step.order &&
        ended.instrument === undefined &&
        words[ended.isPartly ? "partly" : "ended"](formatDay(ended.day))}{" "}
      {canOpenRecord && !step.unpublished && (
        <a href={`/registers/${encodeURIComponent(register)}/records/${encodeURIComponent(record)}`}>{words.open}</a>
      )}
    </p>
  );
}

interface LesserClaimNoteProps {
  readonly words: VerifyWords;
  readonly claim: NonNullable<VerifyResult["lesserClaims"]>[number];
}

/** Another claim on the file, which does not bear on the verdict. */
function LesserClaimNote({ words, claim }: LesserClaimNoteProps): VNode {
  if (claim.kind === "step")
    return (
      <>
        <p>{claim.isProven ? words.lesserClaims.step : words.lesserClaims.unprovenStep}</p>
        {claim.steps.map((step) => (
          <SupportedStep key={step.entryIndex} words={words.step} step={step} />
        ))}
      </>
    );
  const name = describeSigner(words.verdicts.facts, claim.report);
  const signer = name === words.verdicts.facts.unnamedSigner ? name : words.lesserClaims.quoted(name);
  const reason = claim.report.later[0]?.reason;
  const isInForce = claim.verdict === "verified" || claim.verdict === "incomplete";
  return isInForce ? (
    <p>{words.lesserClaims.entry(signer)}</p>
  ) : (
    <p class="verdict__caution">
      {words.lesserClaims.withdrawnEntry(signer)}
      {reason !== undefined && (
        <>
          {" "}
          {words.lesserClaims.reason} <q>{reason}</q>
        </>
      )}
    </p>
  );
}
