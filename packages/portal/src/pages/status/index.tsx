/** The page `status`: the log's current state, for everybody. */
import type { NotaryStatus } from "@attestry/core/client";
import { localeOf } from "@attestry/core/internal/format";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { notary } from "../../notary-api.ts";
import type { PageProps } from "../../page-props.ts";
import { EmptyState } from "../../parts/empty-state.tsx";
import { ProblemAlert } from "../../parts/problem-alert.tsx";
import { useShell } from "../../shell.ts";
import { useRemote } from "../../use-remote.ts";
import { isOwnChain, Ledgers } from "./ledgers.tsx";
import { NewestCheckpoint } from "./newest-checkpoint.tsx";
import { StatusHistoryPlots } from "./status-history-plots.tsx";
import type { StatusWords } from "./status-words.ts";
import "../../style/marks.scss";
import "../../style/status.scss";
import { Button } from "../../parts/button.tsx";

const statusIntervalMs = 3000;
const historyIntervalMs = 15_000;

export function Page({ words, route }: PageProps<StatusWords>): VNode {
  const [isLive, setLive] = useState(true);
  const { value, problem, fetchedAt } = useRemote(
    () => notary.status(),
    "status",
    isLive ? statusIntervalMs : undefined,
  );
  const { live } = words;
  return (
    <div>
      <h1>{words.title}</h1>
      <p class="intro">{words.intro}</p>
      <p class="live">
        {isLive ? live.on : live.off}{" "}
        <Button variant="unstyled" label={isLive ? live.pause : live.resume} onClick={() => setLive(!isLive)} />
      </p>
      {problem && <ProblemAlert error={problem} lastFetchedAt={fetchedAt} />}
      {value ? <KeyFigures status={value} words={words} /> : !problem && <p>{words.loading}</p>}
      {value?.treeSize === 0 && <EmptyState words={words.firstStep} href="/notarize" />}
      <StatusHistoryPlots
        words={words}
        span={route.query.get("span")}
        intervalMs={isLive ? historyIntervalMs : undefined}
      />
      {value && <NewestCheckpoint status={value} words={words} />}
      {value && <Ledgers status={value} words={words} />}
    </div>
  );
}

/** The most important figures. */
function KeyFigures({ status, words }: { readonly status: NotaryStatus; readonly words: StatusWords }): VNode {
  const { language } = useShell();
  const { figures: labels } = words;
  const { treeSize, witnesses = [], anchoring, queue } = status;
  const upToDateWitnesses = witnesses.filter(({ lastSize, healthy }) => healthy && lastSize >= treeSize).length;
  const places = anchoring?.places ?? [];
  const externalPlaces = places.filter((place) => !isOwnChain(place));
  const anchoredCount = Math.max(0, ...externalPlaces.map(({ finalSize }) => finalSize)).toLocaleString(
    localeOf(language),
  );
  const figures = [
    { label: labels.entries, value: treeSize.toLocaleString(localeOf(language)) },
    {
      label: labels.cosigned,
      value: witnesses.length === 0 ? labels.noWitness : labels.countOfTotal(upToDateWitnesses, witnesses.length),
    },
    { label: labels.anchored, value: anchoredCount },
    { label: labels.waiting, value: (queue?.entries ?? 0).toLocaleString(localeOf(language)) },
  ];
  return (
    <dl class="figures">
      {figures.map(({ label, value }) => (
        <div key={label} class="figures__one">
          <dt>{label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
