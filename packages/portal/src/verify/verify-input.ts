/** Passes the page's input to core's `judgeContent`, and adds what the page needs to show the result. */
import { decodeHex, defaultSubject, maxProofFileLength, parseTrustFile, type Report } from "@attestry/core";
import {
  followPin,
  judgeContent,
  type LogKeys,
  reachNotary,
  type NotaryWarning as Told,
} from "@attestry/core/client/judge";
import { auditReportSubject } from "@attestry/core/internal/proofs";
import { checkFirstContact } from "./check-first-contact.ts";
import { contentOf } from "./file-content.ts";
import type { EntryLink, Pin, VerifyInput, VerifyResult, VerifyWarning } from "./verify-messages.ts";

/**
 * Does not throw for a bad file, proof or answer of a notary.
 * @throws MALFORMED_TRUST_FILE; as `checkFirstContact`; USAGE_FILE when the file cannot be read any more
 */
export async function verifyInput(
  {
    notary,
    hash,
    file: content,
    name,
    proof: savedProof,
    link,
    paper,
    copy,
    trust,
    pass,
    source,
    isInPackage = false,
  }: VerifyInput,
  customFetch?: typeof fetch,
  onRead?: (bytes: number) => void,
): Promise<VerifyResult> {
  const proof = savedProof && (await decodeProof(savedProof));
  const parsedTrustFile = trust.file === undefined ? undefined : parseTrustFile(trust.file);
  const fetchOption = customFetch && { fetch: customFetch };
  const connectionPromise =
    notary === undefined
      ? undefined
      : reachNotary({
          url: notary,
          viewer: async () => (pass ? { "x-attestry-pass": pass } : {}),
          ...fetchOption,
        });
  let pins: readonly Pin[] = trust.pins;
  let keysToPin: LogKeys | undefined;
  const addPin = (keys: LogKeys): void => {
    keysToPin = keys; // the page pins these keys, since a worker has no storage
    const isKnown = pins.some(({ origin }) => origin === keys.origin);
    pins = isKnown
      ? pins.map((pin) => followPin(pin, keys))
      : [...pins, { ...keys, firstSeen: new Date().toISOString() }];
  };
  const exhibit = {
    digest: hash === undefined ? undefined : decodeHex(hash),
    content: content && contentOf(content, onRead),
    // Reading a stored object is recorded in its custody, so it is read only to compare it with a recording.
    start: content instanceof Blob ? await contentOf(content).read(0, 8) : new Uint8Array(),
    name,
    proof,
    paper,
    copy,
    record: recordOf(link),
    isInPackage: () => isInPackage,
    findSource: async () =>
      source && {
        content: contentOf(source.file),
        proof: await decodeProof(await contentOf(source.proof).read(0, 2 * maxProofFileLength)),
      },
  };
  const context = {
    trust: parsedTrustFile,
    pins: { list: () => pins, add: addPin },
    isOffline: notary === undefined,
    reach: connectionPromise && (() => connectionPromise),
  };
  const { warnings, ...judged } = await judgeContent(exhibit, context);
  const { verdict, report, segments } = judged;
  // Checked afterwards, because the judge turns an error of `addPin` into a warning.
  const logs = [...pins.slice(trust.pins.length), ...(report?.entry ? [report.entry] : [])];
  for (const { origin } of logs) checkFirstContact(origin, trust);
  const pinnedAt = pins.find(({ origin }) => origin === report?.entry?.origin)?.firstSeen;
  const isLogUnknown = report !== undefined && pinnedAt === undefined;
  const isSigned = verdict !== "invalid" && verdict !== "untrusted";
  const connection = await connectionPromise;
  const office = connection && judged.contact === "reached" ? { url: connection.url, ...fetchOption } : undefined;
  const named = report?.statement?.subject.startsWith("register:")
    ? await (await import("./name-register-record.ts")).nameRegisterRecord(report, judged.proof, office)
    : undefined;
  const record = judged.behindSteps?.[0]?.record ?? (report && recordNameOf(report, named?.record));
  const pinBasis = isLogUnknown ? "nothing" : "noted";
  return {
    ...judged,
    basis: parsedTrustFile !== undefined ? "trust_file" : pinBasis,
    pinnedAt: parsedTrustFile === undefined ? pinnedAt : undefined,
    record,
    registerTitle: named?.registerTitle,
    inSpanish: record === named?.record ? named?.inSpanish : undefined, // a bare number needs no translation
    recording:
      isSigned && proof && segments
        ? await (await import("./describe-recording.ts")).describeRecording(proof, segments)
        : undefined,
    treeSize: connection && "status" in connection ? connection.status.treeSize : undefined,
    keysToPin,
    warnings: warnings.flatMap(warningOf),
  };
}

/** The first byte of a proof file, which is the CBOR tag 18. */
const proofTag = 0xd2;

async function decodeProof(bytes: Uint8Array): Promise<Uint8Array> {
  return bytes[0] === proofTag ? bytes : (await import("./saved-proof.ts")).decodeSavedProof(bytes);
}

function recordOf(link: EntryLink | undefined): number | Uint8Array | undefined {
  if (link === undefined) return undefined;
  return "index" in link ? link.index : decodeHex(link.hash);
}

function recordNameOf({ statement, issuedBy }: Report, nameInRegister: string | undefined): string | undefined {
  if (statement === undefined || statement.subject === defaultSubject(statement.digest)) return undefined;
  if (issuedBy?.role === "notary" && statement.subject === auditReportSubject) return undefined; // not a number
  const name = issuedBy?.instrument ?? nameInRegister ?? statement.subject;
  return name === "register:*" ? undefined : name; // the log hides which record it is
}

function warningOf(notice: Told): readonly VerifyWarning[] {
  if (notice.kind === "keys_changed") return [notice.shownBy === "notary" ? "keys_changed" : "proof_keys_changed"];
  return notice.kind === "entry_lost" ? ["entry_lost"] : [];
}
