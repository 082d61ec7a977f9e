/**
 * The HTTP server of the notary and the witness, with the rules for every request: limits of rate, size and time,
 * errors as problem documents, one log line without bodies or secrets, and refusal while stopping.
 */

import { X509Certificate } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { AttestryError, type ErrorCode, errorCatalogue } from "@attestry/core";
import { runEvery } from "@attestry/core/internal/every";
import fastify, {
  type FastifyBaseLogger,
  type FastifyError,
  type FastifyInstance,
  type FastifyReply,
  type FastifyRequest,
  LogController,
} from "fastify";
import { type Logger, pino } from "pino";
import { trackRequest } from "../system/yield-to-requests.ts";
import { createInvalidRequestError } from "./invalid-request.ts";
import { limitJsonBodies } from "./json-limits.ts";
import { createLazySchemaController, fastAjvOptions } from "./lazy-schemas.ts";
import { overrideMethod } from "./method-override.ts";
import { sendProblem, toProblem } from "./problem.ts";
import { createRateLimiter, type RateLimit } from "./rate-limit.ts";
import { type Tls, toTlsOptions } from "./tls.ts";

// An `import` would read all the module's properties and so load Node's WebSocket client: 3% of the start-up time.
const { STATUS_CODES } = process.getBuiltinModule("node:http");

/** The size limit of the routes that have none of their own, in bytes. */
export const defaultBodyLimit: number = 64 * 1024;

export interface HttpOptions {
  /** If set, the server accepts HTTPS only. */
  readonly tls?: Tls;
  /** The proxies whose X-Forwarded-For header is trusted, by IP address or CIDR range; true: any. Default false. */
  readonly trustProxy?: boolean | string[];
  readonly logger?: Logger;
  /** Time-outs for a client's headers, and for its whole request, in milliseconds. Default 10,000 and 30,000. */
  readonly headersTimeout?: number;
  readonly requestTimeout?: number;
}

export interface HttpServer {
  readonly app: FastifyInstance;
  readonly isStopping: () => boolean;
}

export interface HttpHooks {
  /** Requests that each client may make. Routes with `unlimited` in their config do not count. */
  readonly readRateLimit: RateLimit | undefined;
  /** Called for each refusal. */
  readonly onProblem?: (code: ErrorCode) => void;
}

/** @throws USAGE when the certificate and key cannot be used, MALFORMED_CERTIFICATE for the clients' authorities */
export function createHttp(options: HttpOptions, hooks: HttpHooks): HttpServer {
  const app = createFastify(options);
  limitJsonBodies(app);
  let hasStopBegun = false;
  let silentLogger: Logger | undefined;
  app.addHook("preClose", async () => {
    hasStopBegun = true;
  });
  const readLimiter = hooks.readRateLimit && createRateLimiter(hooks.readRateLimit);
  const bodyTimeLimit = createBodyTimeLimit(options.requestTimeout ?? 30_000);
  app.addHook("onClose", async () => bodyTimeLimit.close());
  app.addHook("onRequest", (request, reply, done) => {
    reply.raw.on("timeout", disconnectUnlessWaiting);
    const { config } = request.routeOptions;
    if (config.isUnlogged === true) {
      silentLogger ??= pino({ level: "silent" });
      request.log = silentLogger;
      reply.log = silentLogger;
    }
    if (hasStopBegun) throw new AttestryError("UNAVAILABLE_STOPPING");
    if (config.skipsRateLimit !== true) readLimiter?.consume(request.ip, 1);
    if (config.allowsSlowBody !== true) bodyTimeLimit.watch(request.raw);
    if (config.allowsSlowBody !== true && config.isLongWork !== true) putBeforeLongWork(request.raw, reply.raw);
    done();
  });
  app.addHook("onResponse", (request, reply, done) => {
    bodyTimeLimit.unwatch(request.raw);
    logRequest(request, reply);
    done();
  });
  app.setErrorHandler((error, request, reply) => {
    if (request.routeOptions.config.isUnlogged !== true) hooks.onProblem?.(toProblem(error).code);
    return sendProblem(error, request, reply);
  });
  app.setNotFoundHandler((request, reply) =>
    sendProblem(new AttestryError("NOT_FOUND", "There is no such route."), request, reply),
  );
  return { app, isStopping: () => hasStopBegun };
}

/**
 * Makes long work wait for this request, except while the client is still sending the request or receiving the answer.
 */
function putBeforeLongWork(request: IncomingMessage, response: ServerResponse): void {
  response.once(
    "close",
    trackRequest(() => request.complete && !response.headersSent),
  );
}

/** Closes an idle connection, unless the client has sent its whole request and is waiting for the answer to begin. */
function disconnectUnlessWaiting(this: ServerResponse, socket: Socket): void {
  if (!this.req.complete || this.headersSent) socket.destroy();
}

function createFastify({ logger, trustProxy, tls, headersTimeout, requestTimeout }: HttpOptions): FastifyInstance {
  const requestTimeoutMs = requestTimeout ?? 30_000;
  const timeouts = {
    requestTimeout: 0, // off: `createBodyTimeLimit` enforces the limit, since some routes are exempt from it
    headersTimeout: Math.min(headersTimeout ?? 10_000, requestTimeoutMs),
    connectionsCheckingInterval: Math.min(1000, requestTimeoutMs / 2), // how often node checks for requests that timed out
    maxHeaderSize: 16 * 1024,
  };
  const commonOptions = {
    loggerInstance: logger ?? pino({ level: "silent" }),
    childLoggerFactory: (parent: FastifyBaseLogger) => parent, // a logger for each request costs more than it is worth
    logController: new LogController({ disableRequestLogging: true }), // `logRequest` writes its own line
    trustProxy: trustProxy ?? false,
    requestTimeout: timeouts.requestTimeout,
    connectionTimeout: 60_000, // disconnects a client that neither sends nor reads
    keepAliveTimeout: 72_000,
    bodyLimit: defaultBodyLimit,
    return503OnClosing: false, // replaced by a problem document
    routerOptions: { maxParamLength: 200 },
    rewriteUrl: overrideMethod,
    clientErrorHandler: refuseConnection,
    frameworkErrors: (error: FastifyError, request: FastifyRequest, reply: FastifyReply): void => {
      void sendProblem(error, request, reply);
    },
    ajv: { customOptions: { removeAdditional: false, coerceTypes: true as const, verbose: true, ...fastAjvOptions } },
    serializerOpts: { ajv: fastAjvOptions },
    schemaErrorFormatter: createInvalidRequestError,
    schemaController: createLazySchemaController(),
  };
  const tlsSettings = tls && toTlsOptions(tls);
  if (tls !== undefined) {
    const { validTo } = new X509Certificate(tls.cert);
    if (Date.parse(validTo) < Date.now())
      logger?.warn({ validTo }, "the TLS certificate has expired: clients will refuse it");
  }
  // The two kinds of server have different types, which does not matter here.
  return tls === undefined
    ? (fastify({ ...commonOptions, http: timeouts }) as unknown as FastifyInstance)
    : (fastify({ ...commonOptions, https: { ...timeouts, ...tlsSettings } }) as unknown as FastifyInstance);
}

interface BodyTimeLimit {
  watch(request: IncomingMessage): void;
  unwatch(request: IncomingMessage): void;
  close(): void;
}

/**
 * Disconnects clients that take longer than `timeoutMs` to send their body. One timer checks all running requests: a
 * timer per request would take more processor time than all the other limits together.
 */
function createBodyTimeLimit(timeoutMs: number): BodyTimeLimit {
  const startTimes = new Map<IncomingMessage, number>();

  function check(): void {
    const now = performance.now();
    for (const [request, start] of startTimes) {
      const isFinished = request.complete || request.destroyed;
      if (!isFinished && now - start < timeoutMs) continue;
      startTimes.delete(request);
      if (!isFinished)
        refuseConnection(Object.assign(new Error(), { code: "ERR_HTTP_REQUEST_TIMEOUT" }), request.socket);
    }
  }

  const timer = runEvery("ending slow requests", Math.min(1000, timeoutMs / 4), check);
  return {
    watch(request) {
      const { "content-length": length, "transfer-encoding": encoding } = request.headers;
      if (request.complete || (encoding === undefined && (length === undefined || length === "0"))) return;
      startTimes.set(request, performance.now());
    },
    unwatch: (request) => void startTimes.delete(request),
    close: () => void timer.stop(),
  };
}

/**
 * Answers and closes a connection that sent no valid request: it was too slow, had too large a header, or was not HTTP.
 */
function refuseConnection(error: Error & { code?: string }, socket: Socket): void {
  if (error.code === "ECONNRESET" || !socket.writable) return void socket.destroy();
  let status = 400;
  if (error.code === "ERR_HTTP_REQUEST_TIMEOUT") status = 408;
  else if (error.code === "HPE_HEADER_OVERFLOW") status = 431;
  const code = "MALFORMED_REQUEST";
  const detail = STATUS_CODES[status];
  const body = JSON.stringify({ status, code, title: errorCatalogue[code].meaning, detail });
  const headers = `connection: close\r\ncontent-type: application/problem+json\r\ncontent-length: ${Buffer.byteLength(body)}`;
  socket.end(`HTTP/1.1 ${status} ${detail}\r\n${headers}\r\n\r\n${body}`, () => socket.destroy());
}

/** Failed requests are logged; the others only at the level `debug`. */
function logRequest(request: FastifyRequest, reply: FastifyReply): void {
  const { statusCode: status, elapsedTime } = reply;
  const level = status >= 400 ? "info" : "debug";
  if (!(request.log as Logger).isLevelEnabled(level)) return;
  const route = request.routeOptions.url ?? "none";
  const milliseconds = Math.round(elapsedTime);
  request.log[level]({ method: request.method, route, status, ip: request.ip, milliseconds }, "request");
}
