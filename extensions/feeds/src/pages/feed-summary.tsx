/** A feed's settings in plain words, for those who approve it and for its own page. */
import type { FeedSettings } from "@attestry/core/client";
import {
  type Assignment,
  type FeedValue,
  isMark,
  parseFeedMapping,
  parseTemplate,
  templateOf,
  toTableDraft,
} from "@attestry/intake/feed";
import { KeyText, LabeledRows } from "@attestry/portal/internal/parts";
import { type MappingTarget, nameColumn, nameFormat } from "@attestry/portal/internal/registers";
import type { VNode } from "preact";
import type { FeedWords } from "./feed-frame.tsx";
import "@attestry/portal/internal/mapping.scss";
import "../style/feeds.scss";

interface FeedSummaryProps {
  readonly words: FeedWords;
  readonly target: MappingTarget;
  readonly settings: FeedSettings;
}

/** “images/” + Column 1 + “.tif” */
function describeTemplate({ mapping, summary }: FeedWords, template: string): string {
  const { parts, after } = parseTemplate(template);
  const pieces = parts.flatMap(({ before, column, format }) => [
    before && summary.quoted(before),
    nameColumn(mapping, column) + (format && ` (${nameFormat(mapping, format).toLowerCase()})`),
  ]);
  return [...pieces, after && summary.quoted(after)].filter(Boolean).join(" + ");
}

function describeValue(words: FeedWords, target: MappingTarget, meaning: string, value: FeedValue): string {
  const { summary } = words;
  const { or, codes, otherwise } = typeof value === "string" ? ({} as Exclude<FeedValue, string>) : value;
  const source = describeTemplate(words, templateOf(value)) + (or ? summary.or(describeTemplate(words, or)) : "");
  const pairs = Object.entries(codes ?? {});
  if (isMark(meaning) && (codes === undefined || otherwise)) return summary.anyText(source);
  if (isMark(meaning))
    return summary.marks(source, pairs.flatMap(([code, mark]) => (mark ? summary.quoted(code) : [])).join(", "));
  if (codes === undefined) return source;
  const meanings = pairs.map(
    ([code, choice]) => `${summary.quoted(code)} = ${target.formatValue(meaning, choice) || "—"}`,
  );
  const others =
    otherwise === undefined ? summary.othersRefused : summary.others(target.formatValue(meaning, otherwise) || "—");
  return `${source}: ${[...meanings, others].join("; ")}`;
}

export function FeedSummary({ words, target, settings }: FeedSummaryProps): VNode {
  const { summary } = words;
  const mapping = parseFeedMapping(settings.mapping);
  const hasCorrections = mapping.tables.some(({ correction }) => correction !== undefined);
  const toRow = ({ meaning, value, detail }: Assignment) => ({
    label: target.labelOf(meaning),
    value: describeValue(words, target, meaning === "party" ? "" : meaning, value),
    note:
      detail &&
      `${meaning === "party" ? words.mapping.roleColumn : words.mapping.shareColumn}: ${describeValue(words, target, meaning, detail)}`,
  });
  return (
    <div class="feeds__summary">
      <ul>
        <li>{summary.adds}</li>
        <li>{hasCorrections ? summary.corrections : summary.noCorrections}</li>
        <li>{summary.alarms}</li>
        <li>{summary.scopes[mapping.scope]}</li>
        {settings.repeatsFiles !== undefined && <li>{summary.repeatsFiles[`${settings.repeatsFiles}`]}</li>}
        {target.hasScans && <li>{summary.counter}</li>}
        {mapping.doubtfulNames && <li>{words.mapping.oneHolder}</li>}
        {mapping.firstYear !== undefined && <li>{words.mapping.century(mapping.firstYear)}</li>}
        {mapping.isFileOptional && <li>{summary.fileOptional}</li>}
        {settings.folder !== undefined && <li>{summary.fromFolder(settings.folder)}</li>}
        {settings.sender !== undefined && <li>{summary.fromSender}</li>}
      </ul>
      {mapping.tables.map(toTableDraft).map(({ layout, assignments }) => (
        <div key={layout.file}>
          <p>
            <strong>{summary.table(layout.file)}</strong>
          </p>
          <LabeledRows rows={assignments.map(toRow)} />
        </div>
      ))}
    </div>
  );
}

export function Delivery({
  words: { delivery },
  name,
  settings,
}: Omit<FeedSummaryProps, "target"> & { readonly name: string }): VNode {
  const feed = name.includes(" ") ? `"${name}"` : name;
  return (
    <>
      {settings.folder !== undefined && <p>{delivery.folder(settings.folder)}</p>}
      {settings.sender !== undefined && (
        <>
          <p>{delivery.command}</p>
          <p>
            <KeyText
              text={`attestry feed send ${feed} ${delivery.folderWord} --server ${location.origin} --token-file feed.token`}
            />
          </p>
        </>
      )}
    </>
  );
}
