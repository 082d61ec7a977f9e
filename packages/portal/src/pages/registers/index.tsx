/** The page `registers`: finds a record by its number, its parcel or its place. The address holds the whole search. */

import type { RegisterSummary } from "@attestry/core/client";
import { localeOf } from "@attestry/core/internal/format";
import { confirmsFiles, type Profile, profileLabelOf, searchableFieldsOf } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { currentLanguage } from "../../language.ts";
import { acceptsApplications, staffedRegisters } from "../../office.ts";
import type { PageProps } from "../../page-props.ts";
import { SubmitButton } from "../../parts/button.tsx";
import { EmptyState } from "../../parts/empty-state.tsx";
import { ChoiceField, TextField } from "../../parts/field.tsx";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { loadProfiles } from "../../profiles.ts";
import { fetchSession, hasPermissionIn } from "../../session.ts";
import { useShell } from "../../shell.ts";
import { useOfferedSteps } from "../../use-profiles.ts";
import { useRemote } from "../../use-remote.ts";
import { CounterLinks, useHasCounter, WithoutCounter } from "./counter/counter-part.tsx";
import type { RegisterWords } from "./display-context.ts";
import { PassPrompt } from "./pass-prompt.tsx";
import { RecoveryNotice } from "./recovery-notice.tsx";
import { fetchRules, registers } from "./register-client.ts";
import { dayBookHref, myRecordsHref, passkeyHref, readRoute, searchHref, workHref } from "./register-hrefs.ts";
import { isDateRangeValid, readFilter, type SearchFilter, SearchFilters } from "./search-filters.tsx";
import { SearchResults } from "./search-results.tsx";
import { localizeText, registerTitleOf, withRegisterTerms } from "./terms.ts";
import "../../style/registers.scss";

export function Page({ words, route }: PageProps<RegisterWords>): VNode {
  const { value: registerList, problem } = useRemote(() => registers.registers(), "registers");
  const { value: session } = useRemote(fetchSession, "session");
  const { query } = route;
  const register = query.get("in") ?? (readRoute(route).register || registerList?.[0]?.name) ?? "";
  const text = query.get("q") ?? "";
  const filter = readFilter(query);
  const hasQuery = text !== "" || Object.keys(filter).length > 0;
  const isStaff = session !== undefined && hasPermissionIn(session, register, "register:read");
  const { value: profiles } = useRemote(() => loadProfiles([register]), register);
  const { value: rules } = useRemote(() => fetchRules(register), register);
  if (registerList?.length === 0)
    return (
      <div class="registers">
        <h1>{words.title}</h1>
        <p>{words.search.noRegisters}</p>
      </div>
    );
  const namedRegister = registerList?.find(({ name }) => name === (query.get("in") ?? readRoute(route).register));
  const usualIntro = searchWordsOf(words, namedRegister && profiles?.find((one) => one.register === register)).intro;
  const intro = rules && confirmsFiles(rules) ? words.proofsIntro : usualIntro;
  return (
    <div class="registers">
      <h1>{namedRegister ? registerTitleOf(namedRegister) : words.title}</h1>
      <p class="intro">{intro}</p>
      <RecoveryNotice register={namedRegister?.name} />
      {problem && (problem.code === "NOT_FOUND" ? <p>{words.search.noRegisters}</p> : <ProblemAlert error={problem} />)}
      {!registerList && !problem && <p role="status">{words.loading}</p>}
      {registerList?.every(({ name }) => name !== register) && <p>{words.search.noSuchRegister}</p>}
      {!hasQuery && registerList?.every(({ records, uncounted }) => uncounted || records === 0) && (
        <EmptyState words={words.firstStep} href="/manual/registers">
          <p>
            {words.firstStep.command} <code>attestry register import {registerList[0]?.name} FILE.csv</code>
          </p>
        </EmptyState>
      )}
      {registerList && (
        <SearchForm
          key={`${register} ${query}`}
          words={words}
          registerList={registerList}
          initialValues={{ register, text, filter }}
          isStaff={isStaff}
        />
      )}
      {registerList && hasQuery && (
        <SearchResults
          key={String(query)}
          words={words}
          register={register}
          text={text}
          filter={filter}
          isStaff={isStaff}
        />
      )}
      {hasQuery && <CounterLinks register={register} />}
      {hasQuery && !isStaff && <PassPrompt terms={words.terms} register={register} />}
      {registerList && !hasQuery && (
        <RegisterList
          words={words}
          registerList={registerList}
          isStaffIn={(name) => session !== undefined && hasPermissionIn(session, name, "register:decide")}
        />
      )}
    </div>
  );
}

interface SearchFormProps {
  readonly words: RegisterWords;
  readonly registerList: readonly RegisterSummary[];
  readonly initialValues: { readonly register: string; readonly text: string; readonly filter: SearchFilter };
  readonly isStaff: boolean;
}

function SearchForm({ words: registerWords, registerList, initialValues, isStaff }: SearchFormProps): VNode {
  const { navigate } = useShell();
  const [values, setValues] = useState(initialValues);
  const hasCounter = useHasCounter(values.register);
  const { register, filter } = values;
  const { value: rules } = useRemote(() => fetchRules(register), register);
  const { value: profiles } = useRemote(() => loadProfiles([register]), register);
  const profile = profiles?.find((one) => one.register === register);
  const words = searchWordsOf(registerWords, profile);
  const submit = (event: Event): void => {
    event.preventDefault();
    const isEmpty = values.text.trim() === "" && Object.keys(filter).length === 0;
    if (isEmpty || !isDateRangeValid(filter))
      document.querySelector<HTMLElement>(isEmpty ? "#record" : "#filter-to")?.focus();
    else navigate(searchHref(register, values.text.trim(), filter));
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: no browser reads out <search> yet
    <form class="registers__search" role="search" onSubmit={submit}>
      <ChoiceField
        id="register"
        label={words.register}
        options={registerList.map((summary) => [summary.name, registerTitleOf(summary)])}
        value={values.register}
        onChange={(selected) => setValues({ ...values, register: selected, filter: {} })}
      />
      <TextField
        id="record"
        label={isStaff || hasCounter ? words.textForStaff : words.text}
        hint={isStaff ? describeStaffSearch(words, profile) : words.hint}
        value={values.text}
        onInput={(text) => setValues({ ...values, text })}
      />
      <SearchFilters
        words={withRegisterTerms(registerWords, register)}
        rules={rules}
        filter={filter}
        onChange={(next) => setValues({ ...values, filter: next })}
      />
      <SubmitButton label={words.submit} />
    </form>
  );
}

/** Only a register of land asks for parcels and addresses. A profile may have words of its own. */
function searchWordsOf(
  { intro, search }: RegisterWords,
  profile: Profile | undefined,
): RegisterWords["search"] & { readonly intro: string } {
  const isLand = profile === undefined || profile.parts["parcels"] !== undefined || profile.stamp !== undefined;
  const usual = { ...search, intro, ...(!isLand && search.withoutLand) };
  return {
    ...usual,
    intro: localizeText(profile?.texts["search-intro"]) ?? usual.intro,
    text: localizeText(profile?.texts["search-label"]) ?? usual.text,
    textForStaff: localizeText(profile?.texts["search-label-staff"]) ?? usual.textForStaff,
  };
}

function describeStaffSearch(words: RegisterWords["search"], profile: Profile | undefined): string {
  const fields = profile === undefined ? [] : searchableFieldsOf(profile);
  const labels = fields.map((field) => profileLabelOf(profile, "fields", field, currentLanguage()));
  return labels.length === 0 ? words.hintForStaff : `${words.hintForStaff} ${words.alsoSearched(labels.join(", "))}`;
}

interface RegisterListProps {
  readonly words: RegisterWords;
  readonly registerList: readonly RegisterSummary[];
  isStaffIn(register: string): boolean;
}

/** Shown before the first search. */
function RegisterList({ words, registerList, isStaffIn }: RegisterListProps): VNode {
  const { language } = useShell();
  const { search } = words;
  const offeredSteps = useOfferedSteps(staffedRegisters);
  const describeCount = (records: number): string =>
    records === 0 ? search.empty : search.records(records.toLocaleString(localeOf(language)));
  return (
    <>
      <section aria-labelledby="all">
        <h2 id="all">{search.all}</h2>
        <ul class="found">
          {registerList.map(({ name, title, records, uncounted }) => (
            <li key={name} class="found__one">
              <h3>{registerTitleOf({ name, title })}</h3>
              <p>
                {uncounted ? search.uncounted : describeCount(records)}
                <WithoutCounter register={name}>
                  {!acceptsApplications(name) && ` · ${search.noOfficials}`}
                  {!uncounted && records > 0 && (
                    <>
                      {" · "}
                      <a href={dayBookHref(name)}>{words.history.dayBook.title}</a>
                    </>
                  )}
                </WithoutCounter>
                {isStaffIn(name) && (
                  <>
                    {" · "}
                    <a href={workHref(name)}>{search.workList}</a>
                  </>
                )}
              </p>
              <CounterLinks register={name} />
            </li>
          ))}
        </ul>
      </section>
      <section aria-labelledby="passkey">
        <h2 id="passkey">{search.passkey}</h2>
        <p>{search.passkeyText}</p>
        <div class="buttons">
          <a class="usa-button usa-button--outline" href={myRecordsHref}>
            {search.myRecords}
          </a>
          <a class="usa-button usa-button--outline" href={passkeyHref}>
            {search.passkeyLink}
          </a>
        </div>
      </section>
      {offeredSteps.map(({ href, label, hint }) => (
        <section key={href} aria-label={label}>
          <h2>
            <a href={href}>{label}</a>
          </h2>
          <p>{hint}</p>
        </section>
      ))}
    </>
  );
}
