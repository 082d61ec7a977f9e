/** What an export asks of the notary. Requests are repeated while it is busy or cannot be reached for a moment. */

import { AttestryError, isAttestryError, parseTrustFile, sha256, verify } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import { isInLog } from "@attestry/core/client/judge";
import { waitFor } from "@attestry/core/internal/every";
import { createSend } from "@attestry/core/internal/http";
import { bulkPurposes } from "@attestry/core/internal/orders";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { retry } from "@attestry/core/retry";
import { computeRetryDelayMs } from "../notarize/register-statements.ts";
import { loadPassKey, type ReadingOptions, signPass } from "../register/party-session.ts";
import { requiredTokenOptions } from "../settings/administrator-token.ts";
import { serverUrl } from "../settings/cli-settings.ts";
import type { Output } from "../terminal/output.ts";
import { checkServedProof, createRefusalError, reachPinnedLog } from "../trust/served-proof.ts";

export interface ExportPart {
  /** Its line in the inventory. */
  readonly line: string;
  /** In base64. */
  readonly content?: string | undefined;
  /** In place of `content`: the id of the stored file. */
  readonly object?: string | undefined;
}

export interface ExportPage {
  readonly parts: readonly ExportPart[];
  readonly next?: string | undefined;
  readonly summary?: { readonly text: string; readonly entryIndex: number } | undefined;
}

export interface ExportSource {
  readonly origin: string;
  readTrustFile(): Promise<Uint8Array>;
  /** @throws CONFLICT_EXISTS if the export must begin again */
  readPage(cursor: string | undefined, isResuming: boolean): Promise<ExportPage>;
  /**
   * Passes a stored file's content to `save`, and calls `save` again if the connection breaks.
   * @returns why the file cannot be read; undefined if it was saved
   */
  download(id: string, save: (content: AsyncIterable<Uint8Array>) => Promise<void>): Promise<string | undefined>;
  /**
   * The summary's proof. It waits a while for the witnesses that the trust file asks for.
   * @throws VERIFY_DIGEST unless it holds under both the pinned keys and the trust file
   */
  readProof(summary: NonNullable<ExportPage["summary"]>, trustFile: Uint8Array): Promise<Uint8Array>;
}

const pageSchema = v.object({
  parts: v.array(v.object({ line: v.string(), content: v.optional(v.string()), object: v.optional(v.string()) })),
  next: v.optional(v.string()),
  summary: v.optional(v.object({ text: v.string(), entryIndex: v.number() })),
});

const summaryContentType = "application/vnd.attestry.export+json";

const retryDelaysSeconds = [0.25, 0.75, 2, 4];
const pageTimeoutMs = 300_000;
const witnessTimeoutMs = 30_000;

function withRetries<T>(attempt: () => Promise<T>): Promise<T> {
  return retry(attempt, (error, failures) => {
    if (!isAttestryError(error) || !error.facts.retry || error.code === "UNAVAILABLE_MISMATCH") return undefined;
    // A notary whose queue is full has not failed, so the request is repeated more often.
    return computeRetryDelayMs(
      error,
      error.code === "PUSHBACK" && failures < 100 ? 1 : retryDelaysSeconds[failures - 1],
    );
  });
}

export async function connectExportSource(options: ReadingOptions, output: Output): Promise<ExportSource> {
  const url = serverUrl(options.server);
  const tokenOptions = requiredTokenOptions(options, "a token with the roles custodian and registrar");
  const send = createSend({ url, ...tokenOptions, timeout: pageTimeoutMs });
  const log = await withRetries(() => reachPinnedLog(options));
  const { origin, notary } = log;
  const key = options.key === undefined ? undefined : await loadPassKey(options, output);
  const signHeaders = async (): Promise<Record<string, string>> =>
    key === undefined ? {} : { "x-attestry-pass": await signPass(key.signer, key.origin) };
  // A sealed paper is served only with the pass that made the notary list it.
  const fetchWithPass: typeof fetch = async (input, init) =>
    (tokenOptions.fetch ?? fetch)(input, {
      ...init,
      headers: { ...Object.fromEntries(new Headers(init?.headers)), ...(await signHeaders()) },
    });
  const vault = createVaultClient({ url, ...tokenOptions, ...(key && { fetch: fetchWithPass }) });
  return {
    origin,
    readTrustFile: () => withRetries(() => send({ path: "/trust.json" })),
    readPage: (cursor, isResuming) =>
      withRetries(async () => {
        const answer = await send({
          path: "/v1/export",
          method: "POST",
          body: JSON.stringify({ cursor, isResuming }),
          contentType: "application/json",
          headers: await signHeaders(),
          maxResponseBytes: 400 * 1024 * 1024,
        });
        const page = tryParseJson(answer, pageSchema);
        if (page !== undefined && (page.next ?? page.summary) !== undefined) return page;
        throw new AttestryError("UNAVAILABLE_SERVER", "The response is not from an Attestry server. Check the URL.");
      }),
    async download(id, save) {
      try {
        await withRetries(async () => save(await vault.export(id, bulkPurposes.export)));
        return undefined;
      } catch (error) {
        if (!isAttestryError(error) || /^(POLICY_(UNAUTHORISED|FORBIDDEN)|PUSHBACK)$/.test(error.code)) throw error;
        // Damage in the middle of a file breaks the connection too. If the notary is ready, the file is at fault.
        await notary.checkReady();
        return error.message;
      }
    },
    async readProof({ text, entryIndex }, trustFile) {
      const trust = parseTrustFile(Buffer.from(trustFile).toString());
      const digest = sha256(Buffer.from(text));
      let proof: Uint8Array = new Uint8Array();
      const hasWitnesses = async (): Promise<boolean> => {
        proof = await withRetries(() => notary.proofFile(entryIndex));
        await checkServedProof(proof, { digest, contentType: summaryContentType }, log, "the export's summary");
        const report = await verify({ proof, digest, trust });
        if (!isInLog(report)) throw createRefusalError("Its trust file does not have the keys of its log.");
        return report.verdict !== "incomplete";
      };
      await waitFor(hasWitnesses, witnessTimeoutMs, 1000);
      return proof;
    },
  };
}
