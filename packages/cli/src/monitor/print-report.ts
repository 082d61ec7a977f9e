/** A monitor's report for a terminal. */
import type { WatchedEntry } from "@attestry/core/monitor";
import { formatUtcTime } from "../terminal/format-time.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { formatNumber } from "../terminal/progress.ts";
import type { MonitorReport } from "./monitor-report.ts";

const verdictStyles = {
  consistent: ["green", "✓", "consistent"],
  alarm: ["red", "✗", "ALARM"],
  incomplete: ["yellow", "?", "cannot tell yet"],
} as const;

const levelSymbols = { alarm: "✗", unknown: "?", notice: "!" } as const;

export function printReport(report: MonitorReport, path: string, output: Output): void {
  output.printJson({ ...report, report: path });
  const [colour, symbol, verdictText] = verdictStyles[report.verdict];
  output.line(output.style([colour, "bold"], sanitize(`${symbol} ${report.origin ?? report.url}: ${verdictText}`)));
  for (const { level, message } of report.findings) output.line(sanitize(`  ${levelSymbols[level]} ${message}`));
  for (const [label, lines] of Object.entries(detailLinesOf(report, path)))
    for (const [index, line] of lines.entries())
      output.line(`  ${(index === 0 ? label : "").padEnd(15)}${sanitize(line)}`);
  for (const [issuer, entries] of Map.groupBy(report.entries, (entry) => entry.issuer)) {
    output.line(`\nEntries of ${sanitize(issuer)}. If one is not yours, have its key revoked at once.`);
    for (const line of entries.flatMap(formatEntryLines)) output.line(sanitize(line));
  }
}

function detailLinesOf(report: MonitorReport, path: string): Record<string, readonly string[]> {
  const { size, read, lastAlarm } = report;
  const extendsText =
    report.extends === undefined ? "" : `; it extends the saved checkpoint of size ${formatNumber(report.extends)}`;
  return {
    "checked at": [`${formatReportTime(report.time)}, by attestry ${report.version}`],
    log: size === undefined ? [] : [`size ${formatNumber(size)}${extendsText}`],
    "mirror as of": report.mirrorAsOf === undefined ? [] : [formatReportTime(report.mirrorAsOf)],
    "new entries":
      read === undefined
        ? []
        : [`${formatNumber(read.to - read.from)} read, ${formatNumber(read.signatures)} with a good signature`],
    "current state": report.map?.roots
      ? [`${formatNumber(report.map.roots)} of the map's roots compared with the entries`]
      : [],
    cosigned: report.cosigned.map(
      (cosignature) => `by ${cosignature.witness}, up to size ${formatNumber(cosignature.size)}`,
    ),
    anchored: report.anchors.map(
      (anchor) =>
        `on ${anchor.place}, up to size ${formatNumber(anchor.size)}${anchor.isTrusted ? "" : " (not confirmed)"}`,
    ),
    "not covered": report.notCovered,
    "earlier alarm": lastAlarm === undefined ? [] : [lastAlarm],
    report: [path],
    "signed by": [report.signer],
  };
}

function formatEntryLines({ index, issuedAt, subject, hash, key, isNewKey, relation }: WatchedEntry): string[] {
  const recordText = subject.startsWith("ni:///") ? "" : `, record ${subject}`;
  const timeText = issuedAt === undefined ? "" : `, signed ${formatReportTime(issuedAt)}`;
  return [
    `  entry ${index}${timeText}${recordText}${relation === undefined ? "" : `; ${relation} an earlier one`}`,
    `    SHA-256 ${hash}`,
    ...(isNewKey ? [`    NEW KEY ${key}`] : []),
  ];
}

function formatReportTime(iso: string): string {
  return formatUtcTime(Math.floor(Date.parse(iso) / 1000));
}
