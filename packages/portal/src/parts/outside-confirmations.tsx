/**
 * Who else confirms a record. With the visitor's own trust file, the verdict knows that. Without one, the page has only
 * the office's word for whose keys signed, says so, and sends the visitor to each witness's own page.
 */
import type { Confirmation, Report } from "@attestry/core";
import type { VNode } from "preact";
import { useShell } from "../shell.ts";
import type { NamedSigner, VerifyResult } from "../verify/verify-messages.ts";
import { confirmations as en } from "../words/en/confirmations.ts";
import { confirmations as es } from "../words/es/confirmations.ts";
import { describeBasis } from "./describe-basis.ts";
import { Time } from "./time.tsx";
import { useNamedSigners } from "./use-named-signers.ts";
import { keeperNameOf } from "./verdict-basis.ts";

interface OutsideConfirmationsProps {
  readonly report: Report;
  readonly result: VerifyResult;
}

type Words = typeof en;

export function OutsideConfirmations({ report, result }: OutsideConfirmationsProps): VNode | null {
  const words = { en, es }[useShell().language];
  const state = useNamedSigners(result);
  const { vouchedBy, issuedBy } = report;
  if (vouchedBy === undefined) return null;
  const named = typeof state === "string" ? undefined : state;
  const signers = named?.signers ?? [];
  const keeper = keeperNameOf(result) ?? words.vouched.unnamedKeeper;
  const hasFurtherTimes = signers.some(({ kind }) => kind !== "record");
  return (
    <>
      {(issuedBy?.capacity === "copy" || result.behindSteps) && <p>{words.notAuthor}</p>}
      {issuedBy?.capacity === "unknown" && <p>{words.unknownCapacity}</p>}
      <p data-signer={vouchedBy.signer} data-time={vouchedBy.time}>
        {hasFurtherTimes
          ? `${words.vouched.signer(keeper)[vouchedBy.signer]}.`
          : describeBasis(words.vouched, vouchedBy, report.notAfter, keeper)}
      </p>
      {(report.lateConfirmation ?? named?.lateConfirmation) && (
        <p>{report.lateConfirmation?.timelyWitnesses ? words.lateQuorum : words.late}</p>
      )}
      {report.confirmedBy?.map((confirmation) => (
        <ConfirmedBy key={JSON.stringify(confirmation)} words={words} confirmation={confirmation} />
      ))}
      {signers.length > 0 && (
        <div data-named-signers>
          <p>{words.named(keeper)}</p>
          <ul>
            {signers.map((signer) => (
              <Signer key={`${signer.kind} ${signer.name}`} words={words} signer={signer} />
            ))}
          </ul>
        </div>
      )}
    </>
  );
}

function ConfirmedBy({ words, confirmation }: { readonly words: Words; readonly confirmation: Confirmation }): VNode {
  const names = new Intl.ListFormat(useShell().language).format(confirmation.organizations);
  return (
    <p>
      {confirmation.isTimeOnly ? words.timeOnly(names) : words.history(names)} <Time at={confirmation.since} />
      {!confirmation.isTimeOnly && (confirmation.isOfRecord ? words.recordMeaning : words.historyMeaning)}
    </p>
  );
}

function Signer({ words, signer }: { readonly words: Words; readonly signer: NamedSigner }): VNode {
  const { kind, since, link } = signer;
  const name = <bdi>{signer.name}</bdi>;
  return (
    <li data-kind={kind}>
      {words.kinds[kind]}{" "}
      {link === undefined ? (
        <strong>{name}</strong>
      ) : (
        <a href={link} target="_blank" rel="noreferrer">
          {name} ({new URL(link).host})
        </a>
      )}
      , <Time at={since} />. {words.meanings[kind]} {link !== undefined && words.followLink}
    </li>
  );
}
