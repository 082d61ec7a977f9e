/** The documents that a name matches already. Alerts compare names as the search does, so the search finds them. */
import type { VNode } from "preact";
import { ProblemAlert } from "../../../parts/problem-alert.tsx";
import { useRemote } from "../../../use-remote.ts";
import { fetchRules, registers } from "../register-client.ts";
import { recordHref, searchHref } from "../register-hrefs.ts";
import type { CounterWords } from "./counter-context.ts";

interface AlertPreviewProps {
  readonly words: CounterWords;
  readonly register: string;
  readonly name: string;
}

async function findDocuments(register: string, name: string) {
  const [{ entries }, response] = await Promise.all([fetchRules(register), registers.lookUp(register, name)]);
  // A search also finds numbers and fields, for which no alert is sent.
  const documents = response.records.flatMap(({ number, matches = [], matchedBy }) => {
    const parties = matches.filter(({ role }) => Object.hasOwn(entries, role)).map((match) => match.name);
    return parties.length === 0 ? [] : { number, parties, matchedBy };
  });
  return { ...response, documents };
}

export function AlertPreview({ words: { names, loading }, register, name }: AlertPreviewProps): VNode {
  const { preview } = names;
  const { value: result, problem } = useRemote(() => findDocuments(register, name), `${register} ${name}`);
  return (
    <section aria-labelledby="preview">
      <h2 id="preview">{preview.heading(name)}</h2>
      {problem && <ProblemAlert error={problem} />}
      <p aria-live="polite">
        {!result && !problem && loading}
        {result?.incomplete && preview.incomplete}
        {result && !result.incomplete && (result.documents.length === 0 ? preview.none : preview.found)}
      </p>
      <ul class="found">
        {result?.documents.map(({ number, parties, matchedBy }) => (
          <li key={number} class="found__one">
            <h3>
              <a href={recordHref(register, number)}>{number}</a>
            </h3>
            <p>{parties.join(" · ")}</p>
            {matchedBy && <p class="usa-hint">{names.matchedBy[matchedBy]}</p>}
          </li>
        ))}
      </ul>
      {result?.more && (
        <p>
          <a href={searchHref(register, name)}>{preview.all}</a>
        </p>
      )}
    </section>
  );
}
