/** The start page for one register's paper: who can get it, the shortest way to it, and what to do otherwise. */
import { formatAmount } from "@attestry/core/internal/amount";
import { localize, type Profile } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import type { Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { acceptsApplications, inputTimeZone } from "../../../office.ts";
import type { PageProps } from "../../../page-props.ts";
import { AgencyContact } from "../../../parts/agency-contact.tsx";
import { Breadcrumb } from "../../../parts/breadcrumb.tsx";
import { SubmitButton } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { TextField } from "../../../parts/field.tsx";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";
import type { words as en } from "../../../words/en/get-copy.ts";
import { fetchRules } from "../register-client.ts";
import { getCopyHref, passkeyHref, readRoute, searchHref } from "../register-hrefs.ts";
import { OwnPapers } from "./own-papers.tsx";
import { paperOfferOf } from "./paper-offers.ts";
import { listPaperFees, wayToPaperOf } from "./way-to-paper.ts";
import "../../../style/registers.scss";

type Words = typeof en;

export function Page({ words, route }: PageProps<Words>): VNode {
  const { language } = useShell();
  const { register } = readRoute(route);
  const { value: rules, problem } = useRemote(() => fetchRules(register), register);
  const { profile } = words.terms;
  const way = rules && wayToPaperOf(rules, profile, acceptsApplications(register));
  const needsPasskey = way === "download" || way === "order";
  return (
    <div class="registers">
      <Breadcrumb parents={[{ href: getCopyHref(), label: words.offers.title }]} />
      <h1>{profile ? paperOfferOf(words.offers, profile, language).label : words.title}</h1>
      {problem && <FailureAlert words={words} error={problem} />}
      {!rules && !problem && <p role="status">{words.application.loading}</p>}
      {rules && way && (
        <>
          <p class="intro">{words.intros[way]}</p>
          {way === "search" && <FindForm words={words.search} register={register} />}
          {needsPasskey && <OwnPapers words={words} rules={rules} needsApproval={way === "order"} />}
          <h2>{words.otherwise[needsPasskey ? "unknown" : way].heading}</h2>
          <p>{words.otherwise[needsPasskey ? "unknown" : way].text}</p>
          {needsPasskey && acceptsApplications(register) && (
            <p>
              {words.nextTime} <a href={passkeyHref}>{words.createPasskey}</a>
            </p>
          )}
          <AgencyContact />
          <Fees words={words.fees} rules={rules} profile={profile} isAtOnce={way === "search" || way === "download"} />
        </>
      )}
    </div>
  );
}

function FindForm({ words, register }: { readonly words: Words["search"]; readonly register: string }): VNode {
  const { navigate } = useShell();
  const [text, setText] = useState("");
  const [isSubmitted, setSubmitted] = useState(false);
  const isEmpty = text.trim() === "";
  const submit = (event: Event): void => {
    event.preventDefault();
    setSubmitted(true);
    if (isEmpty) document.getElementById("find-paper")?.focus();
    else navigate(searchHref(register, text.trim()));
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: no browser reads out <search> yet
    <form role="search" onSubmit={submit}>
      <TextField
        id="find-paper"
        label={words.label}
        hint={words.hint}
        error={isSubmitted && isEmpty ? words.empty : undefined}
        value={text}
        onInput={setText}
      />
      <div class="buttons">
        <SubmitButton label={words.submit} />
      </div>
    </form>
  );
}

interface FeesProps {
  readonly words: Words["fees"];
  readonly rules: Rules;
  readonly profile: Profile | undefined;
  /** Whether the paper is downloaded without the office, which then cannot charge for it. */
  readonly isAtOnce: boolean;
}

function Fees({ words, rules, profile, isAtOnce }: FeesProps): VNode {
  const { language } = useShell();
  const fees = listPaperFees(rules, profile, formatLocalDay(Date.now() / 1000, inputTimeZone));
  return (
    <>
      <h2>{words.heading}</h2>
      {fees.map(({ label, amount }) => (
        <p key={label.en}>
          {localize(label, language)}:{" "}
          <strong>{formatAmount({ amount, currency: profile?.fees?.currency }, language)}</strong>
        </p>
      ))}
      <p>{fees.length > 0 ? words.howToPay : words[isAtOnce ? "free" : "unknown"]}</p>
    </>
  );
}
