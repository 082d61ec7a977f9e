/**
 * A clip that was cut in this browser, with its proof and the recording's certificate and custody. The notary packs
 * what it stores.
 */
import { type CheckedEvent, checkCustodyEvent, decodeBase64, readCustody } from "@attestry/core";
import type { Custody, VaultObject } from "@attestry/core/client";
import { clipActionsFolder, clipReportName } from "@attestry/core/internal/clip-report";
import { formatSize } from "@attestry/core/internal/units";
import { render } from "preact";
import { agency } from "../../agency.ts";
import { fetchCertificate, notary } from "../../notary-api.ts";
import { LabeledRows } from "../../parts/labeled-rows.tsx";
import { formatTimecode } from "../../parts/recording/positions.ts";
import { Time } from "../../parts/time.tsx";
import { type Shell, ShellContext } from "../../shell.ts";
import type { VerifyResult } from "../../verify/verify-messages.ts";
import { words as commonWords } from "../../words/en/common.ts";
import { words } from "../../words/en/vault.ts";
import { createZip, type ZipFile } from "../../zip.ts";
import { CheckedTimeline } from "./custody-timeline.tsx";
import { publicRecordName } from "./describe-object.ts";
import { fileNameOf } from "./download-content.ts";
import type { ExportedClip } from "./export-clip.ts";
import { VerdictWarning, verifyObject } from "./registration-warning.tsx";
import { loadCustodyContext } from "./use-custody-checks.ts";
import type { VaultContext } from "./vault-context.ts";

interface PackageContext {
  readonly context: VaultContext;
  readonly object: VaultObject;
  readonly shell: Shell;
  readonly signal: AbortSignal;
}

/**
 * Fetches the parts of the package that are available before the export is recorded.
 * @returns a function that packs the content; it reads the custody at that point, so that the report includes this
 * export
 */
export async function preparePackage(packageContext: PackageContext): Promise<(clip: ExportedClip) => Promise<Blob>> {
  const { context, object, signal } = packageContext;
  const [certificate, custodyDeps, verifyResult] = await Promise.all([
    fetchCertificate(object.entryIndex),
    loadCustodyContext(),
    verifyObject(object),
  ]);
  return async (clip) => {
    const custody = await context.vault.custody(object.id, { forOutsider: true });
    const { name, content, proof } = clip;
    const files: ZipFile[] = [
      { name, content },
      { name: `${name}.proof`, content: proof },
      ...(clip.positions?.files ?? []),
      { name: "certificate.pdf", content: certificate },
    ];
    const events: CheckedEvent[] = [];
    for (const custodyEvent of readCustody(object.id, custody)) {
      signal.throwIfAborted();
      const { entryIndex, event } = custodyEvent.given;
      const eventProof = await notary.proofFile(entryIndex);
      const proofFile = async (index: number) => (index === entryIndex ? eventProof : notary.proofFile(index));
      // The check reuses the fetched proof, so that the package holds exactly the bytes that were checked.
      events.unshift(
        await checkCustodyEvent(custodyEvent, custody, { ...custodyDeps, notary: { ...notary, proofFile } }),
      );
      const path = `${clipActionsFolder}/${entryIndex}.cbor`;
      files.push({ name: path, content: decodeBase64(event) });
      files.push({ name: `${path}.proof`, content: eventProof });
    }
    files.push({
      name: clipReportName,
      content: writeReport(packageContext, custodyDeps.origin, verifyResult, events, custody, clip),
    });
    return createZip(files, { signal });
  };
}

const style = `
body { max-width: 46rem; margin: 2rem auto; padding: 0 1rem; font: 11pt/1.5 system-ui, sans-serif; overflow-wrap: anywhere }
dl div { display: grid; grid-template-columns: 11rem 1fr; gap: 1rem }
dd, li * { margin: 0 }
li { padding: .5rem 0; border-top: 1px solid #999; break-inside: avoid }
li a { margin-right: 1em }
svg { vertical-align: middle }
[data-status=broken], .verdict { color: #b50909; font-weight: bold }`;

/**
 * Writes the report as a standalone HTML page, in the office's language. The browser serializes the page, which escapes any markup in names and
 * purposes.
 */
function writeReport(
  { object, shell: readerShell }: PackageContext,
  origin: string,
  verifyResult: VerifyResult,
  events: readonly CheckedEvent[],
  { withheld = [] }: Custody,
  clip: ExportedClip,
): string {
  const shell: Shell = { ...readerShell, language: "en", words: commonWords };
  const { report, facts } = words;
  const formatSeconds = (seconds: number): string => formatTimecode(seconds, shell.language);
  const title = `${report.title}: ${publicRecordName(object, words)}`;
  const page = document.implementation.createHTMLDocument(title);
  const positionNames = clip.positions?.files.map(({ name }) => name).filter((name) => !name.endsWith(".proof")) ?? [];
  const rows = [
    agency && { label: report.agency, value: agency.name },
    { label: report.file, value: `${clip.name} (${formatSize(clip.content.size)})` },
    { label: report.clip, value: words.recording.range(formatSeconds(clip.span.from), formatSeconds(clip.span.to)) },
    { label: report.clipHash, value: clip.hash },
    clip.positions && { label: words.route.reportFiles, value: positionNames.join(", ") },
    { label: report.source, value: `${fileNameOf(object)} (${formatSize(object.size)})` },
    { label: facts.hash, value: object.hash },
    { label: facts.statement, value: `${facts.entry(object.entryIndex)}, ${origin}` },
    { label: facts.id, value: object.id },
    { label: report.createdAt, value: <Time at={new Date().toISOString()} /> },
  ];
  render(
    <ShellContext.Provider value={shell}>
      <main>
        <h1>{title}</h1>
        <VerdictWarning words={words} result={verifyResult} />
        <LabeledRows rows={rows} />
        <h2>{words.custody.heading}</h2>
        <CheckedTimeline words={words.custody} events={events} />
        {withheld.length > 0 && <p>{words.custody.withheld(withheld.length)}</p>}
        {withheld.map(({ entryIndex, time, hash }) => (
          <p key={entryIndex} data-action="withheld">
            <Time at={time} /> <a href={`/entry/${entryIndex}`}>{words.custody.entry(entryIndex)}</a>{" "}
            <code>{hash}</code>
          </p>
        ))}
        <p>{report.clipNote}</p>
        <p>{report.evidenceNote}</p>
        <code>{`attestry verify ${[clip.name, ...positionNames].join(" ")} ${clipActionsFolder} --server ${location.origin}`}</code>
      </main>
    </ShellContext.Provider>,
    page.body,
  );
  for (const link of page.links) link.href = `${location.origin}${link.getAttribute("href")}`;
  const head = `<meta charset="utf-8">${page.head.innerHTML}<style>${style}</style>`;
  return `<!doctype html><html lang="${shell.language}"><head>${head}</head>${page.body.outerHTML}</html>`;
}
