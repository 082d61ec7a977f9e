/** The page that explains an export to whoever finds the folder. It runs nothing, and loads nothing. */

import { escapeMarkup } from "@attestry/core/internal/markup";
import { formatCount } from "../terminal/progress.ts";

export interface ExportStatus {
  readonly summary: Readonly<
    Record<"records" | "versions" | "files" | "cases", number> & Record<"startedAt" | "finishedAt", string>
  >;
  /** The first problems that the notary has reported, as sentences. */
  readonly problems: readonly string[];
  readonly problemCount: number;
  /** How many files the folder `earlier` has. */
  readonly keptCount: number;
}

export const describeKeptFiles = (count: number): string =>
  `The folder "earlier" has ${formatCount(count, "file")} from an earlier export that the server no longer hands out. It may be the last copy of what the server has lost. It is not checked, and may contain what was sealed or erased since, so publish none of it.`;

const formatTime = (time: string): string => escapeMarkup(`${time.slice(0, 16).replace("T", " ")} UTC`);

const tableDescriptions: Readonly<Record<string, string>> = {
  records: "One row for each record, with its state, what is closed, and its file.",
  holders: "Who holds each record today, such as the owners of land.",
  entries: "What is entered on each record today: mortgages, parents, or the names under which a deed is indexed.",
  parcels: "Each record's parcels. The area is in whole square meters, and the stated area is as it was given.",
  fields: "Each record's present values.",
  links: "Which record refers to which, such as a release to its mortgage.",
  versions: "Every version of every record: the change that created it, and when.",
  changes: "Who gained or lost what in each version, including former names.",
  "field-history": "Every value that a version set, including those that were corrected later.",
  images: "Which stored file belongs to which version of a record: scans, earlier scans and supporting documents.",
  files: "The stored files, with their names, retention and legal holds.",
  cases: "The cases.",
  "case-files": "Which stored file is in which case.",
  custody: "Who stored, read, held, exported or erased each stored file, when and why.",
  problems: "What the server could not export.",
};

function renderStatus(status: ExportStatus | undefined): string {
  if (status === undefined)
    return '<p class="warning">This export is unfinished. Do not rely on it. Run the same <code>attestry export</code> command again.</p>';
  const { summary, problems, problemCount, keptCount } = status;
  const kept = keptCount === 0 ? "" : `<p class="warning">${escapeMarkup(describeKeptFiles(keptCount))}</p>`;
  const contents = `<p>It was made between ${formatTime(summary.startedAt)} and ${formatTime(summary.finishedAt)}. It has
${formatCount(summary.records, "record")} with ${formatCount(summary.versions, "version")}, ${formatCount(summary.files, "stored file")} and ${formatCount(summary.cases, "case")}.
Whatever was recorded, sealed or erased after it began may not show here. Running the command again brings the folder up to date.</p>${kept}`;
  if (problemCount === 0) return `<p><strong>This export is complete.</strong></p>${contents}`;
  return `<p class="warning">This export is NOT complete. It has ${formatCount(problemCount, "problem")}:</p>
<ul>${problems.map((problem) => `<li>${escapeMarkup(problem)}`).join("")}</ul>${contents}`;
}

/** @param status undefined while the export is unfinished */
export function renderReadme(origin: string, status: ExportStatus | undefined): string {
  const tableRows = Object.entries(tableDescriptions).map(
    ([name, text]) => `<tr><th scope="row"><a href="tables/${name}.csv">${name}.csv</a><td>${text}`,
  );
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>Export of ${escapeMarkup(origin)}</title>
<style>
body { max-width: 46rem; margin: 2rem auto; padding: 0 1rem; font: 11pt/1.5 system-ui, sans-serif; overflow-wrap: anywhere }
table { width: 100%; border-collapse: collapse }
th, td { padding: .2rem .5rem .2rem 0; border-top: 1px solid #ccc; text-align: left; vertical-align: top }
th { width: 10rem; font-weight: 600 }
a { color: #005ea2 }
.warning { color: #b50909; font-weight: bold }
</style></head>
<body><main>
<h1>Export of ${escapeMarkup(origin)}</h1>
<p>This folder contains an agency's records and stored files, from its Attestry server. You do not need Attestry to read or check it.</p>
${renderStatus(status)}

<h2>What you must not publish</h2>
<p class="warning">This folder contains records that are closed to the public, and it is not encrypted.</p>
<p>Publish a row of a table only if its column <code>public</code> says <code>yes</code>. Publish a stored file only if <code>images.csv</code>
names it, and says <code>yes</code> in each row that does. Treat everything else as closed, including every table without that column. The column
<code>closed</code> in <code>records.csv</code> says why a record is not wholly public:</p>
<table>
<tr><th scope="row">register<td>The register's rules close its records, or the names in them.
<tr><th scope="row">sealed<td>The record or its past is sealed. Even its existence may be a secret.
<tr><th scope="row">withheld<td>Its image or its names are withheld from the public.
<tr><th scope="row">shielded<td>Names or parts of the image are hidden. The stored image is the original, and still shows them. The
fields <code>protected</code> and <code>counter-hidden</code> list those names and areas.
</table>
<p>Erased names, values and files are not in this folder. Only the fact of each erasure is. Erasing a name does not change an image that
shows it, so such an image is marked as withheld.</p>

<h2>Tables for another system</h2>
<p>The tables are CSV files in UTF-8. The columns <code>register</code> and <code>record</code> together name a record. Times are in UTC, and amounts
are in the currency's smallest unit, such as cents. A text that a spreadsheet would run as a formula has an apostrophe put before it; remove that when
you load it.</p>
<table>${tableRows.join("\n")}</table>

<h2>The other files</h2>
<table>
<tr><th scope="row">registers<td>Each register's rules, and one JSON file for each record. That file has the record, what the public
sees of it, and every version as it was signed, with its proof.
<tr><th scope="row">vault<td>The images and other stored files, as they were received. Beside each, a file that ends in
<code>.about.json</code> has its name, its proof and its custody. A file of an unusual type ends in <code>.bin</code>.
<tr><th scope="row">export.json<td>The summary, which the server has signed. It covers <code>inventory.jsonl</code>, which lists the hash of every file in
the three folders.
<tr><th scope="row">trust.json<td>The agency's public keys.
</table>
<p>The folder has no accounts, subscriptions or private keys, and no applications that were refused. Files that were notarized but not stored stay with their owners.</p>

<h2>Check that nothing was changed</h2>
<p>Get <code>verify.py</code> from the folder <code>examples</code> of Attestry's source code. It needs only Python 3.9, and no network. Run it in this folder:</p>
<pre>python3 verify.py . --trust trust.json</pre>
<p>It names every file that was changed, removed or added. A forger could replace <code>trust.json</code> and this page, so compare that file with the one
that the agency has published.</p>
</main></body></html>
`;
}
