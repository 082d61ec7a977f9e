/** `attestry trust new`: the notary's trust file, with what the options add to it. */
import {
  AttestryError,
  decodeBase64Url,
  encodeBase64Url,
  encodePemCertificates,
  sha256,
  thumbprintUri,
  trustFileLogs,
} from "@attestry/core";
import type { EnrolledIssuer, NotaryStatus, TrustSources } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { formatZonedTime } from "@attestry/core/internal/time-zone";
import {
  draftTrustFile,
  formatTrustFile,
  isNotaryAddress,
  type TrustJson,
  trustSourcesFromStatus,
  withoutRepeats,
  witnessFieldsOf,
} from "@attestry/core/internal/trust-draft";
import { acceptsLog } from "@attestry/core/tlog";
import {
  isLoopback,
  parseOptionValue,
  parseWholeNumber,
  readCertificates,
  serverUrl,
} from "../settings/cli-settings.ts";
import type { NotaryConnection } from "../settings/contact-notary.ts";
import { findPredecessors, mergeTrustFiles, readPreviousTrustFile } from "./merge-trust-files.ts";
import { readPolicy } from "./read-trust.ts";
import { describeOmissions, readLedgerEntries } from "./trust-file-ledgers.ts";

export interface DraftOptions {
  readonly server?: string;
  readonly from?: string;
  readonly quorum?: string;
  readonly policy?: string;
  readonly issuers?: boolean;
  readonly issuerRoot?: readonly string[];
  readonly revoker?: readonly string[];
  readonly ledgerFile?: readonly string[];
  readonly timeStampRoot?: readonly string[];
}

export interface TrustFileDraft {
  readonly text: string;
  /** A sentence for each part of the notary's setup that the trust file omits, with advice on how to add it. */
  readonly omissions: readonly string[];
}

/** @throws USAGE, USAGE_FILE, UNAVAILABLE_*, VERIFY_* when the log does not sign with the keys that it shows */
export async function draftWithOptions(connection: NotaryConnection, options: DraftOptions): Promise<TrustFileDraft> {
  const { notary, status } = connection;
  await notary.newestCheckpoint();
  const previousFile = readPreviousTrustFile(options.from);
  const omissions: string[] = [];
  const issuerRoots = readRoots("--issuer-root", options.issuerRoot);
  const chosenStampRoots =
    readRoots("--time-stamp-root", options.timeStampRoot)?.map((der) => encodePemCertificates([der])) ??
    ((previousFile["timeStampRoots"] ?? []) as string[]);
  const enrolledIssuers = options.issuers || issuerRoots ? await notary.listIssuers() : [];
  const trustedKeys = enrolledIssuers.filter(
    ({ kind, revokedAt }) => options.issuers && kind === "key" && revokedAt === undefined,
  );
  const rootThumbprints = (issuerRoots ?? []).map((der) => encodeBase64Url(sha256(der)));
  const isCarriedOver = ({ kind }: EnrolledIssuer): boolean =>
    kind === "key" ? !options.issuers && "issuers" in previousFile : !issuerRoots && "issuerRoots" in previousFile;
  omissions.push(
    ...enrolledIssuers
      .filter(
        (enrolledIssuer) =>
          !trustedKeys.includes(enrolledIssuer) &&
          !rootThumbprints.includes(enrolledIssuer.thumbprint) &&
          !isCarriedOver(enrolledIssuer),
      )
      .map(describeOmittedIssuer),
  );
  const sources = await notary.trustSources().catch(fallbackIf(hasCode("NOT_FOUND"), trustSourcesFromStatus(status)));
  const timeStampRoots = withoutRepeats([...chosenStampRoots, ...sources.timeStampRoots]);
  const ledgers = [
    ...((previousFile["ledgers"] ?? []) as TrustJson[]),
    ...(options.ledgerFile ?? []).flatMap(readLedgerEntries),
  ];
  omissions.push(...describeOmissions(sources.omissions, status.anchoring?.places ?? [], { ledgers, timeStampRoots }));
  const address = chooseAddress(sources.address, serverUrl(options.server));
  if (!isNotaryAddress(address))
    omissions.push(
      `The server's URL is left out, so verifiers must name it with --server. Set publicUrl to an https URL.`,
    );
  const { witnesses, quorum } = previousFile;
  const keepsWitnesses = witnesses !== undefined && (options.policy ?? options.quorum) === undefined;
  const choices = {
    witnessFields: keepsWitnesses ? { witnesses, quorum } : await buildWitnessFields(status, sources, options),
    ledgers,
    registers: previousFile["registers"] as unknown[] | undefined,
    predecessors: findPredecessors(trustFileLogs(status), previousFile),
  };
  // The earlier file may know of key changes that were lost with a predecessor, so its logs stay as they are.
  const previousLogs = (previousFile["logs"] ?? []) as { origin: string }[];
  const predecessors = sources.predecessors ?? [];
  const isKnown = predecessors.some(({ origin }) => previousLogs.some((log) => log.origin === origin));
  const allSources = { ...sources, timeStampRoots, address, predecessors: isKnown ? [] : predecessors };
  const file = {
    ...(await draftTrustFile(status, allSources, choices)),
    issuers: options.issuers ? groupKeysByIssuer(trustedKeys) : undefined,
    issuerRoots: issuerRoots?.map((der) => encodePemCertificates([der])),
    revokers: options.revoker,
  };
  return { text: formatTrustFile(mergeTrustFiles(file, previousFile)), omissions };
}

/** The address that the notary gives for itself, unless that is on its loopback and it was reached from elsewhere. */
function chooseAddress(ownUrl: string | undefined, reachedUrl: string): string {
  if (ownUrl === undefined || !URL.canParse(ownUrl)) return reachedUrl;
  return isLoopback(ownUrl) && !isLoopback(reachedUrl) ? reachedUrl : ownUrl;
}

async function buildWitnessFields(
  status: NotaryStatus,
  { runBy }: TrustSources,
  { policy: path, quorum }: DraftOptions,
): Promise<TrustJson> {
  if (path !== undefined) {
    const policy = await readPolicy(path);
    if (!acceptsLog(policy, status.verifierKeys))
      throw new AttestryError("USAGE", `--policy ${path} names logs, but no key of this one, ${status.origin}.`);
    return { witnesses: policy.witnesses.map(({ text }) => text), quorum: policy.witnessGroup ?? 0 };
  }
  return witnessFieldsOf(
    status,
    runBy,
    quorum === undefined ? undefined : (count) => parseWholeNumber(quorum, "--quorum", 0, count),
  );
}

function groupKeysByIssuer(keys: readonly EnrolledIssuer[]): object[] {
  const uriOf = ({ thumbprint }: EnrolledIssuer): string => thumbprintUri(decodeBase64Url(thumbprint));
  const groups = Map.groupBy(keys, (key) => key.issuer ?? uriOf(key));
  return [...groups].map(([issuer, issuerKeys]) => ({ issuer, keys: issuerKeys.map(uriOf) }));
}

function describeOmittedIssuer({ kind, issuer, id, revokedAt }: EnrolledIssuer): string {
  const statement = `Records under the ${kind} ${id}${issuer === undefined ? "" : ` of ${issuer}`} are not trusted`;
  if (revokedAt !== undefined)
    return `${statement}, not even earlier ones: it was revoked on ${formatZonedTime(revokedAt)}.`;
  return `${statement}. Add it with ${kind === "key" ? "--issuers" : "--issuer-root"}.`;
}

function readRoots(option: string, paths: readonly string[] | undefined): Uint8Array[] | undefined {
  return paths?.flatMap((path) => parseOptionValue(`${option} ${path}`, () => readCertificates(path)));
}
