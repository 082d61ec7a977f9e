/** Makes the package for a court (docs/format/package.md): writes its papers, registers them, and fixes its bytes. */

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import {
  AttestryError,
  decodeUtf8,
  encodeBase64,
  encodeHex,
  encodeUtf8,
  manifestName,
  parseTrustFile,
  type Statement,
  sha256,
} from "@attestry/core";
import type { EndReason } from "@attestry/core/client/judge";
import { isPublicFileSubject } from "@attestry/core/file-subject";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import {
  builtVerifyPageName,
  type ExhibitFile,
  type ExhibitList,
  packageFileNames,
} from "@attestry/core/internal/package";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { encodeManifest, type ListedFile, manifestContentType } from "@attestry/core/manifest";
import { readTrustDraft } from "@attestry/notary/internal/access-store";
import { isOnlyStored } from "@attestry/notary/internal/log";
import { endingByStatus, endingClaims, type Notary } from "@attestry/notary/internal/notary";
import { mapConcurrently } from "@attestry/platform/internal/concurrency";
import type { AttributedRecord, Vault, VaultObject } from "@attestry/vault/internal/vault";
import { type DisclosureDeps, entriesAtOnce } from "../disclosure-deps.ts";
import { type Archive, type ArchiveMember, buildArchive } from "./archive.ts";
import { renderDeclaration } from "./declaration.ts";
import { isRecordNumber } from "./exhibit-title.ts";
import type { InspectedExhibit, PackageRequest } from "./inspect-exhibits.ts";
import { allowRequestsTo, awaitWitnesses, checkOwnPart, findMissingWitnesses } from "./missing-confirmations.ts";
import { inheritedStandings, packageMessages } from "./package-messages.ts";
import { type DescribedExhibit, type PackageDescription, renderCustodyReport, renderIndex } from "./package-pages.ts";
import type { PackageScope } from "./package-scope.ts";

/** A file that the notary signs. */
interface SignedDocument {
  readonly path: string;
  readonly bytes: Uint8Array;
  readonly contentType: string;
  /** For a certificate: the ending that it prints. */
  readonly ending?: EndReason | undefined;
}

const htmlDocument = (path: string, text: string): SignedDocument => ({
  path,
  bytes: encodeUtf8(text),
  contentType: "text/html",
});
const jsonDocument = (path: string, text: string): SignedDocument => ({
  path,
  bytes: encodeUtf8(text),
  contentType: "application/json",
});

/** @throws UNAVAILABLE_SERVER if the notary runs without a built portal */
export async function readVerifierPage({ portalFolder }: DisclosureDeps): Promise<Uint8Array> {
  const path = portalFolder && join(portalFolder, builtVerifyPageName);
  const page = path && (await readFile(path).catch(fallbackIf(hasCode("ENOENT"), undefined)));
  if (page) return page;
  throw new AttestryError("UNAVAILABLE_SERVER", "A package needs the portal's verifying page. Run npm run portal.");
}

/**
 * Call it once the custody has this package's own event, so that the reports show it.
 * @throws UNAVAILABLE_LOG if the package would not verify even with its cosignatures; as `NotaryIssuer.register`
 */
export async function assemblePackage(
  deps: DisclosureDeps,
  { id, by, ...request }: PackageRequest & { readonly id: string; readonly by: string },
  inspectedExhibits: readonly InspectedExhibit[],
  scope: Pick<PackageScope, "isShown">,
): Promise<Archive> {
  const { notary, access, agencyName, now } = deps;
  const trustDocument = jsonDocument(packageFileNames.trust, (await readTrustDraft(notary, access)).text);
  // The package says who made it and why in any case, so its own event is shown even if it belongs to no case.
  const isOwnEvent = ({ event, entryIndex }: AttributedRecord): boolean =>
    event.action === "exported"
      ? event.who === by && event.purpose === request.purpose && !request.withhold?.includes(entryIndex)
      : event.action === "disclosed" && event.order === `Disclosure ${id}`;
  const isShown = (record: AttributedRecord): boolean => scope.isShown(record) || isOwnEvent(record);
  const exhibits = await Array.fromAsync(inspectedExhibits, (exhibit) => describeExhibit(deps, exhibit, isShown));
  const { origin, timeZone } = notary;
  const trustHash = encodeHex(sha256(trustDocument.bytes));
  const trust = parseTrustFile(decodeUtf8(trustDocument.bytes));
  const files = exhibits.flatMap((exhibit) => exhibit.files);
  const lastEvent = Math.max(...files.map(({ custody, object }) => (custody.at(-1) ?? object).entryIndex));
  const missingWitnesses = new Set([
    ...(await awaitWitnesses(notary, lastEvent, trust)),
    ...(await findMissingWitnesses(
      notary,
      files.map(({ proof }) => proof),
      trust,
    )),
  ]);
  const description: PackageDescription = {
    ...request,
    id,
    by,
    agency: agencyName,
    origin,
    timeZone,
    trustHash,
    exhibits,
    madeAt: now(),
    unconfirmedBy: [...missingWitnesses],
  };
  return signPackage(deps, description, trustDocument);
}

async function signPackage(
  deps: DisclosureDeps,
  description: PackageDescription,
  trustDocument: SignedDocument,
): Promise<Archive> {
  const { notary, access } = deps;
  const { id, by, exhibits, timeZone } = description;
  const isConfirmed = description.unconfirmedBy.length === 0;
  const builtPage = await readVerifierPage(deps);
  const page = isConfirmed ? builtPage : allowRequestsTo(builtPage, description.page);
  const list = toPackageList(description);
  const documents = [
    htmlDocument(packageFileNames.index, renderIndex(description)),
    htmlDocument(packageFileNames.declaration, renderDeclaration(description)),
    { path: packageFileNames.page, bytes: page, contentType: "text/html" },
    jsonDocument(packageFileNames.list, `${JSON.stringify(list, null, 2)}\n`),
    trustDocument,
    ...exhibits.flatMap((exhibit) => [
      htmlDocument(`${exhibit.folder}/custody-report.html`, renderCustodyReport(description, exhibit)),
      certificateDocument(exhibit),
    ]),
    ...(await Array.fromAsync(exhibits, (exhibit) => listWithheldEvents(deps, exhibit))).flat(),
  ];
  const files = exhibits.flatMap(({ folder, files }) => files.map((file) => ({ ...file, folder })));
  const events = files.flatMap(({ folder, custody }) =>
    custody
      .filter(({ isWithheld }) => !isWithheld)
      .map(({ bytes, entryIndex }) => ({ path: `${folder}/custody/${entryIndex}.cbor`, bytes, entryIndex })),
  );
  const manifestFiles = [
    ...files.map(({ path, hash }): ListedFile => [path, hash]),
    ...[...documents, ...events].map(({ path, bytes }): ListedFile => [path, encodeHex(sha256(bytes))]),
  ];
  const manifest = { path: manifestName, bytes: encodeManifest(manifestFiles), contentType: manifestContentType };
  const registeredDocuments = await mapConcurrently(
    [...documents, manifest],
    entriesAtOnce,
    async ({ path, bytes, contentType, ending }: SignedDocument) => {
      const claims = { contentType, subject: `Package ${id}/${path}`, ...endingClaims(bytes, ending) };
      const { index } = await access.notaryIssuer.register(bytes, claims);
      return { path, bytes, entryIndex: index };
    },
  );
  const trustFile = parseTrustFile(decodeUtf8(trustDocument.bytes));
  const lastIndex = Math.max(...registeredDocuments.map(({ entryIndex }) => entryIndex));
  const unconfirmedBy = isConfirmed ? await awaitWitnesses(notary, lastIndex, trustFile) : [];
  // A witness has fallen silent just now, and the papers must say so.
  if (unconfirmedBy.length > 0) return signPackage(deps, { ...description, unconfirmedBy }, trustDocument);
  const membersWithProofs = await Array.fromAsync(
    [...registeredDocuments, ...events],
    async ({ path, bytes, entryIndex }) => {
      const proof = await notary.proofFile(entryIndex);
      if (path === manifestName) await checkOwnPart(proof, sha256(bytes), trustFile);
      return [
        { path, bytes },
        { path: `${path}.proof`, bytes: proof },
      ];
    },
  );
  const vaultMembers = files.flatMap(({ path, object, checksum, proof }): ArchiveMember[] => [
    { path, object: object.id, size: object.size, checksum },
    { path: `${path}.proof`, bytes: proof },
  ]);
  const name = `evidence-${formatLocalDay(description.madeAt, timeZone ?? "UTC")}-${id.slice(0, 6)}`;
  return buildArchive({ name, by, list }, [...membersWithProofs.flat(), ...vaultMembers]);
}

function certificateDocument({ id, folder, certificate, files }: DescribedExhibit): SignedDocument {
  const status = files.find(({ object }) => object.id === id)?.standing ?? "unknown";
  return {
    path: `${folder}/certificate.pdf`,
    bytes: certificate,
    contentType: "application/pdf",
    ending: endingByStatus[status],
  };
}

/** A proof without its file would count as a difference from the manifest, so these proofs are inside a signed list. */
async function listWithheldEvents(
  { notary }: DisclosureDeps,
  { folder, files }: DescribedExhibit,
): Promise<SignedDocument[]> {
  const withheld = files.flatMap(({ custody }) => custody.filter(({ isWithheld }) => isWithheld));
  const events = await Array.fromAsync(withheld, async ({ event, bytes, entryIndex }) => ({
    object: event.objectId,
    sequence: event.sequence,
    entry: entryIndex,
    hash: encodeHex(sha256(bytes)),
    proof: encodeBase64(await notary.proofFile(entryIndex)),
  }));
  return events.length === 0
    ? []
    : [jsonDocument(`${folder}/custody/withheld.json`, `${JSON.stringify({ events }, null, 2)}\n`)];
}

async function describeExhibit(
  { notary, vault, access }: DisclosureDeps,
  exhibit: InspectedExhibit,
  isShown: (record: AttributedRecord) => boolean,
): Promise<DescribedExhibit> {
  const folder = `exhibit-${exhibit.number}`;
  const files = await Array.fromAsync(exhibit.files, async (file) => {
    const entry = await notary.entry(file.object.entryIndex);
    const entryStatus = await readStatus(notary, entry);
    const path = `${folder}/${file.name}`;
    const hash = encodeHex(file.object.contentHash);
    const { registeredAt, statement } = entry;
    const custody = (await vault.readCustodyByCase(file.object.id)).map((record) => ({
      ...record,
      isWithheld: !isShown(record),
    }));
    const original = statement.redaction && (await findOriginal(vault, file.object.id, statement.redaction));
    const redactedFrom = statement.redaction && nameOriginal(original, statement.redaction);
    // As in its verdict, a copy is no better than its original, whose device may have been revoked.
    const originalStatus = original && (await readStatus(notary, await notary.entry(original.entryIndex)));
    const originalEnding = inheritedStandings.find((status) => entryStatus === "in_force" && status === originalStatus);
    const redactionFields = { redactedFrom, redactedBy: statement.recipe?.by, originalEnding };
    return {
      ...file,
      ...redactionFields,
      path,
      hash,
      standing: originalEnding ?? entryStatus,
      isOnlyStored: isOnlyStored(statement) || undefined,
      registeredAt,
      signer: statement.issuer,
      isSignedByNotary: statement.issuer === access.notaryIssuer.name,
      custody,
    };
  });
  return { ...exhibit, folder, files };
}

type Redaction = NonNullable<Statement["redaction"]>;

async function readStatus(
  notary: Notary,
  entry: Awaited<ReturnType<Notary["entry"]>>,
): Promise<ExhibitFile["standing"]> {
  const [status = "unknown"] = await notary.statusesOf([entry]);
  return status;
}

/** Undefined unless the copy is filed with its original. */
async function findOriginal(vault: Vault, copyId: string, { subject }: Redaction): Promise<VaultObject | undefined> {
  const { sourceId } = await vault.readExhibit(copyId);
  const exhibit = sourceId === undefined ? undefined : await vault.readExhibit(sourceId);
  return exhibit && [exhibit.object, ...exhibit.parts].find((file) => file.subject === subject);
}

/** The papers name a redacted copy's original by its record number, unless that is a file's own name or only a hash. */
function nameOriginal(original: VaultObject | undefined, { subject, source }: Redaction): string {
  if (isRecordNumber(subject) && !isPublicFileSubject(subject)) return subject;
  return original === undefined ? encodeHex(source) : packageMessages.en.entry(original.entryIndex);
}

function toPackageList({ id, agency, madeAt, exhibits, unconfirmedBy }: PackageDescription): ExhibitList {
  const listedExhibits = exhibits.map(({ title, officer, files }) => ({
    title,
    officer,
    files: files.map(({ path, object, hash, standing, isOnlyStored }) => ({
      path,
      size: object.size,
      hash,
      standing,
      isOnlyStored,
    })),
  }));
  return { id, agency, madeAt, exhibits: listedExhibits, ...(unconfirmedBy.length > 0 && { unconfirmedBy }) };
}
