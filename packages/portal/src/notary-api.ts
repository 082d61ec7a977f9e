/** Requests from the pages to the notary that served the portal. */

import { createNotaryClient, type EntryPage, type NotaryClient } from "@attestry/core/client";
import { serverUrl } from "./mirror.ts";
import { rateLimitCodes, requestNotary } from "./notary-request.ts";

export const notary: NotaryClient = createNotaryClient({ url: serverUrl });

/** The newest checkpoint with its cosignatures: a C2SP signed note. @throws UNAVAILABLE_SERVER, MALFORMED_REQUEST */
export async function fetchCheckpoint(): Promise<string> {
  return (await requestNotary("/log/checkpoint", rateLimitCodes)).text();
}

/** An entry's certificate, a PDF. @throws UNAVAILABLE_SERVER, POLICY_RATE */
export async function fetchCertificate(index: number): Promise<Blob> {
  const signal = AbortSignal.timeout(120_000); // certificates wait in a queue
  return (await requestNotary(`/v1/entries/${index}/certificate.pdf`, rateLimitCodes, { signal })).blob();
}

/** The number of empty pages to skip before asking the user whether to continue. */
const maxEmptyPages = 30;

/**
 * Searches with inexact matching: the subject may differ in case and leading zeros, and the issuer may be a part of a
 * name.
 * @param terms the query parameters of `GET /v1/search`
 * @throws UNAVAILABLE_SERVER, POLICY_RATE, MALFORMED_REQUEST
 */
export async function searchEntries(terms: Readonly<Record<string, string>>): Promise<EntryPage> {
  const query = new URLSearchParams(terms);
  for (let skippedPages = 0; ; skippedPages++) {
    const page: EntryPage = await (await requestNotary(`/v1/search?${query}`, rateLimitCodes)).json();
    if (page.entries.length > 0 || page.next === undefined || skippedPages === maxEmptyPages) return page;
    query.set("cursor", page.next);
  }
}
