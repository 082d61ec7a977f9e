/** What a counter adds to the pages of every register. Its code and words are loaded only for a register that has one. */
import type { LostNumbers, RegisterRecord } from "@attestry/core/client";
import { hasCounter } from "@attestry/core/internal/register";
import type { ComponentChildren, VNode } from "preact";
import { ProblemAlert } from "../../../parts/problem-alert.tsx";
import { fetchSession, hasPermissionIn } from "../../../session.ts";
import { useShell } from "../../../shell.ts";
import { useRemote } from "../../../use-remote.ts";
import { registers } from "../register-client.ts";
import type { CounterContext } from "./counter-context.ts";
import type { DayBalanceProps } from "./day-balance.tsx";

const dictionaries = {
  en: () => import("../../../words/en/register-counter.ts"),
  es: () => import("../../../words/es/register-counter.ts"),
};

/** Whether the register has a counter; undefined until that is known. */
export function useHasCounter(register: string): boolean | undefined {
  const load = async (): Promise<boolean> =>
    register !== "" && hasCounter(JSON.parse((await registers.profile(register)).text));
  const { value, problem } = useRemote(load, register);
  return problem === undefined ? value : false;
}

interface CounterPartProps {
  readonly register: string;
  /** Is shown as an instrument. */
  readonly record?: RegisterRecord;
  /** Further actions on that instrument. */
  readonly children?: ComponentChildren;
  /** Their numbers and fees are shown. With neither, the links to the counter's pages are. */
  readonly days?: DayBalanceProps["days"];
  /** The files of a register that is not made yet. Its counter's form is shown. */
  readonly sample?: Pick<CounterContext, "rules" | "profile">;
}

export function CounterPart({ register, record, days, sample, children }: CounterPartProps): VNode | null {
  const { language } = useShell();
  const load = () =>
    Promise.all([
      import("./instrument.tsx"),
      import("./day-balance.tsx"),
      import("./counter-nav.tsx"),
      import("./index-fields.tsx"),
      dictionaries[language](),
      fetchSession(),
    ]);
  const { value, problem } = useRemote(load, language);
  if (value === undefined) return problem ? <ProblemAlert error={problem} /> : null;
  const [{ Instrument }, { DayBalance }, { CounterNav }, { SampleFields }, { words }, session] = value;
  if (sample !== undefined) return <SampleFields words={words} {...sample} />;
  if (record !== undefined)
    return (
      <Instrument key={record.number} words={words} record={record} session={session}>
        {children}
      </Instrument>
    );
  if (days !== undefined) return <DayBalance words={words} register={register} days={days} />;
  return (
    <CounterNav words={words} register={register} isClerk={hasPermissionIn(session, register, "register:decide")} />
  );
}

const lostDictionaries = {
  en: () => import("../../../words/en/lost-numbers.ts"),
  es: () => import("../../../words/es/lost-numbers.ts"),
};

interface LostNumbersPartProps {
  readonly register: string;
  /** Default: all that the register has lost. */
  readonly lost?: readonly LostNumbers[];
  /** A number that was looked up in vain. */
  readonly number?: string | undefined;
}

/** For a register that has lost numbers, with or without a counter. Its code is loaded only then. */
export function LostNumbersPart({ register, lost, number }: LostNumbersPartProps): VNode | null {
  const { language } = useShell();
  const { value, problem } = useRemote(
    () => Promise.all([import("./lost-notices.tsx"), lostDictionaries[language](), registers.lostNumbers(register)]),
    `${register} ${language}`,
  );
  if (value === undefined) return problem ? <ProblemAlert error={problem} /> : null;
  const [{ LostNotice }, { words }, allLost] = value;
  return <LostNotice words={words} lost={lost ?? allLost} number={number} />;
}

interface WithoutCounterProps {
  readonly register: string;
  readonly children: ComponentChildren;
}

/** Renders its children only without a counter: with one, they would be untrue or repeat the counter's own links. */
export function WithoutCounter({ register, children }: WithoutCounterProps): ComponentChildren {
  return useHasCounter(register) === false && children;
}

/** Nothing for a register without a counter. */
export function CounterLinks({ register }: { readonly register: string }): VNode | null {
  return useHasCounter(register) ? <CounterPart register={register} /> : null;
}
