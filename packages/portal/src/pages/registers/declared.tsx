/** The declared births for whose registration nobody has applied. The notary lists them only for its staff. */
import type { VNode } from "preact";
import { Problem } from "../../parts/problem.tsx";
import { useRemote } from "../../remote.ts";
import { About } from "./about.tsx";
import { registers } from "./api.ts";
import { applyHref } from "./hrefs.ts";
import type { Terms } from "./terms.ts";

export interface DeclaredProps {
  readonly terms: Terms;
  /** Lists only this record. */
  readonly only?: string;
}

export function Declared({ terms: { declared: words }, only }: DeclaredProps): VNode | null {
  const { value, problem } = useRemote(() => registers.declared("births"), "declared", 30_000);
  const records = value?.records.filter(({ number }) => number === (only ?? number)) ?? [];
  if (problem) return <Problem error={problem} />;
  if (records.length === 0 && value?.incomplete !== true) return null;
  return (
    <section aria-labelledby="declared">
      <h2 id="declared">{words.heading}</h2>
      <p>
        {words.text} {value?.incomplete && words.incomplete}
      </p>
      <ul class="found">
        {records.map(({ number, about }) => (
          <li key={number} class="found__one">
            <h3>
              <a href={applyHref("births", number, { step: "register" })}>{words.go(number)}</a>
            </h3>
            <About texts={about} />
          </li>
        ))}
      </ul>
    </section>
  );
}
