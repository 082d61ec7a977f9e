/**
 * The page behind an extract's QR code: whether the extract is still current, and what has been registered since. It
 * shows no names.
 */
import type { RegisterRecord } from "@attestry/core/client";
import type { Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import type { PageProps } from "../../../page.ts";
import { Failure } from "../../../parts/failure.tsx";
import { Time } from "../../../parts/time.tsx";
import { useRemote } from "../../../remote.ts";
import { trustInput } from "../../../verify/trust-store.ts";
import { askCurrent } from "../../../verify/verifier.ts";
import type { words as en } from "../../../words/en/register-extract.ts";
import { fetchRules, registers } from "../api.ts";
import { readRoute, recordHref } from "../hrefs.ts";
import { Notice } from "../notice.tsx";
import { say, titleOf } from "../terms.ts";
import { Paper } from "./paper.tsx";
import "../../../style/registers.scss";

type Words = typeof en;

interface Loaded {
  readonly record: RegisterRecord;
  readonly rules: Rules;
}

async function load(register: string, number: string): Promise<Loaded> {
  const [record, rules] = await Promise.all([registers.record(register, number), fetchRules(register)]);
  return { record, rules };
}

export function Page({ words, route }: PageProps<Words>): VNode {
  const { register, number } = readRoute(route);
  const version = Number(route.query.get("version"));
  const { value: loaded, problem, at } = useRemote(() => load(register, number), route.path);
  return (
    <div class="narrow registers">
      <h1>{words.heading(number)}</h1>
      <p class="intro">
        {titleOf(words.terms, { name: register, title: loaded?.rules.title ?? register })}, {words.version(version)}
      </p>
      {problem && <Failure words={words} error={problem} />}
      {!loaded && !problem && <p role="status">{words.loading}</p>}
      {loaded && at !== undefined && (
        <Standing words={words} {...loaded} version={version} at={Math.floor(at / 1000)} />
      )}
      {loaded && (
        <>
          <h2>{words.paper.heading}</h2>
          <p>{words.paper.text}</p>
          <Paper words={words.paper} about={{ register, number, version }} />
          <div class="buttons">
            <a class="usa-button" href={recordHref(register, number)}>
              {words.paper.record}
            </a>
            <a class="usa-button usa-button--outline" href="/">
              {words.paper.verify}
            </a>
          </div>
        </>
      )}
    </div>
  );
}

interface StandingProps extends Loaded {
  readonly words: Words;
  /** The version that the extract shows. */
  readonly version: number;
  /** When the notary said so: seconds of Unix time. */
  readonly at: number;
}

/** The time of the log's status proof; until that is checked, and without one, the time of the notary's answer. */
function Proved({ words, record, children }: { words: Words; record: RegisterRecord; children: VNode }): VNode {
  const { register, number, steps } = record;
  const lastEntry = steps.at(-1)?.entryIndex ?? 0;
  const ask = (): Promise<number | undefined> =>
    askCurrent({ notary: location.origin, trust: trustInput(), register, record: number, lastEntry });
  const { value: time } = useRemote(ask, `${register} ${number} ${lastEntry}`);
  if (time === undefined) return children;
  return (
    <p>
      {words.currentAsOf} <Time at={time} />. {words.proved}
    </p>
  );
}

function Standing({ words, record, rules, version, at }: StandingProps): VNode {
  const asOf = (
    <p>
      {words.asOf} <Time at={at} />
    </p>
  );
  if (!Number.isSafeInteger(version) || version < 1 || version > record.version)
    return (
      <Notice tone="caution" heading={words.unknown.heading}>
        <p>{words.unknown.text}</p>
      </Notice>
    );
  if (rules.revoked.includes(record.state))
    return (
      <Notice tone="bad" heading={words.revoked.heading}>
        <p>{words.revoked.text}</p>
        {asOf}
      </Notice>
    );
  if (version >= record.since)
    return (
      <Notice tone="good" heading={words.holds.heading}>
        <p>{words.holds.text}</p>
        <Proved words={words} record={record}>
          {asOf}
        </Proved>
      </Notice>
    );
  return (
    <>
      <Notice tone="caution" heading={words.outdated.heading}>
        <p>{words.outdated.text}</p>
        {asOf}
      </Notice>
      <h2>{words.changed}</h2>
      <ol class="history">
        {record.steps
          .filter((step) => step.version > version)
          .map((step) => (
            <li key={step.version} class="history__step">
              <h3>{say(words.terms.steps, step.name)}</h3>
              <p>
                <Time at={step.registeredAt} day />
              </p>
            </li>
          ))}
      </ol>
    </>
  );
}
