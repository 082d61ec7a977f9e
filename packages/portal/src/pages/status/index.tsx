/** The page `status`: the log's current state, for everybody. */
import type { NotaryStatus } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { notary } from "../../api.ts";
import type { PageProps } from "../../page.ts";
import { FirstStep } from "../../parts/first-step.tsx";
import { Problem } from "../../parts/problem.tsx";
import { useRemote } from "../../remote.ts";
import { useShell } from "../../shell.ts";
import { NewestCheckpoint } from "./checkpoint.tsx";
import type { StatusWords } from "./context.ts";
import { History } from "./history.tsx";
import { isOwnChain, Ledgers } from "./ledgers.tsx";
import "../../style/marks.scss";
import "../../style/status.scss";
import { Button } from "../../parts/button.tsx";

const statusEvery = 3000;
const historyEvery = 15_000;

export function Page({ words, route }: PageProps<StatusWords>): VNode {
  const [isLive, setLive] = useState(true);
  const { value, problem, at } = useRemote(() => notary.status(), "status", isLive ? statusEvery : undefined);
  const { live } = words;
  return (
    <div>
      <h1>{words.title}</h1>
      <p class="intro">{words.intro}</p>
      <p class="live">
        {isLive ? live.on : live.off}{" "}
        <Button look="unstyled" label={isLive ? live.pause : live.resume} onClick={() => setLive(!isLive)} />
      </p>
      {problem && <Problem error={problem} since={at} />}
      {value ? <Figures status={value} words={words} /> : !problem && <p>{words.loading}</p>}
      {value?.treeSize === 0 && <FirstStep words={words.first} href="/notarize" />}
      <History words={words} span={route.query.get("span")} every={isLive ? historyEvery : undefined} />
      {value && <NewestCheckpoint status={value} words={words} />}
      {value && <Ledgers status={value} words={words} />}
    </div>
  );
}

/** The most important figures. */
function Figures({ status, words }: { readonly status: NotaryStatus; readonly words: StatusWords }): VNode {
  const { language } = useShell();
  const { figures: said } = words;
  const { treeSize, witnesses = [], anchoring, queue } = status;
  const current = witnesses.filter(({ lastSize, healthy }) => healthy && lastSize >= treeSize).length;
  const places = anchoring?.places ?? [];
  const others = places.filter((place) => !isOwnChain(place));
  const anchored = Math.max(0, ...others.map(({ finalSize }) => finalSize)).toLocaleString(language);
  const figures = [
    { label: said.entries, value: treeSize.toLocaleString(language) },
    { label: said.cosigned, value: witnesses.length === 0 ? said.noWitness : said.of(current, witnesses.length) },
    { label: said.anchored, value: others.length === 0 && places.length > 0 ? said.onlyOwn : anchored },
    { label: said.waiting, value: (queue?.entries ?? 0).toLocaleString(language) },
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
