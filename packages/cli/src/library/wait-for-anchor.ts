/** The library's `waitForAnchor`. */
import { AttestryError, isAttestryError, isProofFileName, parseProofFile } from "@attestry/core";
import { createNotaryClient, type NotaryClient } from "@attestry/core/client";
import { backOff, retry } from "@attestry/core/retry";
import { resolveProofPath } from "../files/read-proof.ts";
import { loadProof } from "../notarize/read-earlier-file.ts";
import { chooseServer } from "../settings/choose-server.ts";
import { parseWholeNumber } from "../settings/cli-settings.ts";
import { refreshProof } from "../verify/refresh-proof.ts";
import { checkOptions, notaryOptionKinds } from "./arguments.ts";
import { fetchProof, findEntryIndex, resolveReference } from "./file-reference.ts";
import type { Anchored, AnchorOptions, FileReference } from "./types.ts";

const defaultTimeoutMs = 2 * 3_600_000;

export async function waitForAnchor(file: FileReference, options: AnchorOptions): Promise<Anchored> {
  checkOptions(options, { ...notaryOptionKinds, key: "object", token: "string", timeout: "number" });
  const timeoutMs = parseWholeNumber(String(options.timeout ?? defaultTimeoutMs), "The option timeout", 1, 2 ** 31 - 1);
  const signal = AbortSignal.timeout(timeoutMs);
  const notary = createNotaryClient({ url: chooseServer(options) });

  const source = await resolveReference(file, "The file", options);
  const { statement } = loadProof(source);
  const index = await findEntryIndex(statement, options);

  const proof = await retry(
    () => fetchAnchoredProof(notary, index, () => fetchProof(index, options, statement)),
    (error, failures) => (isAttestryError(error) && error.facts.retry ? backOff(failures, 250, 10_000) : undefined),
    { signal },
  );

  const proofPath = typeof source === "string" ? resolveProofPath(source) : undefined;
  if (proofPath !== undefined && isProofFileName(proofPath)) await refreshProof(proofPath, notary, options, undefined);
  return { proof, index };
}

/** @throws UNAVAILABLE_TIMEOUT while the entry has no anchor; USAGE if it never will */
async function fetchAnchoredProof(
  notary: NotaryClient,
  index: number,
  fetchCurrent: () => Promise<Uint8Array>,
): Promise<Uint8Array> {
  const { places = [], problem } = (await notary.status()).anchoring ?? {};
  if (places.length === 0 && problem === undefined)
    throw new AttestryError("USAGE", "This server has no ledger and no time stamp authority, so it anchors nothing.");

  const ledgers = places.filter(({ kind }) => kind === "ledger");
  const awaited = ledgers.length > 0 ? ledgers : places;
  if (awaited.some(({ finalSize }) => finalSize > index)) {
    const proof = await fetchCurrent();
    const evidenceKind = ledgers.length > 0 ? "anchors" : "timeStamps";
    if (parseProofFile(proof).receipts.some(({ evidence }) => evidence[evidenceKind]?.length)) return proof;
  }

  const reason = problem ?? awaited.find((place) => place.problem !== undefined)?.problem ?? "Wait longer.";
  throw new AttestryError("UNAVAILABLE_TIMEOUT", `Entry ${index} is not anchored yet. ${reason}`);
}
