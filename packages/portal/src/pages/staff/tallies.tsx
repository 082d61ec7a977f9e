/** The queues as a table, and today's totals as cards. Each is loaded by itself, and one that fails says so. */
import { formatUnit } from "@attestry/core/internal/format";
import { msPerDay } from "@attestry/core/internal/units";
import type { VNode } from "preact";
import { Card } from "../../parts/card.tsx";
import { Table } from "../../parts/table.tsx";
import { useShell } from "../../shell.ts";
import type { Tally } from "../../tally.ts";
import { type Remote, useRemote } from "../../use-remote.ts";
import type { words as en } from "../../words/en/staff.ts";

type Words = typeof en;

export interface TallySource {
  readonly title: string;
  /** The page that lists what is counted. */
  readonly href: string;
  load(): Promise<Tally>;
}

interface TalliesProps {
  readonly words: Words;
  readonly sources: readonly TallySource[];
}

function formatCount(words: Words, { value, problem }: Remote<Tally>): string {
  if (value === undefined) return problem ? words.unknown : "…";
  return `${value.count}${value.hasMore ? "+" : ""}`;
}

/** How long something has waited. */
export function Age({ words, since }: { readonly words: Words; readonly since: string }): VNode {
  const { language } = useShell();
  const days = Math.floor((Date.now() - Date.parse(since)) / msPerDay);
  return <time dateTime={since}>{days < 1 ? words.underADay : formatUnit(days, "day", language)}</time>;
}

export function QueueTable({ words, sources }: TalliesProps): VNode {
  return (
    <Table columns={[words.queue, words.waiting, words.oldest]}>
      {sources.map((source) => (
        <QueueRow key={source.href} words={words} source={source} />
      ))}
    </Table>
  );
}

function QueueRow({ words, source }: { readonly words: Words; readonly source: TallySource }): VNode {
  const tally = useRemote(source.load, source.href);
  const oldest = tally.value?.oldest;
  return (
    <tr>
      <th scope="row">
        <a href={source.href}>{source.title}</a>
      </th>
      <td>{tally.value?.count ? <strong>{formatCount(words, tally)}</strong> : formatCount(words, tally)}</td>
      <td>
        {oldest === undefined ? "–" : <Age words={words} since={oldest} />}
        {oldest !== undefined && tally.value?.hasMore && ` ${words.orMore}`}
      </td>
    </tr>
  );
}

export function TotalCards({ words, sources }: TalliesProps): VNode {
  return (
    <ul class="home__cards">
      {sources.map((source) => (
        <TotalCard key={source.href} words={words} source={source} />
      ))}
    </ul>
  );
}

function TotalCard({ words, source }: { readonly words: Words; readonly source: TallySource }): VNode {
  return (
    <Card>
      <strong class="home__total">{formatCount(words, useRemote(source.load, source.href))}</strong>{" "}
      <a href={source.href}>{source.title}</a>
    </Card>
  );
}
