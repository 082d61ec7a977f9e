/** One case: whether it is open, its holds, its notes, and its exhibits. */
import type { Case } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { Icon } from "../../parts/icons.tsx";
import { useAction } from "../../use-action.ts";
import { useRemote } from "../../use-remote.ts";
import { CaseHolds } from "./case-holds.tsx";
import { NotesSection } from "./notes.tsx";
import { StoreArea } from "./store/store-area.tsx";
import type { VaultContext } from "./vault-context.ts";
import { caseHref, readCursor, vaultHref } from "./vault-query.ts";
import { VaultResults } from "./vault-results.tsx";

interface CasePageProps {
  readonly context: VaultContext;
  readonly number: string;
  readonly cursor: string | null;
}

export function CasePage({ context, number, cursor }: CasePageProps): VNode {
  const { vault } = context;
  const words = context.words.cases;
  const { value, problem } = useRemote(() => vault.cases({ number }), number);
  const [updatedCase, setUpdatedCase] = useState<Case>();
  const [storeCount, setStoreCount] = useState(0);
  const { busy, error, run } = useAction();
  const currentCase = updatedCase ?? value?.cases[0];
  const mayChange = context.hasGlobalPermission("object:classify");
  const updateCase = async (patch: Parameters<typeof vault.setCase>[1]) =>
    setUpdatedCase(await vault.setCase(number, patch));
  if (problem) return <FailureAlert words={context.words} error={problem} />;
  if (currentCase === undefined) return <p role="status">{value ? words.unknown : context.words.loading}</p>;
  const { isOpen } = currentCase;
  return (
    <>
      <section class={`banner banner--${isOpen ? "held" : "erased"}`} aria-labelledby="case-state" aria-live="polite">
        <Icon name={isOpen ? "lock" : "dash"} size={32} />
        <div>
          <h2 id="case-state">{isOpen ? words.open : words.closed}</h2>
          <p>{isOpen ? words.openText : words.closedText}</p>
          {error && <FailureAlert words={context.words} error={error} />}
          {mayChange && (
            <Button
              label={isOpen ? words.close : words.reopen}
              onClick={() => busy || run(() => updateCase({ isOpen: !isOpen }))}
            />
          )}
        </div>
      </section>
      <CaseHolds context={context} vaultCase={currentCase} onChange={setUpdatedCase} />
      <NotesSection
        context={context}
        notes={currentCase.notes}
        save={mayChange ? (notes) => updateCase({ notes }) : undefined}
      />
      {mayChange && context.hasGlobalPermission("object:store") && (
        <StoreArea
          context={context}
          caseNumber={currentCase.number}
          onSettled={() => setStoreCount((count) => count + 1)}
        />
      )}
      <VaultResults
        context={context}
        heading={words.exhibits}
        noResultsText={words.empty}
        query={{ case: number, limit: 50, ...readCursor(cursor) }}
        hrefOf={(next) => caseHref(number, next)}
        reloadKey={`${isOpen} ${currentCase.holds} ${storeCount}`}
      />
      <ul>
        {mayChange && (
          <li>
            <a href="/vault">{words.addMore}</a>
          </li>
        )}
        <li>
          <a href={vaultHref({ case: currentCase.number, state: "erased" })}>{words.erased}</a>
        </li>
      </ul>
    </>
  );
}
