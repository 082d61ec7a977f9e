/** How names are compared, and the names around the typed one in the alphabet. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../parts/button.tsx";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { useRemote } from "../../use-remote.ts";
import type { RegisterWords } from "./display-context.ts";
import { registers } from "./register-client.ts";
import { searchHref } from "./register-hrefs.ts";

interface NameNeighborsProps {
  readonly words: RegisterWords;
  readonly register: string;
  readonly text: string;
}

export function NameNeighbors(props: NameNeighborsProps): VNode {
  const { rules, alphabet } = props.words.names;
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <details class="registers__filters">
        <summary>{rules.heading}</summary>
        <ul class="usa-list">
          {rules.items.map((item) => (
            <li key={item}>{item}</li>
          ))}
        </ul>
      </details>
      <details class="registers__filters" onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>{alphabet.heading}</summary>
        {isOpen && <Alphabet {...props} />}
      </details>
    </>
  );
}

function Alphabet({ words, register, text }: NameNeighborsProps): VNode {
  const { alphabet } = words.names;
  const [from, setFrom] = useState(text);
  const { value: list, problem } = useRemote(() => registers.browseNames(register, from), `${register} ${from}`);
  const names = [...(list?.before ?? []), ...(list?.after ?? [])];
  // The buttons stay while a page loads, so that they keep the focus.
  return (
    <>
      {problem && <ProblemAlert error={problem} />}
      <div class="buttons">
        <Button label={alphabet.earlier} onClick={() => setFrom(list?.before[0] ?? from)} />
        <Button label={alphabet.later} onClick={() => setFrom(list?.after.at(-1) ?? from)} />
      </div>
      <div aria-live="polite">
        {!list && !problem && <p>{words.loading}</p>}
        {list?.incomplete && <p>{words.search.incomplete}</p>}
        {list && !list.incomplete && names.length === 0 && <p>{alphabet.none}</p>}
        <ul class="usa-list">
          {names.map((name) => (
            <li key={name}>
              <a href={searchHref(register, name)}>{name}</a>
            </li>
          ))}
        </ul>
      </div>
    </>
  );
}
