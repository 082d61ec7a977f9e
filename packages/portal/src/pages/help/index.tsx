/** The pages of text for citizens: help, accessibility and privacy. */
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { agency } from "../../agency.ts";
import { areUpdatesPaused, pauseUpdates } from "../../live-updates.ts";
import { hasRegisters } from "../../office.ts";
import type { PageProps } from "../../page-props.ts";
import { AgencyContact } from "../../parts/agency-contact.tsx";
import { Checkbox } from "../../parts/checkbox.tsx";
import type { words as en, HelpSection } from "../../words/en/help.ts";
import "../../style/help.scss";

type Words = typeof en;
type Topic = keyof Words["topics"];

/** Where the link at the end of a section leads, by the section's name. */
const links: Readonly<Record<string, string>> = {
  getCopy: "/registers/get-copy",
  check: "/",
  lookUp: "/registers",
  apply: "/registers",
  passkeys: "/registers/passkey",
  staff: "/manual",
  tested: "/manual/accessibility",
  registers: "/manual/register-privacy",
};

/** The sections that an office without registers leaves out. */
const registerSections = ["getCopy", "lookUp", "apply", "passkeys", "registers"];

export function Page({ words, route }: PageProps<Words>): VNode {
  const { title, intro, sections, contactText: formatContactText } = words.topics[route.params["topic"] as Topic];
  useEffect(() => {
    document.getElementById(location.hash.slice(1))?.scrollIntoView();
  }, [route]);
  return (
    <div class="help">
      <h1>{title}</h1>
      <p class="intro">{intro}</p>
      {Object.entries<HelpSection>(sections)
        .filter(([name]) => hasRegisters() || !registerSections.includes(name))
        .map(([name, section]) => (
          <Section key={name} name={name} section={section} />
        ))}
      {route.params["topic"] === "accessibility" && <UpdatesChoice words={words.updates} />}
      <h2>{words.contact}</h2>
      <p>{formatContactText(agency?.name ?? words.agency)}</p>
      <AgencyContact />
    </div>
  );
}

function UpdatesChoice({ words }: { readonly words: Words["updates"] }): VNode {
  const [isPaused, setPaused] = useState(areUpdatesPaused);
  const choose = (isChecked: boolean): void => {
    pauseUpdates(isChecked);
    setPaused(areUpdatesPaused());
  };
  return (
    <>
      <h2>{words.heading}</h2>
      <p>{words.text}</p>
      <Checkbox label={words.pause} isChecked={isPaused} onChange={choose} />
    </>
  );
}

function Section({ name, section }: { readonly name: string; readonly section: HelpSection }): VNode {
  const { heading, text, steps, points, link } = section;
  const items = (steps ?? points)?.map((item) => <li key={item}>{item}</li>);
  return (
    <>
      <h2 id={name}>{heading}</h2>
      {items && (steps ? <ol>{items}</ol> : <ul>{items}</ul>)}
      {text && <p>{text}</p>}
      {link && (
        <p>
          <a href={links[name] ?? "/"}>{link}</a>
        </p>
      )}
    </>
  );
}
