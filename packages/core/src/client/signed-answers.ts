/**
 * A notary signs its answers to a verifier, so that no other server can impersonate it (docs/format/answers.md). It
 * signs them with an answer key that it holds in memory, because its receipt key may be in a key vault. The receipt key
 * certifies the answer key.
 */
import { decodeBase64Url, encodeBase64Url, encodeHex, encodeUtf8 } from "../bytes.ts";
import { keyThumbprint, thumbprintUri } from "../cose/cose-key.ts";
import { type PublicKey, publicKey, type Signer, sha256, verifySignature } from "../crypto/index.ts";
import { isAttestryError } from "../errors.ts";
import { readBody } from "./http.ts";
import type { NotaryStatus } from "./notary-status.ts";

export const answerHeaders = {
  /**
   * Sent with `GET /v1/status` by a notary that signs. Only then does a client send a challenge, since a mirror
   * may not allow that header.
   */
  offer: "x-attestry-signs",
  challenge: "x-attestry-challenge",
  certificate: "x-attestry-answer-key",
  signature: "x-attestry-signature",
} as const;

/** The routes whose answers affect a verdict although they carry no proof. */
export const signedRoutes: readonly string[] = [
  "/v1/entries",
  "/v1/entries/:index/proof",
  "/v1/entry-states",
  "/v1/issuers",
];

const signedPathPattern = new RegExp(`(${signedRoutes.join("|").replace(":index", "\\d+")})$`);

export interface SignableResponse {
  readonly challenge: string;
  /** The request's path, from `/v1/` on, with its query. */
  readonly target: string;
  readonly status: number;
  /** The header `x-attestry-behind`; empty without one. */
  readonly behind: string;
  readonly body: Uint8Array;
}

export function answerToBeSigned({ challenge, target, status, behind, body }: SignableResponse): Uint8Array {
  return encodeUtf8(`attestry answer\n${challenge}\n${target}\n${status}\n${behind}\n${encodeHex(sha256(body))}\n`);
}

function keyToBeSigned(origin: string, key: string, expiresAt: string): Uint8Array {
  return encodeUtf8(`attestry answer key\n${origin}\n${key}\n${expiresAt}\n`);
}

/**
 * The value of the header `certificate`.
 * @param expiresAt whole seconds since 1970
 */
export async function certifyAnswerKey(
  origin: string,
  key: PublicKey,
  expiresAt: number,
  signer: Signer,
): Promise<string> {
  const encodedKey = encodeBase64Url(key.bytes);
  const signature = await signer.sign(keyToBeSigned(origin, encodedKey, String(expiresAt)));
  return [encodeBase64Url(signer.publicKey.bytes), encodedKey, expiresAt, encodeBase64Url(signature)].join(".");
}

/** Tracks whether all answers of one server so far were signed. */
export interface AnswerWatch {
  /** Whether every answer was signed with a key that the server's receipt key certified. If not, they may be forged. */
  readonly areSigned: boolean;
  /** Why the notary may lack entries, if an answer said so. */
  readonly behind: string | undefined;
}

export interface WatchedFetch extends AnswerWatch {
  /** Asks for signatures and checks them. An answer without a valid signature is still returned. */
  readonly fetch: typeof fetch;
  /** Sets the keys that signatures are checked with. Call it once the status has been fetched. */
  expect(status: Pick<NotaryStatus, "origin" | "receiptKey">): void;
}

const maxResponseBytes = 64 * 1024 * 1024;

export function watchAnswers(send: typeof fetch = fetch): WatchedFetch {
  let log: Pick<NotaryStatus, "origin" | "receiptKey"> | undefined;
  let areSigned = false;
  let behind: string | undefined;
  const answerKeys = new Map<string, PublicKey>(); // by certificate; each notary behind a balancer has its own

  async function readCertifiedKey(certificate: string): Promise<PublicKey | undefined> {
    const [encodedReceiptKey = "", key = "", expiresAt = "", signature = ""] = certificate.split(".");
    if (!(Number(expiresAt) > Date.now() / 1000)) return undefined;
    if (answerKeys.has(certificate)) return answerKeys.get(certificate);
    const receiptKey = publicKey("ES256", decodeBase64Url(encodedReceiptKey));
    if (log?.receiptKey !== thumbprintUri(keyThumbprint(receiptKey))) return undefined;
    if (await verifySignature(receiptKey, keyToBeSigned(log.origin, key, expiresAt), decodeBase64Url(signature)))
      answerKeys.set(certificate, publicKey("ES256", decodeBase64Url(key)));
    return answerKeys.get(certificate);
  }

  async function isSigned(response: SignableResponse, headers: Headers): Promise<boolean> {
    try {
      const key = await readCertifiedKey(headers.get(answerHeaders.certificate) ?? "");
      const signature = decodeBase64Url(headers.get(answerHeaders.signature) ?? "");
      return key !== undefined && (await verifySignature(key, answerToBeSigned(response), signature));
    } catch (error) {
      if (isAttestryError(error)) return false;
      throw error;
    }
  }

  return {
    get areSigned() {
      return areSigned;
    },
    get behind() {
      return behind;
    },
    expect(status) {
      log = status;
    },
    async fetch(address, init) {
      if (log === undefined) {
        const response = await send(address, init);
        areSigned = response.headers.has(answerHeaders.offer);
        return response;
      }
      const { pathname, search } = new URL(String(address));
      const path = signedPathPattern.exec(pathname)?.[0];
      if (!areSigned || path === undefined || init?.method !== "GET") return send(address, init);
      const challenge = encodeHex(crypto.getRandomValues(new Uint8Array(16)));
      const requestHeaders = new Headers(init.headers);
      requestHeaders.set(answerHeaders.challenge, challenge);
      const response = await send(address, { ...init, headers: requestHeaders });
      const { status, headers } = response;
      const isNotFound = status === 404 && /problem/i.test(headers.get("content-type") ?? "");
      if (!response.ok && !isNotFound) return response; // a failed request proves nothing, so it needs no signature
      const body = await readBody(response, maxResponseBytes);
      const behindHeader = headers.get("x-attestry-behind") ?? undefined;
      behind ??= behindHeader;
      if (
        !(await isSigned(
          { challenge, target: path + search, status, behind: behindHeader?.trim() ?? "", body },
          headers,
        ))
      )
        areSigned = false;
      return new Response(body.length === 0 ? null : (body as BodyInit), { status, headers });
    },
  };
}
