/** The page `registers`: finds a record by its number, its parcel or its place. The address holds the whole search. */

import type { FoundRecord, RegisterSummary } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { takesApplications } from "../../office.ts";
import type { PageProps } from "../../page.ts";
import { ChoiceField, TextField } from "../../parts/field.tsx";
import { FirstStep } from "../../parts/first-step.tsx";
import { Problem } from "../../parts/problem.tsx";
import { useRemote } from "../../remote.ts";
import { fetchSession, mayIn } from "../../session.ts";
import { useShell } from "../../shell.ts";
import { About } from "./about.tsx";
import { registers } from "./api.ts";
import type { RegisterWords } from "./context.ts";
import { declareHref, ownHref, passkeyHref, readRoute, recordHref, searchHref, workHref } from "./hrefs.ts";
import { Identify } from "./identify.tsx";
import { PendingFound } from "./pending-found.tsx";
import { say, titleOf } from "./terms.ts";
import "../../style/registers.scss";

/** The most records that the notary returns for a search. */
const most = 50;

export function Page({ words, route }: PageProps<RegisterWords>): VNode {
  const { value: all, problem } = useRemote(() => registers.registers(), "registers");
  const { value: session } = useRemote(fetchSession, "session");
  const { query } = route;
  const register = query.get("in") ?? (readRoute(route).register || all?.[0]?.name) ?? "";
  const text = query.get("q") ?? "";
  const isStaff = session !== undefined && mayIn(session, register, "register:read");
  if (all?.length === 0)
    return (
      <div class="registers">
        <h1>{words.title}</h1>
        <p>{words.search.noRegisters}</p>
      </div>
    );
  return (
    <div class="registers">
      <h1>{words.title}</h1>
      <p class="intro">{words.intro}</p>
      {problem && (problem.code === "NOT_FOUND" ? <p>{words.search.noRegisters}</p> : <Problem error={problem} />)}
      {!all && !problem && <p role="status">{words.loading}</p>}
      {all?.every(({ name }) => name !== register) && <p>{words.search.noSuchRegister}</p>}
      {text === "" && all?.every(({ records, uncounted }) => uncounted || records === 0) && (
        <FirstStep words={words.first} href="/manual/registers">
          <p>
            {words.first.command} <code>attestry register import {all[0]?.name} FILE.csv</code>
          </p>
        </FirstStep>
      )}
      {all && (
        <Search
          key={`${register} ${text}`}
          words={words.search}
          terms={words.terms}
          all={all}
          given={{ register, text }}
          isStaff={isStaff}
        />
      )}
      {text !== "" && <Found words={words} register={register} text={text} isStaff={isStaff} />}
      {text !== "" && !isStaff && <Identify terms={words.terms} register={register} />}
      {all && text === "" && (
        <Registers
          words={words}
          all={all}
          isStaff={(name) => session !== undefined && mayIn(session, name, "register:decide")}
        />
      )}
    </div>
  );
}

interface SearchProps {
  readonly words: RegisterWords["search"];
  readonly terms: RegisterWords["terms"];
  readonly all: readonly RegisterSummary[];
  readonly given: { readonly register: string; readonly text: string };
  readonly isStaff: boolean;
}

function Search({ words, terms, all, given, isStaff }: SearchProps): VNode {
  const { navigate } = useShell();
  const [typed, setTyped] = useState(given);
  const submit = (event: Event): void => {
    event.preventDefault();
    if (typed.text.trim() === "") document.querySelector<HTMLElement>("#record")?.focus();
    else navigate(searchHref(typed.register, typed.text.trim()));
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: no browser reads out <search> yet
    <form class="registers__search" role="search" onSubmit={submit}>
      <ChoiceField
        id="register"
        label={words.register}
        options={all.map((one) => [one.name, titleOf(terms, one)])}
        value={typed.register}
        onChange={(register) => setTyped({ ...typed, register })}
      />
      <TextField
        id="record"
        label={isStaff ? words.textForStaff : words.text}
        hint={isStaff ? words.hintForStaff : words.hint}
        value={typed.text}
        onInput={(text) => setTyped({ ...typed, text })}
      />
      <button type="submit" class="usa-button">
        {words.go}
      </button>
    </form>
  );
}

interface FoundProps {
  readonly words: RegisterWords;
  readonly register: string;
  readonly text: string;
  readonly isStaff: boolean;
}

function Found({ words, register, text, isStaff }: FoundProps): VNode {
  const [round, setRound] = useState(0);
  const { value: answer, problem } = useRemote(() => registers.lookUp(register, text), `${register} ${text} ${round}`);
  const { value: pending } = useRemote(
    async () => (register === "births" ? (await registers.applications(register, { q: text })).applications : []),
    `${register} ${text}`,
  );
  const found = answer?.records;
  const hasNothing = found?.length === 0 && !answer?.incomplete && !pending?.length;
  const { search } = words;
  return (
    <section aria-labelledby="results">
      <h2 id="results">{search.results}</h2>
      {problem && <Problem error={problem} />}
      <p role="status">
        {!found && !problem && words.loading}
        {found && (hasNothing ? search.none : search.found(found.length))}
        {hasNothing && !isStaff && <> {search.noNames}</>}
        {found?.length === most && <> {search.most}</>}
      </p>
      {answer?.incomplete && (
        <p>
          {search.incomplete}{" "}
          <button type="button" class="usa-button usa-button--unstyled" onClick={() => setRound(round + 1)}>
            {words.record.again}
          </button>
        </p>
      )}
      <ul class="found">
        {found?.map((record) => (
          <FoundOne key={record.number} words={words} register={register} record={record} />
        ))}
      </ul>
      <PendingFound words={words} register={register} applications={pending ?? []} />
      <p>
        <a href={searchHref(register)}>{search.all}</a>
      </p>
    </section>
  );
}

interface FoundOneProps {
  readonly words: RegisterWords;
  readonly register: string;
  readonly record: FoundRecord;
}

function FoundOne({ words, register, record: { number, state, parcels, about } }: FoundOneProps): VNode {
  return (
    <li class="found__one">
      <h3>
        <a href={recordHref(register, number)}>{number}</a>
      </h3>
      <About texts={about} />
      <p>
        {say(words.terms.states, state)}
        {parcels.length > 0 && ` · ${words.search.parcels(parcels.map((parcel) => parcel.number).join(", "))}`}
      </p>
    </li>
  );
}

interface RegistersProps {
  readonly words: RegisterWords;
  readonly all: readonly RegisterSummary[];
  isStaff(register: string): boolean;
}

/** Shown before the first search. */
function Registers({ words, all, isStaff }: RegistersProps): VNode {
  const { language } = useShell();
  const { search, terms } = words;
  return (
    <>
      <section aria-labelledby="all">
        <h2 id="all">{search.all}</h2>
        <ul class="found">
          {all.map(({ name, title, records, uncounted }) => (
            <li key={name} class="found__one">
              <h3>{titleOf(terms, { name, title })}</h3>
              <p>
                {uncounted
                  ? search.uncounted
                  : records === 0
                    ? search.empty
                    : search.records(records.toLocaleString(language))}
                {!takesApplications(name) && ` · ${search.unstaffed}`}
                {isStaff(name) && (
                  <>
                    {" · "}
                    <a href={workHref(name)}>{search.work}</a>
                  </>
                )}
              </p>
            </li>
          ))}
        </ul>
      </section>
      <section aria-labelledby="passkey">
        <h2 id="passkey">{search.passkey}</h2>
        <p>{search.passkeyText}</p>
        <div class="buttons">
          <a class="usa-button usa-button--outline" href={ownHref}>
            {search.mine}
          </a>
          <a class="usa-button usa-button--outline" href={passkeyHref}>
            {search.passkeyGo}
          </a>
        </div>
      </section>
      {takesApplications("births") && (
        <section aria-labelledby="birth">
          <h2 id="birth">{search.birth}</h2>
          <p>{search.birthText}</p>
          <p>
            <a class="usa-button usa-button--outline" href={declareHref}>
              {search.birthGo}
            </a>
          </p>
        </section>
      )}
    </>
  );
}
