/** The ledgers and time stamp authorities of the log, with their state. */
import type { AnchorTargetSummary, NotaryStatus } from "@attestry/core/client";
import type { VNode } from "preact";
import { StatusBadge } from "../../parts/icons.tsx";
import { formatLedgerName } from "../../parts/ledger-name.ts";
import { Time } from "../../parts/time.tsx";
import type { StatusWords } from "./status-words.ts";

/** Whether it is the chain that `attestry up` runs beside the notary, which proves nothing to others. */
export function isOwnChain({ name }: AnchorTargetSummary): boolean {
  return name === "local";
}

export function Ledgers({ status, words }: { readonly status: NotaryStatus; readonly words: StatusWords }): VNode {
  const { ledgers: labels } = words;
  const { places: ledgers = [], problem } = status.anchoring ?? {};
  const hasOnlyOwnChain = ledgers.every(isOwnChain);
  const emptyText = problem === undefined ? labels.none : labels.paused;
  const intro = hasOnlyOwnChain ? labels.onlyOwnChain : labels.intro;
  return (
    <section aria-labelledby="ledgers">
      <h2 id="ledgers">{labels.heading}</h2>
      <p>{ledgers.length === 0 ? emptyText : intro}</p>
      {hasOnlyOwnChain && (
        <p>
          <a href="/manual/ledgers">{labels.add}</a>
        </p>
      )}
      {ledgers.length > 0 && (
        <ul class="cards">
          {ledgers.map((ledger) => (
            <LedgerCard key={ledger.name} ledger={ledger} treeSize={status.treeSize} words={words} />
          ))}
        </ul>
      )}
    </section>
  );
}

/** In whole coins. Less is a chain without real fees. */
const minShownCost = 0.000001;

interface LedgerCardProps {
  readonly ledger: AnchorTargetSummary;
  readonly treeSize: number;
  readonly words: StatusWords;
}

function LedgerCard({ ledger, treeSize, words: { ledgers: labels } }: LedgerCardProps): VNode {
  const unanchoredCount = treeSize - ledger.finalSize;
  const { monthlyCost = 0 } = ledger;
  const isHealthy = ledger.problem === undefined;
  return (
    <li class="card">
      <p class="card__kind">{labels.kinds[ledger.kind]}</p>
      <h3>{isOwnChain(ledger) ? labels.ownChain : formatLedgerName(ledger.name)}</h3>
      {isOwnChain(ledger) && <p>{labels.ownChainNote}</p>}
      <StatusBadge tone={isHealthy ? "good" : "warn"}>{isHealthy ? labels.ok : labels.trouble}</StatusBadge>
      <p>{ledger.finalSize === 0 ? labels.nothing : labels.covered(ledger.finalSize)}</p>
      <p>{unanchoredCount > 0 ? labels.behind(unanchoredCount) : labels.upToDate}</p>
      {ledger.problemReason !== undefined && <p>{labels.reasons[ledger.problemReason]}</p>}
      {monthlyCost >= minShownCost && <p>{labels.monthlyCost(String(monthlyCost))}</p>}
      {ledger.finalTime !== undefined && (
        <p class="card__note">
          {"bridge" in ledger.about ? labels.noLaterThan : labels.newestAnchor} <Time at={ledger.finalTime} />
        </p>
      )}
    </li>
  );
}
