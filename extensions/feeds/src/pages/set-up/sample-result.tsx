/** What the sample night would become under the choices. */
import type { FeedMapping, TableFaultCode } from "@attestry/intake/feed";
import { useRemote } from "@attestry/portal/internal/app";
import { Alert } from "@attestry/portal/internal/parts";
import { describePlace, type MappingTarget, RecordPreview, ShortList } from "@attestry/portal/internal/registers";
import type { VNode } from "preact";
import type { FeedWords } from "../feed-frame.tsx";
import { previewSample, type SampleNight } from "./sample-night.ts";

interface SampleResultProps {
  readonly words: FeedWords;
  readonly target: MappingTarget;
  readonly mapping: FeedMapping;
  readonly night: SampleNight;
  /** Changes with the sample. */
  readonly sampleCount: number;
}

export function SampleResult({ words, target, mapping, night, sampleCount }: SampleResultProps): VNode {
  const { value, problem } = useRemote(() => previewSample(mapping, night), JSON.stringify([mapping, sampleCount]));
  if (problem !== undefined) {
    const { file, column, fault } = problem.data;
    let text = words.setUp.unreadable;
    if (column) text = words.night.missingColumn(String(file), String(column));
    if (fault) text = `${file}: ${words.mapping.tableFaults[fault as TableFaultCode]}`;
    return <Alert tone="warning" isSlim text={text} />;
  }
  if (value === undefined) return <p role="status">{words.loading}</p>;
  const { records, badRows, tableNames } = value;
  const hasFiles = mapping.tables.some(({ files }) => files !== undefined);
  const withoutFile = hasFiles ? records.filter(({ files, isDeleted }) => files.length === 0 && !isDeleted) : [];
  const corrections = records.filter(({ isCorrection }) => isCorrection).length;
  return (
    <>
      <p role="status">
        {words.setUp.result(records.length, corrections, badRows.length)}{" "}
        {night.tables.some(({ isCut }) => isCut) && words.setUp.onlyStart}
      </p>
      {withoutFile.length > 0 && (
        <Alert
          tone="warning"
          isSlim
          isStatic
          text={words.setUp.withoutFile(withoutFile.length, withoutFile[0]?.filePatterns[0] ?? "—")}
        />
      )}
      <ShortList
        words={words.mapping}
        lines={badRows.map(
          (bad) => `${describePlace(words.mapping, bad, tableNames)}: ${words.mapping.refusals[bad.code]}`,
        )}
      />
      {records.slice(0, 3).map(({ record, files }) => (
        <RecordPreview key={record.number} target={target} record={record} files={files} />
      ))}
    </>
  );
}
