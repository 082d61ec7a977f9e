/** What a feed has not taken, as lines of text. */
import type { FeedOpenRefusal, FeedRefusalPage } from "@attestry/core/client";
import { words } from "../words/en/register-feeds.ts";

type Problem = NonNullable<FeedOpenRefusal["problem"]>;

const { problems, awaitsFile: awaitsFileText } = words.refusal;

export const formatUnread = ({ path, code }: { readonly path: string; readonly code: Problem }): string =>
  `${path}: ${problems[code]}`;

function formatOpenRefusal({ id, name, count, number, refusal, problem, file, awaitsFile }: FeedOpenRefusal): string {
  const origin = `[${name}; ${id}]`;
  if (refusal === undefined)
    return `  Not imported, ${file ?? (count > 1 ? count : name)}: ${problems[problem ?? "lost"]} ${origin}`;
  const { code, table = 0, row, column, detail } = refusal;
  const place = [number, row && `table ${table + 1}, line ${row}`, column && `column ${column}`].filter(Boolean);
  const sentences = [words.mapping.refusals[code], detail, awaitsFile && awaitsFileText, origin].filter(Boolean);
  return `  Refused ${place.join(", ")}: ${sentences.join(" ")}`;
}

export function formatRefusals({ refusals, count }: Omit<FeedRefusalPage, "version">): string[] {
  const rest = refusals.reduce((left, refusal) => left - refusal.count, count);
  return [
    ...refusals.map(formatOpenRefusal),
    ...(rest > 0 ? [`  And ${rest} more, which the feed's page lists.`] : []),
  ];
}
