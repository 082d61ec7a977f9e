/**
 * Who else confirms a record. With the visitor's own trust file, the verdict knows that. Without one, the page has only
 * the office's word for whose keys signed, says so, and sends the visitor to each witness's own page.
 */
import type { Confirmation, LateConfirmation, Report } from "@attestry/core";
import type { VNode } from "preact";
import { isMirror, serverUrl } from "../mirror.ts";
import { useShell } from "../shell.ts";
import { requestNamedSigners } from "../verify/verifier.ts";
import type { NamedSigner, VerifyResult } from "../verify/verify-messages.ts";
import { confirmations as english } from "../words/en/confirmations.ts";
import { confirmations as spanish } from "../words/es/confirmations.ts";
import { Time } from "./time.tsx";
import { isInThisLog } from "./verdict-basis.ts";

export interface OutsideConfirmations {
  readonly view: VNode;
  /** Whether the view has outside times that the verdict lacks. */
  readonly hasFurtherTimes: boolean;
}

export interface ConfirmationSubject {
  readonly report: Report;
  readonly result: VerifyResult | undefined;
  readonly keeper: string;
}

type Words = typeof english;

export async function loadOutsideConfirmations(
  { report, result, keeper }: ConfirmationSubject,
  language: string,
): Promise<OutsideConfirmations> {
  const words = language === "es" ? spanish : english;
  const asksOffice = result !== undefined && result.basis !== "trust_file" && isInThisLog(result) && !isMirror;
  const named =
    asksOffice && result.proof !== undefined
      ? await requestNamedSigners({ notary: serverUrl, proof: result.proof, language })
      : undefined;
  const signers = named?.signers ?? [];
  const late = report.lateConfirmation ?? named?.lateConfirmation;
  const view = (
    <>
      {late && <BothTimes words={words} late={late} />}
      {report.confirmedBy?.map((confirmation) => (
        <ConfirmedBy key={JSON.stringify(confirmation)} words={words} confirmation={confirmation} />
      ))}
      {signers.length > 0 && (
        <div class="verdict__basis" data-named-signers>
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
  return { view, hasFurtherTimes: signers.some(({ kind }) => kind !== "record") };
}

function BothTimes({ words, late }: { readonly words: Words; readonly late: LateConfirmation }): VNode {
  return (
    <p data-late-confirmation>
      <strong>
        {words.late.claimed} <Time at={late.claimedAt} />, {words.late.confirmed} <Time at={late.confirmedAt} />.
      </strong>{" "}
      {words.late.meaning}
    </p>
  );
}

function ConfirmedBy({ words, confirmation }: { readonly words: Words; readonly confirmation: Confirmation }): VNode {
  const names = new Intl.ListFormat(useShell().language).format(confirmation.organizations);
  return (
    <p class="verdict__basis">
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
