/**
 * The notary's own verdict. `judgeContent` calls this server's public routes from the caller's address. So it learns
 * nothing that the caller could not, and the caller's rate limits bound its work.
 */
import { AttestryError, createVerifyCache } from "@attestry/core";
import {
  type ConnectResult,
  type Exhibit,
  type JudgedContent,
  judgeContent,
  reachNotary,
} from "@attestry/core/client/judge";
import type { FastifyInstance, FastifyRequest } from "fastify";
import type { Notary } from "../notary.ts";

interface Caller {
  readonly app: FastifyInstance;
  readonly request: Pick<FastifyRequest, "ip">;
  readonly notary: Pick<Notary, "ownTrust">;
  /** The notary's address, as the verdict's texts name it. */
  readonly base: string;
  /** The headers with which the registers are asked. */
  readonly viewer?: Record<string, string>;
}

/** @throws the error of a route that was too busy to answer, or failed; UNAVAILABLE_LOG while the notary may be behind */
export async function judgeAsCaller(
  exhibit: Exhibit,
  { app, request, notary, base, viewer = {} }: Caller,
): Promise<{ judgment: JudgedContent; connection: ConnectResult }> {
  const { fetch, throwIfFailed } = createSelfFetch(app, request.ip);
  let behindReason: string | undefined;
  const onBehind = (reason: string): void => {
    behindReason = reason;
  };
  const connection = withCachedProofs(await reachNotary({ url: base, fetch, onBehind, viewer: async () => viewer }));
  const context = { trust: await notary.ownTrust(), pins: { list: () => [], add() {} }, reach: async () => connection };
  const judgment = await judgeContent(exhibit, { ...context, cache: createVerifyCache() });
  throwIfFailed();
  if (behindReason !== undefined)
    throw new AttestryError("UNAVAILABLE_LOG", `${behindReason} It cannot tell what is current.`);
  return { judgment, connection };
}

/**
 * Caches proofs for one verdict, which asks for an entry's proof twice: once to find the entry, and again for its later
 * statements. The cache must not outlive the verdict, since it would miss a revocation.
 */
function withCachedProofs(connection: ConnectResult): ConnectResult {
  if ("error" in connection) return connection;
  const { notary } = connection;
  const proofs = new Map<number, Promise<Uint8Array>>();
  return {
    ...connection,
    notary: {
      ...notary,
      proofFile(index) {
        const proof = proofs.get(index) ?? notary.proofFile(index);
        proofs.set(index, proof);
        return proof;
      },
      // A checkpoint can show the notary that it lacks entries. Its proofs then say so, and the cached ones are
      // outdated.
      compareCheckpoint: (note) => notary.compareCheckpoint(note).finally(() => proofs.clear()),
    },
  };
}

/** A `fetch` that this server answers itself. `throwIfFailed` throws if it could not answer a request. */
function createSelfFetch(app: FastifyInstance, remoteAddress: string): { fetch: typeof fetch; throwIfFailed(): void } {
  let firstError: AttestryError | undefined;
  return {
    async fetch(address, init) {
      const request = new Request(address, init);
      const { pathname, search } = new URL(request.url);
      const { statusCode: status, ...response } = await app.inject({
        method: request.method === "POST" ? "POST" : "GET",
        url: pathname + search,
        headers: Object.fromEntries(request.headers),
        ...(request.body !== null && { payload: Buffer.from(await request.arrayBuffer()) }),
        remoteAddress,
      });
      if (status === 429 || status >= 500) {
        const { code, detail } = response.json();
        firstError ??= new AttestryError(code, detail);
      }
      const headers = Object.entries(response.headers).map(([name, value]): [string, string] => [name, String(value)]);
      return new Response(response.rawPayload.length === 0 ? null : new Uint8Array(response.rawPayload), {
        status,
        headers,
      });
    },
    throwIfFailed() {
      if (firstError !== undefined) throw firstError;
    },
  };
}
