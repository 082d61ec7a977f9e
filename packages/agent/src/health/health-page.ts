/** A recorder's status page for staff on site: whether it is recording, and its backlog. It needs no script. */

import { escapeMarkup } from "@attestry/core/internal/markup";
import { formatDuration, formatSize } from "@attestry/core/internal/units";
import { type RecorderHealth, type SourceHealth, usualWaitSeconds } from "./recorder-health.ts";

const style = `
  body { font: 16px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem; color: #1b1b1b; background: #fff }
  h1 { font-size: 1.5rem } table { border-collapse: collapse; width: 100%; margin-top: 1.5rem } th, td { text-align: left; padding: .4rem 1.5rem .4rem 0; border-bottom: 1px solid #dfe1e2 }
  td.number, th.number { text-align: right } .state { padding: .8rem 1rem; border-left: .5rem solid #00a91c; background: #ecf3ec }
  .state.waiting { border-color: #ffbe2e; background: #faf3d1 } .state.problem { border-color: #d54309; background: #f4e3db }
  @media (max-width: 45rem) { .sources tr { display: block; padding: .5rem 0; border-bottom: 1px solid #565c65 } .sources tr:first-child { display: none }
    .sources td { display: flex; justify-content: space-between; padding: .1rem 0; border: 0 } .sources td::before { content: attr(data-name); font-weight: bold } }
  @media (prefers-color-scheme: dark) { body { color: #f0f0f0; background: #1b1b1b } .state { color: #1b1b1b } th, td { border-color: #565c65 } }`;

const columns = ["Source", "Last segment", "Segments", "Recorded", "Gaps", "Registered"] as const;
const numericColumns: ReadonlySet<string> = new Set(["Segments", "Recorded", "Gaps"]);

export function renderHealthPage({ problems, sources, uploads, disk, clockAhead }: RecorderHealth): string {
  const awaited = sources.filter(({ input }) => input?.hasArrived === false).map(({ name }) => escapeMarkup(name));
  const quietState =
    awaited.length === 0
      ? '<p class="state">Recording. No action needed.</p>'
      : `<p class="state waiting">Nothing has arrived yet from ${awaited.join(", ")}.</p>`;
  const state =
    problems.length === 0
      ? quietState
      : `<div class="state problem">${problems.map((problem) => `<p>${escapeMarkup(problem)}</p>`).join("")}</div>`;
  const detailRows = [
    ...sources.flatMap(({ name, files }) =>
      files === undefined
        ? []
        : [[`Files of ${escapeMarkup(name)}`, `${files.waiting} waiting, ${files.passedOver} passed over`]],
    ),
    ...sources.flatMap(({ name, errorPages }) =>
      errorPages ? [[`Error pages from ${escapeMarkup(name)}`, errorPages]] : [],
    ),
    [
      "Waiting for the vault",
      uploads.recordings === 0 ? "nothing" : `${uploads.recordings} (${formatSize(uploads.bytes)})`,
    ],
    ["Free disk space", disk ? `${formatSize(disk.free)} of ${formatSize(disk.size)}` : "unknown"],
    [
      "Clock",
      clockAhead === 0 ? "right" : `${formatDuration(Math.abs(clockAhead))} ${clockAhead > 0 ? "ahead" : "behind"}`,
    ],
  ];
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="refresh" content="5">
<title>${problems.length === 0 ? "Recording" : "Attention"} · Attestry recorder</title>
<style>${style}</style>
<h1>Attestry recorder</h1>
${state}
<table class="sources">
<tr>${columns.map((name) => renderCell("th", name, name)).join("")}</tr>
${sources.map(renderRow).join("\n")}
</table>
<table>${detailRows.map(([name, value]) => `<tr><th>${name}</th><td>${value}</td></tr>`).join("")}</table>
</html>
`;
}

function renderRow({ name, lastSegment, segments, bytes, gaps, waiting, waitedFor }: SourceHealth): string {
  const last = lastSegment === undefined ? "none yet" : `${lastSegment.slice(0, 19).replace("T", " ")} UTC`;
  const registered =
    waiting === 0 || waitedFor < usualWaitSeconds
      ? "up to date"
      : `${waiting} pending for ${formatDuration(waitedFor)}`;
  const values = [escapeMarkup(name), last, segments, formatSize(bytes), gaps, registered];
  return `<tr>${columns.map((column, index) => renderCell("td", column, values[index])).join("")}</tr>`;
}

/** On a narrow screen each row is a list, with the column's name beside the value. */
function renderCell(tag: "td" | "th", column: (typeof columns)[number], value: string | number | undefined): string {
  const style = numericColumns.has(column) ? ' class="number"' : "";
  return `<${tag}${style} data-name="${column}">${value}</${tag}>`;
}
