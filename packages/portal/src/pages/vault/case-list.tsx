/** The cases that the user may see, and making a new one. */
import type { Case } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { SubmitButton } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { TextField } from "../../parts/field.tsx";
import { Icon } from "../../parts/icons.tsx";
import { useShell } from "../../shell.ts";
import { useAction } from "../../use-action.ts";
import { useDraft, useDraftState } from "../../use-draft.ts";
import { useRemote } from "../../use-remote.ts";
import { isCaseNumber } from "./object-cases.tsx";
import { VaultPanel } from "./vault-action-form.tsx";
import type { VaultContext } from "./vault-context.ts";
import { caseHref, partlyHeldHref } from "./vault-query.ts";

interface CaseListProps {
  readonly context: VaultContext;
  readonly query: URLSearchParams;
}

export function CaseList({ context, query }: CaseListProps): VNode {
  const words = context.words.cases;
  const { navigate } = useShell();
  const text = query.get("text") ?? "";
  const cursor = query.get("cursor");
  const [input, setInput] = useState(text);
  const isPartlyHeld = query.has("partly-held");
  const { value, problem } = useRemote(
    () => context.vault.cases({ text, ...(isPartlyHeld && { isPartlyHeld }), ...(cursor && { cursor }) }),
    `${query}`,
  );
  const find = (event: Event): void => {
    event.preventDefault();
    navigate(`/vault/cases?${new URLSearchParams({ text: input.trim() })}`);
  };
  return (
    <>
      <p class="intro">{words.intro}</p>
      {context.hasGlobalPermission("object:classify") && <NewCase context={context} />}
      {/* biome-ignore lint/a11y/useSemanticElements: no browser reads out <search> yet */}
      <form class="use" role="search" onSubmit={find}>
        <TextField id="text" label={context.words.find.text} hint={words.textHint} value={input} onInput={setInput} />
        <div class="use__buttons">
          <SubmitButton label={context.words.find.search} />
        </div>
      </form>
      {context.hasGlobalPermission("object:hold") && (
        <p>{isPartlyHeld ? words.partlyHeldList : <a href={partlyHeldHref}>{words.partlyHeld}</a>}</p>
      )}
      {problem && <FailureAlert words={context.words} error={problem} />}
      <p role="status">
        {value && (value.cases.length === 0 ? words.none : context.words.results.found(value.cases.length))}
      </p>
      <ul class="found">
        {value?.cases.map((caseSummary) => (
          <li key={caseSummary.number} class="found__one">
            <div>
              <h2>
                <a href={caseHref(caseSummary.number)}>
                  <bdi>{caseSummary.number}</bdi>
                </a>
              </h2>
              <p>
                <bdi>{[caseSummary.notes?.title, caseSummary.notes?.officer].filter(Boolean).join(" · ")}</bdi>
              </p>
              {caseSummary.holds && <p>{words.heldBy(caseSummary.holds.join(", "))}</p>}
            </div>
            <CaseTag context={context} isOpen={caseSummary.isOpen} />
          </li>
        ))}
      </ul>
      {value?.next !== undefined && (
        <a
          class="usa-button usa-button--outline"
          href={`/vault/cases?${new URLSearchParams({ ...Object.fromEntries(query), cursor: value.next })}`}
        >
          {words.older}
        </a>
      )}
    </>
  );
}

function CaseTag({ context, isOpen }: { readonly context: VaultContext } & Pick<Case, "isOpen">): VNode {
  return (
    <p class={`state-tag state-tag--${isOpen ? "held" : "erased"}`}>
      <Icon name={isOpen ? "lock" : "dash"} size={20} />
      {isOpen ? context.words.cases.open : context.words.cases.closed}
    </p>
  );
}

function NewCase({ context }: { readonly context: VaultContext }): VNode {
  const words = context.words.cases;
  const { navigate } = useShell();
  const draft = useDraft("new case");
  const [input, setInput] = useDraftState(draft, "input", "");
  const [isInvalid, setInvalid] = useState(false);
  const { busy, error, run } = useAction(draft);
  const submit = async (event: Event): Promise<void> => {
    event.preventDefault();
    const number = input.trim();
    setInvalid(!isCaseNumber(number));
    if (isCaseNumber(number)) await run(async () => navigate(caseHref((await context.vault.setCase(number)).number)));
  };
  return (
    <section aria-labelledby="new-case">
      <h2 id="new-case" class="usa-sr-only">
        {words.heading}
      </h2>
      <VaultPanel name="new-case" title={words.newCase}>
        <form onSubmit={submit}>
          <TextField
            id="case"
            label={words.number}
            hint={words.hint}
            error={isInvalid ? words.numberInvalid : undefined}
            value={input}
            onInput={setInput}
          />
          {error && <FailureAlert words={context.words} error={error} />}
          <SubmitButton label={words.createCase} disabled={busy} />
        </form>
      </VaultPanel>
    </section>
  );
}
