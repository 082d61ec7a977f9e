/** What an alarm is about: both values of each part that differs, and both images. */
import type { FeedAlarm } from "@attestry/core/client";
import { useRemote } from "@attestry/portal/internal/app";
import { ProblemAlert, ScanViewer, type ShownPage, Table } from "@attestry/portal/internal/parts";
import {
  type MappingTarget,
  pageUrlOf,
  recordedPagesOf,
  recordHref,
  registers,
} from "@attestry/portal/internal/registers";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useDifferenceMarks } from "./difference-marks.tsx";
import type { FeedContext, FeedWords } from "./feed-frame.tsx";

type AlarmProps = FeedContext & { readonly alarm: FeedAlarm };

/** @param part such as `field kind` or `file` */
export function describePart(words: FeedWords, target: MappingTarget, part: string): string {
  if (part === "file withheld") return words.alarm.imageGone;
  if (part === "record") return words.alarm.wholeRecord;
  return target.labelOf(part === "reference" ? "refers" : part);
}

export function RecordLink({ target, number }: { readonly target: MappingTarget; readonly number: string }): VNode {
  const text = <bdi>{number}</bdi>;
  return target.kind === "register" ? <a href={recordHref(target.name, number)}>{text}</a> : text;
}

export function AlarmDifferences(props: AlarmProps): VNode {
  const { words, target, alarm } = props;
  const { before: beforeLabel, after: afterLabel } = words.alarm;
  const rows = alarm.differences.map(({ part, name, ...values }) => ({
    key: name ? `${part} ${name}` : part,
    ...values,
  }));
  const withValues = rows.filter(({ before, after }) => before ?? after);
  const others = rows.filter((row) => !withValues.includes(row) && !(row.key === "file" && alarm.newScan));
  const format = (key: string, value: string | undefined): VNode => (
    <bdi>{value === undefined ? "—" : target.formatValue(key, value)}</bdi>
  );
  return (
    <>
      {withValues.length > 0 && (
        <Table columns={[words.alarm.part, beforeLabel, afterLabel]} isStacked>
          {withValues.map(({ key, before, after }, index) => (
            <tr key={index}>
              <th scope="row">{describePart(words, target, key)}</th>
              <td data-label={beforeLabel}>{format(key, before)}</td>
              <td data-label={afterLabel}>{format(key, after)}</td>
            </tr>
          ))}
        </Table>
      )}
      {others.length > 0 && alarm.kind !== "vanished" && (
        <p>
          {words.alarm.part}: {others.map(({ key }) => describePart(words, target, key)).join(", ")}
        </p>
      )}
      {target.kind === "register" && !target.hasScans && alarm.kind === "file" && !alarm.isLoss && (
        <p>{words.alarm.compareFiles}</p>
      )}
      {alarm.newScan && <BothScans {...props} newScan={alarm.newScan} />}
    </>
  );
}

function BothScans({
  words,
  target,
  alarm: { number = "" },
  newScan,
}: AlarmProps & { readonly newScan: NonNullable<FeedAlarm["newScan"]> }): VNode {
  const { value: record, problem } = useRemote(() => registers.record(target.name, number), number);
  const values = Object.fromEntries(record?.fields.map(({ name, value }) => [name, value]) ?? []);
  const oldScan = values["counter-scan"];
  const oldPages = recordedPagesOf(values);
  const [oldShown, setOldShown] = useState<ShownPage>();
  const [newShown, setNewShown] = useState<ShownPage>();
  const renderMarks = useDifferenceMarks(oldShown, newShown);
  return (
    <>
      {oldScan !== undefined && <p>{words.alarm.marks}</p>}
      <div class="feeds__scans">
        <div>
          <h4>{words.alarm.before}</h4>
          {problem && <ProblemAlert error={problem} />}
          {record && oldScan === undefined && <p>{words.alarm.noImage}</p>}
          {oldScan !== undefined && (
            <ScanViewer
              urlOf={(page) => pageUrlOf(target.name, oldScan, oldPages[page - 1] ?? { page, turns: 0 })}
              pageCount={oldPages.length || undefined}
              onShown={setOldShown}
              renderOverlay={renderMarks}
            />
          )}
        </div>
        <div>
          <h4>{words.alarm.after}</h4>
          <ScanViewer
            urlOf={(page) => pageUrlOf(target.name, newScan.id, { page, turns: 0 })}
            pageCount={newScan.pages}
            onShown={setNewShown}
            renderOverlay={renderMarks}
          />
        </div>
      </div>
    </>
  );
}
