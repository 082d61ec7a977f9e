/** The index of exhibits, and each exhibit's custody report. */
import { ownActOf } from "@attestry/core/internal/orders";
import { type ExhibitFile, packageNames } from "@attestry/core/internal/package";
import { spellTime } from "../../documents/words.ts";
import type { CustodyRecord } from "../../vault/custody-record.ts";
import type { ExaminedExhibit, ExaminedFile, Wish } from "./examine.ts";
import { facts, type Html, html, writePage } from "./html.ts";
import { paperWords } from "./words.ts";

interface DescribedFile extends ExaminedFile, Omit<ExhibitFile, "size"> {
  readonly registeredAt: number;
  readonly signer: string;
  /** For a release, as its statement says: the original's record number, and the person who made it. */
  readonly redactedFrom: string | undefined;
  readonly redactedBy: string | undefined;
  readonly custody: readonly CustodyRecord[];
}

export interface DescribedExhibit extends ExaminedExhibit {
  readonly folder: string;
  readonly files: readonly DescribedFile[];
}

/** What the papers say. Times are whole seconds of Unix time. */
export interface Described extends Omit<Wish, "exhibits"> {
  readonly id: string;
  readonly by: string;
  readonly agency: string;
  readonly origin: string;
  readonly timeZone: string | undefined;
  readonly madeAt: number;
  /** SHA-256 of the trust file. */
  readonly trustHash: string;
  readonly exhibits: readonly DescribedExhibit[];
}

const link = (path: string, text: string = path): Html => html`<a href="${encodeURI(path)}">${text}</a>`;

/** @param name how the file is named; default: by a link to it */
export function fileFacts(about: Described, file: DescribedFile, name: Html | string = link(file.path)): Html {
  const words = paperWords[about.language];
  return facts(
    [words.file, name],
    [words.size, file.object.size.toLocaleString("en-US")],
    ["SHA-256", html`<code>${file.hash}</code>`],
    [words.record, file.object.subject],
    [words.redactedFrom, file.redactedFrom],
    [words.redactedBy, file.redactedBy],
    [words.signer, file.signer],
    [words.registered, `${spellTime(file.registeredAt, about)} (${words.entry(file.object.entryIndex)})`],
    [
      words.warning,
      file.standing !== "in_force" && html`<span class="warning">${words.standings[file.standing]}</span>`,
    ],
  );
}

function packageFacts(about: Described): Html {
  const words = paperWords[about.language];
  return facts(
    [words.agency, about.agency],
    [words.package, about.id],
    [words.made, spellTime(about.madeAt, about)],
    [words.by, about.by],
    [words.purpose, about.purpose],
    [words.log, about.origin],
  );
}

export function writeIndex(about: Described): string {
  const words = paperWords[about.language];
  const exhibits = about.exhibits.map(
    ({ number, title, officer, folder, files }) => html`
<h2>${words.exhibit(Number(number))}: <bdi>${title}</bdi></h2>
${officer !== undefined && facts([words.officer, officer])}${files.map((file) => fileFacts(about, file))}
<p>${link(`${folder}/custody-report.html`, words.custody)} · ${link(`${folder}/certificate.pdf`, words.certificate)}</p>`,
  );
  const body = html`${packageFacts(about)}
<p>${link(packageNames.page, words.verify)} · ${link(packageNames.declaration, words.declaration)}</p>${exhibits}
<h2>${words.trust.heading}</h2>${words.trust.paragraphs.map((text) => html`<p>${text}</p>`)}
${facts([words.trust.hash, html`<code>${about.trustHash}</code>`])}
<p><code>attestry verify . --manifest --offline --trust ${words.trust.ownFile}</code></p>`;
  return writePage(about.language, words.index, body);
}

export function writeCustodyReport(about: Described, { number, title, files }: DescribedExhibit): string {
  const words = paperWords[about.language];
  const describe = ({ event, entryIndex }: CustodyRecord): Html =>
    html`<li data-action="${event.action}"><strong>${words.actions[ownActOf(event) ?? event.action]}</strong>${facts(
      [words.when, `${spellTime(event.time, about)} (${words.entry(entryIndex)})`],
      [words.by, event.who],
      [words.purpose, event.purpose],
      [words.recipient, "recipient" in event && event.recipient],
      [words.order, "order" in event && event.order],
      [words.recordClass, "recordClass" in event && event.recordClass],
    )}`;
  const sections = files.map(
    (file) => html`<h2>${file.name}</h2>${fileFacts(about, file, file.name)}<ol>${file.custody.map(describe)}</ol>`,
  );
  const body = html`<p>${words.exhibit(Number(number))}: <bdi>${title}</bdi></p>
${packageFacts(about)}${sections}<p>${words.custodyNote}</p>`;
  return writePage(about.language, words.custody, body);
}
