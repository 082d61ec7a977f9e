/** A feed's nights, each with what was new, corrected, refused and alarming. The newest is open. */
import type { FeedLine, FeedNight, FeedSettings } from "@attestry/core/client";
import { useRemote } from "@attestry/portal/internal/app";
import { Alert, Button, ProblemAlert, Time } from "@attestry/portal/internal/parts";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { describePart, RecordLink } from "./alarm-differences.tsx";
import { createFeedsClient } from "./feed-client.ts";
import type { FeedContext, SectionProps } from "./feed-frame.tsx";
import { listTableNames, RefusedRow } from "./refusals.tsx";
import { usePages } from "./use-pages.ts";

interface NightsProps extends SectionProps {
  readonly settings: FeedSettings | undefined;
}

type NightProps = NightsProps & { readonly night: FeedNight };

const mainOutcomes = ["added", "corrected", "refused", "alarming"] as const;
const listedOutcomes = ["alarming", "refused", "corrected", "rejected", "outdated", "added"] as const;
/** A longer list is folded. */
const maxOpenLines = 20;

export function Nights(props: NightsProps): VNode {
  const { words, target, version } = props;
  const {
    value: nights,
    problem,
    showMore,
  } = usePages((before) => createFeedsClient().listNights(target.name, before), 14, version);
  return (
    <section aria-labelledby="nights">
      <h2 id="nights">{words.night.heading}</h2>
      {problem && <ProblemAlert error={problem} />}
      {nights?.length === 0 && <p>{words.night.none}</p>}
      {nights?.map((night, index) => (
        <Night key={night.id} {...props} night={night} isNewest={index === 0} />
      ))}
      {showMore && <Button label={words.older} onClick={showMore} />}
    </section>
  );
}

function Night({ isNewest, ...props }: NightProps & { readonly isNewest: boolean }): VNode {
  const words = props.words.night;
  const { name, state, exportedAt, counts, missingColumn, unreadableTable } = props.night;
  const [isOpen, setOpen] = useState(isNewest);
  return (
    <details class="feeds__night" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <strong>
          <Time at={exportedAt} />
        </strong>{" "}
        ·{" "}
        {state === "unreadable"
          ? words.states.unreadable
          : mainOutcomes.map((outcome) => `${words.outcomes[outcome]}: ${counts[outcome]}`).join(" · ")}
      </summary>
      <p>
        {words.folder(name)} {words.outcomes.unchanged}: {counts.unchanged}. {state !== "taken" && words.states[state]}
      </p>
      {missingColumn && (
        <Alert tone="warning" isSlim isStatic text={words.missingColumn(missingColumn.file, missingColumn.column)} />
      )}
      {unreadableTable && (
        <Alert
          tone="warning"
          isSlim
          isStatic
          text={`${unreadableTable.file}: ${props.words.mapping.tableFaults[unreadableTable.code]}`}
        />
      )}
      {isOpen && (state === "taken" || state === "older") && <NightLines {...props} />}
    </details>
  );
}

function NightLines(props: NightProps): VNode {
  const { words, target, night, settings } = props;
  const { value: report, problem } = useRemote(
    () => createFeedsClient().getNight(target.name, night.id),
    JSON.stringify(night),
  );
  if (report === undefined) return problem ? <ProblemAlert error={problem} /> : <p role="status">{words.loading}</p>;
  if (report.lines === undefined) return <p>{words.night.linesLost}</p>;
  const tableNames = listTableNames(settings);
  const groups = Map.groupBy(
    report.lines.filter(({ number, refusal }) => number ?? refusal),
    ({ outcome }) => outcome,
  );
  return (
    <>
      {report.lines.some(({ number, refusal }) => !(number ?? refusal)) && <p>{words.night.hidden}</p>}
      {listedOutcomes.map((outcome) => {
        const lines = groups.get(outcome) ?? [];
        return (
          lines.length > 0 && (
            <details key={outcome} open={outcome !== "added" && lines.length <= maxOpenLines}>
              <summary>
                {words.night.outcomes[outcome]} ({night.counts[outcome]})
              </summary>
              <ul class="feeds__list">
                {lines.map((line, index) => (
                  <Line key={index} {...props} line={line} tableNames={tableNames} />
                ))}
                {night.counts[outcome] > lines.length && (
                  <li>{words.mapping.more(night.counts[outcome] - lines.length)}</li>
                )}
              </ul>
            </details>
          )
        );
      })}
    </>
  );
}

function Line({
  words,
  target,
  line,
  tableNames,
}: FeedContext & { readonly line: FeedLine; readonly tableNames: readonly string[] }): VNode {
  const { number, changed = [], refusal } = line;
  if (refusal === undefined)
    return (
      <li>
        <RecordLink target={target} number={number ?? ""} />
        {changed.length > 0 && `: ${changed.map((part) => describePart(words, target, part)).join(", ")}`}
      </li>
    );
  return (
    <li>
      <RefusedRow words={words} target={target} number={number} refusal={refusal} tableNames={tableNames} />
    </li>
  );
}
