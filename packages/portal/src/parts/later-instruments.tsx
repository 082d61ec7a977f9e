/** The later instruments that refer to a recorded one, or that have made an extract out of date. */
import type { LaterInstrument, Standing } from "@attestry/core/client";
import type { VNode } from "preact";
import { useShell } from "../shell.ts";
import { words as en } from "../words/en/later-instruments.ts";
import { words as es } from "../words/es/later-instruments.ts";
import { formatIsoDate } from "./time.tsx";

interface LaterInstrumentsProps {
  /** An instrument with a `register` of its own is in that register. */
  readonly instruments: readonly (LaterInstrument & { readonly register?: string })[] | undefined;
  /** With it, each number is a link. */
  readonly register?: string | undefined;
  readonly heading?: "heading" | "changed";
}

/** The instruments that a standing names. */
export function StandingInstruments({
  standing,
  register,
}: Pick<LaterInstrumentsProps, "register"> & { readonly standing: Standing }): VNode {
  const changed = standing.state === "ended" ? standing.changedInstruments : undefined;
  return (
    <>
      <LaterInstruments instruments={changed} register={register} heading="changed" />
      <LaterInstruments instruments={standing.laterInstruments} register={register} />
    </>
  );
}

export function LaterInstruments({
  instruments = [],
  register,
  heading = "heading",
}: LaterInstrumentsProps): VNode | null {
  const { language } = useShell();
  if (instruments.length === 0) return null;
  const words = { en, es }[language];
  return (
    <div data-later-instruments>
      <p>{words[heading]}</p>
      <ul>
        {instruments.map(({ register: ownRegister, number, kindLabel, day, parties = [], through, isUnderReview }) => {
          const name = `${kindLabel?.[language] ?? ""} ${number}`.trim();
          const href =
            register && `/registers/${[ownRegister ?? register, "records", number].map(encodeURIComponent).join("/")}`;
          const facts = [
            day && (formatIsoDate(day, language) ?? day),
            through && words.through(through),
            isUnderReview && words.review,
            ...parties.map(({ role, name: party }) =>
              role === "grantor" || role === "grantee" ? `${words[role]}: ${party}` : party,
            ),
          ];
          return (
            <li key={number}>
              {href ? <a href={href}>{name}</a> : name}
              {facts.filter(Boolean).map((fact, index) => (
                <span key={index}>
                  {" · "}
                  <bdi>{fact}</bdi>
                </span>
              ))}
            </li>
          );
        })}
      </ul>
    </div>
  );
}
