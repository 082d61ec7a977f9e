/** The index of exhibits, and each exhibit's custody report. */
import { encodeHex, sha256 } from "@attestry/core";
import { formatTime } from "@attestry/core/internal/format";
import { vaultActionOf } from "@attestry/core/internal/orders";
import { storedFileIssuer } from "@attestry/core/internal/owners";
import { type ExhibitFile, packageFileNames } from "@attestry/core/internal/package";
import { officeLanguage, paperMessages } from "@attestry/notary/internal/pdf-text";
import type { CustodyRecord } from "@attestry/vault/internal/vault";
import { isRecordNumber } from "./exhibit-title.ts";
import { type Html, html, type PageText, renderLabelTable, renderPage } from "./html.ts";
import type { InspectedExhibit, InspectedFile, PackageRequest } from "./inspect-exhibits.ts";
import { type InheritedStanding, packageMessages } from "./package-messages.ts";

interface DescribedFile extends InspectedFile, Omit<ExhibitFile, "size"> {
  readonly registeredAt: number;
  readonly signer: string;
  /** Its name is then a thumbprint, which tells a reader nothing. */
  readonly isSignedByNotary: boolean;
  /** For a redacted copy, as its statement says: the original's record number, and the person who made it. */
  readonly redactedFrom: string | undefined;
  readonly redactedBy: string | undefined;
  /** Its standing, if it has that only from its original. */
  readonly originalEnding: InheritedStanding | undefined;
  readonly custody: readonly (CustodyRecord & { readonly isWithheld: boolean })[];
}

export interface DescribedExhibit extends InspectedExhibit {
  readonly folder: string;
  readonly files: readonly DescribedFile[];
}

/** What the papers say. Times are whole seconds of Unix time. */
export interface PackageDescription extends Omit<PackageRequest, "exhibits"> {
  readonly id: string;
  readonly by: string;
  readonly agency: string;
  readonly origin: string;
  readonly timeZone: string | undefined;
  readonly madeAt: number;
  /** SHA-256 of the trust file. */
  readonly trustHash: string;
  readonly exhibits: readonly DescribedExhibit[];
  /** The witnesses whose required confirmation is missing. */
  readonly unconfirmedBy: readonly string[];
}

const renderLink = (path: string, text: string = path): Html => html`<a href="${encodeURI(path)}">${text}</a>`;

/** @param name how the file is named; default: by a link to it */
export function renderFileDetails(
  description: PackageDescription,
  file: DescribedFile,
  name: Html | string = renderLink(file.path),
): Html {
  const messages = packageMessages[description.language];
  const isSignedByAgency = file.isSignedByNotary || file.signer === storedFileIssuer;
  return renderLabelTable(
    [messages.file, name],
    [messages.size, file.object.size.toLocaleString("en-US")],
    ["SHA-256", html`<code>${file.hash}</code>`],
    [messages.record, isRecordNumber(file.object.subject) && file.object.subject],
    [messages.redactedFrom, file.redactedFrom],
    [messages.redactedBy, file.redactedBy],
    [messages.signer, isSignedByAgency ? messages.ownKey(description.agency) : file.signer],
    [messages.note, file.isOnlyStored === true && messages.onlyStored],
    [messages.registered, `${formatTime(file.registeredAt, description)} (${messages.entry(file.object.entryIndex)})`],
    [
      messages.warning,
      file.standing !== "in_force" &&
        html`<span class="warning">${file.originalEnding ? messages.originalWarnings[file.originalEnding] : messages.statusWarnings[file.standing]}</span>`,
    ],
  );
}

function renderPackageDetails(description: PackageDescription): Html {
  const messages = packageMessages[description.language];
  return renderLabelTable(
    [messages.agency, description.agency],
    [messages.package, description.id],
    [messages.made, formatTime(description.madeAt, description)],
    [messages.by, description.by],
    [messages.purpose, description.purpose],
    [messages.log, description.origin],
  );
}

/** The page in the office's language, followed by its translation if another language was asked for. */
function renderWithTranslation(
  description: PackageDescription,
  write: (inLanguage: PackageDescription) => PageText,
): string {
  const { agency, language } = description;
  const original = write({ ...description, language: officeLanguage });
  if (language === officeLanguage) return renderPage(agency, original);
  const translation = write(description);
  const body = html`<p>${paperMessages[language].translation}</p>${translation.body}`;
  return renderPage(agency, original, { ...translation, body });
}

export function renderIndex(description: PackageDescription): string {
  return renderWithTranslation(description, writeIndex);
}

export function renderCustodyReport(description: PackageDescription, exhibit: DescribedExhibit): string {
  return renderWithTranslation(description, (inLanguage) => writeCustodyReport(inLanguage, exhibit));
}

function writeIndex(description: PackageDescription): PageText {
  const messages = packageMessages[description.language];
  const exhibits = description.exhibits.map(
    ({ number, title, officer, folder, files }) => html`
<h2>${messages.exhibit(Number(number))}: <bdi>${title}</bdi></h2>
${officer !== undefined && renderLabelTable([messages.officer, officer])}${files.map((file) => renderFileDetails(description, file))}
<p>${renderLink(`${folder}/custody-report.html`, messages.custody)} · ${renderLink(`${folder}/certificate.pdf`, messages.certificate)}</p>`,
  );
  const { unconfirmedBy, page } = description;
  const isConfirmed = unconfirmedBy.length === 0;
  const body = html`${renderPackageDetails(description)}${!isConfirmed && html`<p class="warning">${messages.unconfirmed(unconfirmedBy.join(", "))}</p>`}
<p>${renderLink(packageFileNames.page, messages.verify)} · ${renderLink(packageFileNames.declaration, messages.declaration)}</p>${exhibits}
<h2>${messages.trust.heading}</h2>${messages.trust.paragraphs.map((text) => html`<p>${text}</p>`)}
${renderLabelTable([messages.trust.hash, html`<code>${description.trustHash}</code>`])}
<p><code>attestry verify . --manifest ${isConfirmed ? "--offline" : `--server ${page}`} --trust ${messages.trust.ownFile}</code></p>`;
  return { language: description.language, title: messages.index, body };
}

function writeCustodyReport(description: PackageDescription, { number, title, files }: DescribedExhibit): PageText {
  const messages = packageMessages[description.language];
  const renderEvent = ({ event, entryIndex }: CustodyRecord): Html =>
    html`<li data-action="${event.action}"><strong>${messages.actions[vaultActionOf(event) ?? event.action]}</strong>${renderLabelTable(
      [messages.when, `${formatTime(event.time, description)} (${messages.entry(entryIndex)})`],
      [messages.by, event.who],
      [messages.purpose, event.purpose],
      [messages.recipient, "recipient" in event && event.recipient],
      [messages.order, "order" in event && event.order],
      [messages.recordClass, "recordClass" in event && event.recordClass],
    )}`;
  const renderWithheld = ({ event, bytes, entryIndex }: CustodyRecord): Html =>
    html`<li data-action="withheld"><strong>${messages.withheld}</strong>${renderLabelTable(
      [messages.when, `${formatTime(event.time, description)} (${messages.entry(entryIndex)})`],
      ["SHA-256", html`<code>${encodeHex(sha256(bytes))}</code>`],
    )}`;
  const hasWithheld = files.some(({ custody }) => custody.some(({ isWithheld }) => isWithheld));
  const sections = files.map(
    (file) =>
      html`<h2>${file.name}</h2>${renderFileDetails(description, file, file.name)}<ol>${file.custody.map((record) => (record.isWithheld ? renderWithheld(record) : renderEvent(record)))}</ol>`,
  );
  const body = html`<p>${messages.exhibit(Number(number))}: <bdi>${title}</bdi></p>
${renderPackageDetails(description)}${sections}<p>${messages.custodyNote}</p>${hasWithheld && html`<p>${messages.withheldNote}</p>`}`;
  return { language: description.language, title: messages.custody, body };
}
