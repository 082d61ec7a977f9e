/** Request bodies as bytes, each within its limit, and all together within the memory reserved for them. */
import { Readable } from "node:stream";
import { AttestryError, isAttestryError } from "@attestry/core";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { createBodyTooLargeError } from "./problem.ts";

/** The media types of a signed statement: COSE's own (RFC 9052), and SCITT's (RFC 9943). */
export const statementMediaTypes: readonly string[] = ["application/cose", "application/scitt-statement+cose"];

/** Counts the bytes of bodies that are being received or processed. */
export interface BodyMemoryBudget {
  readonly reservedBytes: number;
  /** Reserves memory for a body's next bytes. @throws PUSHBACK when there is none */
  reserve(length: number): void;
  release(length: number): void;
}

export function createBodyMemoryBudget(maxBytes: number): BodyMemoryBudget {
  let reservedBytes = 0;
  return {
    get reservedBytes(): number {
      return reservedBytes;
    },
    reserve(length: number): void {
      if (reservedBytes + length > maxBytes) throw new AttestryError("PUSHBACK");
      reservedBytes += length;
    },
    release(length: number): void {
      reservedBytes -= length;
    },
  };
}

declare module "fastify" {
  interface FastifyRequest {
    /** The bytes that this request has reserved. */
    heldBytes: number;
  }
}

/** Makes the routes of this scope accept bodies of these content types only. */
export function acceptRawBodies(
  app: FastifyInstance,
  contentTypes: readonly string[],
  memoryBudget: BodyMemoryBudget,
): void {
  app.removeAllContentTypeParsers();
  app.decorateRequest("heldBytes", 0);
  app.addHook("onRequest", (request, reply, done) => {
    // The memory stays reserved until the answer is sent or the client is gone, since the body is in use until then.
    reply.raw.on("close", () => {
      memoryBudget.release(request.heldBytes);
      request.heldBytes = 0;
    });
    done();
  });
  for (const contentType of contentTypes) {
    app.addContentTypeParser(contentType, (request: FastifyRequest, payload: NodeJS.ReadableStream) =>
      readBytes(request, payload, memoryBudget),
    );
  }
}

function readBytes(
  request: FastifyRequest,
  payload: NodeJS.ReadableStream,
  memoryBudget: BodyMemoryBudget,
): Promise<Uint8Array> {
  const limit = request.routeOptions.bodyLimit;
  if (Number(request.headers["content-length"] ?? 0) > limit) return Promise.reject(createBodyTooLargeError(limit));
  return new Promise((resolve, reject) => {
    const chunks: Uint8Array[] = [];
    const onData = (chunk: Uint8Array): void => {
      try {
        if (request.heldBytes + chunk.length > limit) throw createBodyTooLargeError(limit);
        memoryBudget.reserve(chunk.length);
        request.heldBytes += chunk.length;
        chunks.push(chunk);
      } catch (error) {
        payload.off("data", onData); // the rest is discarded until the connection is closed
        reject(error);
      }
    };
    payload.on("data", onData);
    payload.on("end", () => resolve(chunks.length === 1 ? (chunks[0] as Uint8Array) : Buffer.concat(chunks)));
    payload.on("error", (error) =>
      reject(isAttestryError(error) ? error : new AttestryError("MALFORMED_REQUEST", "The body is truncated.")),
    );
  });
}

/**
 * Streams a body that is too large for memory. A chunk is valid until the next one is requested: then its memory is
 * freed, which is far cheaper than garbage collection.
 */
export async function* streamBody(body: unknown): AsyncGenerator<Uint8Array, void, undefined> {
  if (!(body instanceof Readable)) return;
  try {
    for await (const chunk of body.iterator({ destroyOnReturn: false }) as AsyncIterable<Uint8Array>) {
      yield chunk;
      const { buffer } = chunk;
      // A chunk that is a view of a larger buffer shares that buffer with others, so it is not freed.
      if (buffer instanceof ArrayBuffer && buffer.byteLength === chunk.byteLength) buffer.transfer(0);
    }
  } finally {
    // The rest of a refused body is discarded. Otherwise the next request on this connection would wait behind it.
    body.resume();
  }
}
