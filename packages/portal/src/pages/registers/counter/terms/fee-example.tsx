/** Tries the fees, as they are typed, on a document that the recorder describes. */
import { type Profile, parcelRole } from "@attestry/core/internal/register";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { ChoiceField, TextField } from "../../../../parts/field.tsx";
import { ChargeFields, chargeOf, emptyChargeInput } from "../charge-fields.tsx";
import type { Options } from "./fee-editor.tsx";
import type { TermsWords } from "./terms-words.ts";

interface FeeExampleProps {
  readonly words: TermsWords;
  /** Undefined while a fee cannot be read. */
  readonly profile: Profile | undefined;
  readonly kinds: Options;
  /** A day of the table that is shown. */
  readonly initialDay: string;
}

/** A scan has at most so many pages, and its index so many lines. */
const maxCount = 500;
const countMembers = ["pages", "names", "parcels", "references"] as const;

const parseCount = (text: string): number | undefined =>
  /^\s*\d+\s*$/.test(text) && Number(text) <= maxCount ? Number(text) : undefined;

export function FeeExample({
  words: { example: words, charge: chargeWords },
  profile,
  kinds,
  initialDay,
}: FeeExampleProps): VNode {
  const [input, setInput] = useState({
    kind: kinds[0]?.[0] ?? "",
    day: initialDay,
    pages: "3",
    names: "2",
    parcels: "1",
    references: "0",
  });
  const [chargeInput, setChargeInput] = useState(emptyChargeInput);
  const setterOf = (member: keyof typeof input) => (text: string) =>
    setInput((previous) => ({ ...previous, [member]: text }));
  useEffect(() => setterOf("day")(initialDay), [initialDay]);
  const countOf = (member: (typeof countMembers)[number]): number => parseCount(input[member]) ?? 0;
  const lines = [
    ...Array.from({ length: countOf("names") }, () => ({ role: "grantor" })),
    ...Array.from({ length: countOf("parcels") }, () => ({ role: parcelRole })),
  ];
  const refers = Array.from({ length: countOf("references") }, (_, index) => String(index));
  const hasCounts = countMembers.every((member) => parseCount(input[member]) !== undefined);
  const charge =
    profile !== undefined && hasCounts && input.day !== ""
      ? chargeOf(
          profile,
          { day: input.day, pages: countOf("pages"), lines, refers, fieldValues: { kind: input.kind } },
          chargeInput,
        )
      : undefined;
  return (
    <section aria-labelledby="example" class="counter__example">
      <h2 id="example">{words.heading}</h2>
      <div class="counter__names">
        <ChoiceField
          id="example-kind"
          label={words.kind}
          options={kinds}
          value={input.kind}
          onChange={setterOf("kind")}
        />
        <TextField id="example-day" label={words.day} isDate value={input.day} onInput={setterOf("day")} />
        {countMembers.map((member) => (
          <TextField
            key={member}
            id={`example-${member}`}
            label={words[member]}
            hint={parseCount(input[member]) === undefined ? words.countHint : undefined}
            value={input[member]}
            onInput={setterOf(member)}
          />
        ))}
      </div>
      {charge && (
        <ChargeFields
          words={chargeWords}
          charge={charge}
          input={chargeInput}
          showsErrors={false}
          onChange={setChargeInput}
        />
      )}
      {profile === undefined && <p>{words.incomplete}</p>}
    </section>
  );
}
