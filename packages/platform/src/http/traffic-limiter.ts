/** Applies per-client rate limits on requests and bytes to a group of routes, before a body is read. */
import { type Readable, Transform } from "node:stream";
import { AttestryError } from "@attestry/core";
import type { FastifyReply, FastifyRequest } from "fastify";
import { createRateLimiter, networkOf, type RateLimit } from "./rate-limit.ts";

export interface TrafficLimits {
  readonly requestRate?: RateLimit | undefined;
  /** The limit on body bytes. Its burst is also the most that one client may have in flight at once. */
  readonly byteRate?: RateLimit | undefined;
  /** The most bytes that all clients may have in flight. Small bodies are accepted beyond it. */
  readonly maxInFlightBytes?: number | undefined;
}

/**
 * Returns the stream to read the body from.
 * @param clientId whose limits apply; default: the request's IP address
 * @throws POLICY_RATE, PUSHBACK; the returned stream can fail with these too
 */
export type TrafficLimiter = (
  request: FastifyRequest,
  reply: FastifyReply,
  body: Readable,
  clientId?: string,
) => Readable;

const smallBodyBytes = 16 * 1024;

export function createTrafficLimiter({
  requestRate,
  byteRate,
  maxInFlightBytes = Number.POSITIVE_INFINITY,
}: TrafficLimits): TrafficLimiter {
  const [requestLimiter, byteLimiter] = [requestRate, byteRate].map((limit) => limit && createRateLimiter(limit));
  const inFlightByClient = new Map<string, number>();
  let totalInFlight = 0;

  function addInFlight(client: string, length: number): void {
    const sum = (inFlightByClient.get(client) ?? 0) + length;
    if (sum > 0) inFlightByClient.set(client, sum);
    else inFlightByClient.delete(client);
    totalInFlight += length;
  }

  return (request, reply, body, clientId = request.ip) => {
    const { headers, routeOptions } = request;
    requestLimiter?.consume(clientId, 1);
    const isChunked = headers["transfer-encoding"] !== undefined;
    const declaredLength = Number(headers["content-length"] ?? 0);
    // A body beyond the route's size limit is not counted: it is refused later, unread and with a clearer message.
    if (
      byteRate === undefined ||
      reply.raw.closed ||
      (!isChunked && (declaredLength === 0 || declaredLength > routeOptions.bodyLimit))
    )
      return body;
    const client = networkOf(clientId);
    let requestBytes = 0;
    const charge = (length: number): void => {
      byteLimiter?.consume(clientId, length);
      const isFull = totalInFlight + length > maxInFlightBytes && requestBytes + length > smallBodyBytes;
      if (isFull || (inFlightByClient.get(client) ?? 0) + length > byteRate.burst || reply.raw.closed)
        throw new AttestryError("PUSHBACK");
      addInFlight(client, length);
      requestBytes += length;
    };
    reply.raw.once("close", () => addInFlight(client, -requestBytes));
    if (isChunked) return chargeAsItArrives(body, charge);
    charge(declaredLength);
    return body;
  };
}

function chargeAsItArrives(body: Readable, charge: (length: number) => void): Readable {
  const meteredStream = new Transform({
    transform(chunk: Uint8Array, _encoding, done) {
      try {
        charge(chunk.length);
      } catch (error) {
        return done(error as Error);
      }
      done(null, chunk);
    },
  });
  // A refusal must leave the connection open for the answer. It may also come after the reader has gone.
  meteredStream.on("error", () => body.resume());
  body.once("error", (error) => meteredStream.destroy(error));
  return body.pipe(meteredStream);
}
