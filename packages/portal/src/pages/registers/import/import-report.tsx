/** What an import would do, or did: rejected rows, warnings, and some of its records. */

import { formatAmount } from "@attestry/core/internal/amount";
import { formatParcelArea } from "@attestry/core/internal/area";
import { parseGeometry } from "@attestry/core/internal/outline";
import type { GatheredRecord } from "@attestry/intake";
import type { VNode } from "preact";
import { Button } from "../../../parts/button.tsx";
import { LabeledRows } from "../../../parts/labeled-rows.tsx";
import { saveFile } from "../../../parts/save-file.ts";
import { useShell } from "../../../shell.ts";
import type { ImportWords } from "../display-context.ts";
import { ParcelMap } from "../parcel-map.tsx";
import { recordHref } from "../register-hrefs.ts";
import { formatTerm } from "../terms.ts";
import { formatImportReason } from "./format-reason.ts";
import type { ImportReport } from "./worker.ts";

const maxListed = 20;

export function ImportFindings({
  words,
  report,
}: {
  readonly words: ImportWords;
  readonly report: ImportReport;
}): VNode {
  const { refused, warnings, notes, leftOut } = report;
  const lists = [
    {
      heading: words.refused(refused.length),
      lines: refused.map((finding) => ({ ...finding, why: formatImportReason(words, finding.why) })),
    },
    {
      heading: words.warningCount(warnings.length),
      lines: warnings.map((finding) => ({ ...finding, why: `${words.warnings[finding.code]} ${finding.other ?? ""}` })),
    },
  ].filter(({ lines }) => lines.length > 0);
  const save = (): void => {
    const textLines = lists.flatMap(({ heading, lines }) => [
      heading,
      ...lines.map((finding) => `${words.row(finding)} ${finding.why}`),
      "",
    ]);
    saveFile(new Blob([textLines.join("\r\n")], { type: "text/plain" }), "import.txt");
  };
  return (
    <>
      {notes.map((note) => (
        <p key={String(note)}>{formatImportReason(words, note)}</p>
      ))}
      {leftOut.length > 0 && <p>{words.leftOut(leftOut.join(", "))}</p>}
      {lists.map(({ heading, lines }) => (
        <section key={heading}>
          <h3>{heading}</h3>
          <ul>
            {lines.slice(0, maxListed).map((finding) => (
              <li key={`${finding.row} ${finding.why}`}>
                <strong>{words.row(finding)}</strong> {finding.why}
              </li>
            ))}
          </ul>
        </section>
      ))}
      {lists.length > 0 && <Button label={words.saveList} onClick={save} />}
    </>
  );
}

interface SampleRecordsProps {
  readonly words: ImportWords;
  readonly records: readonly GatheredRecord[];
  /** The register's name; set only after the records have been imported. */
  readonly register: string | undefined;
}

export function SampleRecords({ words, records, register }: SampleRecordsProps): VNode | null {
  const { language } = useShell();
  const { terms, parts } = words;
  if (records.length === 0) return null;
  return (
    <section>
      <h2>{words.sample}</h2>
      {records.map(({ rows, record: { number, state, holders, parcels = [], entries = [], fields = {} } }) => {
        const { outline, ...otherFields } = fields;
        return (
          <div key={number} class="import__record">
            <div>
              <h3>
                {register === undefined ? (
                  words.record(number)
                ) : (
                  <a href={recordHref(register, number)}>{words.record(number)}</a>
                )}
              </h3>
              <LabeledRows
                rows={[
                  { label: words.rows, value: rows.join(", ") },
                  state === undefined ? undefined : { label: parts.state, value: formatTerm(words.states, state) },
                  ...holders.map(({ name, key, share, joint }) => ({
                    label: parts.holder,
                    value: `${name ?? key}, ${share.join("/")}${joint === undefined ? "" : `, ${words.jointly}`}`,
                  })),
                  ...parcels.map((parcel) => ({
                    label: parts.parcel,
                    value: [parcel.number, formatParcelArea(parcel, language)].filter(Boolean).join(", "),
                  })),
                  ...entries.map(({ kind, name, key, amount, currency, until, text }) => ({
                    label: formatTerm(terms.entries, kind),
                    value: [
                      name ?? key,
                      amount !== undefined && formatAmount({ amount, currency }, language),
                      until,
                      text,
                    ]
                      .filter(Boolean)
                      .join(", "),
                  })),
                  ...Object.entries(otherFields).map(([name, value]) => ({
                    label: formatTerm(terms.fields, name),
                    value: name === "confidential" ? words.answerTexts.seal([value]) : value.slice(0, 200),
                  })),
                ]}
              />
            </div>
            <ParcelMap words={terms.map} outline={parseGeometry(outline)} parcel={number} />
          </div>
        );
      })}
    </section>
  );
}
