/**
 * Errors for clients: RFC 9457 problem documents, and RFC 9290 concise ones in CBOR for SCRAPI. The code is for
 * programs, the detail for people; it never contains a path, a secret or other internals.
 */
import {
  AttestryError,
  type CborValue,
  type ErrorCode,
  encodeCbor,
  errorCatalogue,
  isAttestryError,
} from "@attestry/core";
import type { FastifyError, FastifyReply, FastifyRequest } from "fastify";
import { toIsoTime } from "../system/iso-time.ts";

/** Matches the paths of the SCRAPI interface, including those that have no route. */
export const scrapiPathPattern: RegExp = /^\/(entries|\.well-known\/scitt-[a-z]+)([/?]|$)/;

/** The key of Attestry's own entry in a concise problem. RFC 9290 §3.2 asks for a URI, which is never fetched. */
export const problemKey = "urn:uuid:2fdd40c8-2da6-4032-9289-70d28a012e3d";

export interface Problem {
  readonly status: number;
  readonly code: ErrorCode;
  readonly title: string;
  readonly detail: string;
  /** The value of Retry-After, in seconds. */
  readonly retryAfter: number | undefined;
  /**
   * Says what prevents an action on a record. This reveals nothing new: anybody who may request the action may also
   * read the record.
   */
  readonly data?: Readonly<Record<string, unknown>>;
}

/** Codes whose message may reveal internals; clients get the catalogue's text instead. */
const internalCodes: ReadonlySet<ErrorCode> = new Set([
  "USAGE",
  "USAGE_FILE",
  "USAGE_PASSPHRASE",
  "UNAVAILABLE_STORAGE",
]);

const fullDiskReason = "The server's disk is full. Nothing was lost. Ask its operator to make room.";

export function toProblem(error: unknown): Problem {
  if (isAttestryError(error)) return fromAttestryError(error);
  const { statusCode = 500, code, message, validation } = (error ?? {}) as Partial<FastifyError>;
  if (statusCode === 413)
    return createProblem("POLICY_TOO_LARGE", "The body is larger than this route accepts. Send less at a time.");
  if (statusCode === 503) return createProblem("UNAVAILABLE_STOPPING");
  if (statusCode >= 400 && statusCode < 500) {
    // Fastify's own refusals. Their message is passed on only for a schema error, where `createInvalidRequestError` wrote it.
    const detail = validation === undefined ? describeClientError(statusCode, code) : message;
    return createProblem("MALFORMED_REQUEST", detail, statusCode);
  }
  return createProblem("FATAL_INTERNAL");
}

/** Answers with the error; the server's own faults are also logged. */
export function sendProblem(error: unknown, request: FastifyRequest, reply: FastifyReply): FastifyReply {
  const problem = withAcceptedTypes(toProblem(withBodyLimit(error, request)), request);
  if (problem.status >= 500 && problem.code !== "PUSHBACK")
    request.log.error({ err: error, code: problem.code }, "request failed");
  if (problem.retryAfter !== undefined) reply.header("retry-after", String(problem.retryAfter));
  if (problem.status === 401) reply.header("www-authenticate", 'Bearer realm="attestry"'); // RFC 6750 §3
  reply.code(problem.status).header("cache-control", "no-store");
  if (scrapiPathPattern.test(request.url)) {
    // RFC 9290 §2: -1 title, -2 detail. -4 is left out: it is a code of CoAP, not of HTTP.
    const members = new Map<number | string, CborValue>([
      [-1, scrapiTitle(problem, request.url)],
      [-2, problem.detail],
      [problemKey, new Map([["code", problem.code]])],
    ]);
    return reply
      .type("application/concise-problem-details+cbor")
      .serializer(identity)
      .send(Buffer.from(encodeCbor(members)));
  }
  const { status, code, title, detail, data } = problem;
  const body = { status, code, title, detail, ...(data && { data }) };
  return reply.type("application/problem+json").serializer(JSON.stringify).send(body);
}

/** Fastify's refusal of a large body does not name the route's limit. */
function withBodyLimit(error: unknown, request: FastifyRequest): unknown {
  if ((error as Partial<FastifyError> | undefined)?.code !== "FST_ERR_CTP_BODY_TOO_LARGE") return error;
  return createBodyTooLargeError(request.routeOptions.bodyLimit);
}

export function createBodyTooLargeError(maxBytes: number): AttestryError {
  const limit = maxBytes % 2 ** 20 === 0 ? `${maxBytes / 2 ** 20} MiB` : `${maxBytes} bytes`;
  return new AttestryError("POLICY_TOO_LARGE", `The body is too long: at most ${limit} are accepted.`);
}

/** The titles that SCRAPI gives to the errors that it defines. */
function scrapiTitle({ code, status, title }: Problem, url: string): string {
  if (code === "VERIFY_ALGORITHM") return "Bad Signature Algorithm";
  if (code.startsWith("MALFORMED_")) return "Malformed request";
  if (status === 404) return url.startsWith("/entries") ? "Not Found" : "No such key";
  if (status === 429) return "Too Many Requests";
  return /^(POLICY|VERIFY)_/.test(code) ? "Rejected" : title;
}

/** The refusal of one statement in a batch. It has no HTTP status, since the whole batch gets a single one. */
export function toRefusal(error: unknown): { readonly code: ErrorCode; readonly detail: string } {
  const { code, detail } = toProblem(error);
  return { code, detail };
}

function fromAttestryError(error: AttestryError): Problem {
  const isHidden = internalCodes.has(error.code) || error.code.startsWith("FATAL_");
  const { retryAfter, answer: requiredStatus, reason, fault, names, numbers, day, details } = error.data;
  const status = typeof requiredStatus === "number" ? requiredStatus : undefined; // where a protocol requires a specific status
  const storageReason = error.data["storage"] === "full" ? fullDiskReason : undefined;
  const publicReason = typeof reason === "string" ? reason : storageReason; // the part of the message that is public
  const problem = createProblem(error.code, isHidden ? publicReason : error.message, status);
  // A comparison of dates has only the register's own words, and none of the dates.
  if (error.data["comparisons"] !== undefined) return { ...problem, data: error.data };
  if (error.code === "POLICY_RETAINED") return { ...problem, data: retentionDetails(error.data) };
  // What is wrong with the request, as a code, and the names and records that it concerns.
  if (typeof fault === "string")
    return {
      ...problem,
      data: {
        fault,
        ...(Array.isArray(names) && { names }),
        ...(Array.isArray(numbers) && { numbers }),
        ...(typeof day === "string" && { day }),
        ...(details !== undefined && { details }),
      },
    };
  return typeof retryAfter === "number" ? { ...problem, retryAfter } : problem;
}

function retentionDetails({ holds, recordClass, retainUntil }: AttestryError["data"]): Record<string, unknown> {
  if (holds !== undefined) return { holds };
  return { recordClass, ...(typeof retainUntil === "number" && { retainUntil: toIsoTime(retainUntil) }) };
}

function createProblem(code: ErrorCode, detail?: string, status?: number): Problem {
  const catalogueEntry = errorCatalogue[code];
  const responseStatus = status ?? catalogueEntry.status;
  const retryAfter = responseStatus === 503 || responseStatus === 429 ? 1 : undefined;
  return {
    status: responseStatus,
    code,
    title: catalogueEntry.meaning,
    detail: detail ?? catalogueEntry.meaning,
    retryAfter,
  };
}

function withAcceptedTypes(problem: Problem, { routeOptions }: FastifyRequest): Problem {
  if (problem.status !== 415) return problem;
  const types = routeOptions.schema?.consumes ?? ["application/json"];
  return { ...problem, detail: `${problem.detail} Send the header "Content-Type: ${types.join('" or "')}".` };
}

function describeClientError(status: number, code: string | undefined): string {
  if (code?.endsWith("_JSON_BODY"))
    return "The body is not valid JSON. Send one object in UTF-8, with double quotes around names and texts.";
  if (status === 415) return "This route does not accept a body of that content type.";
  if (status === 408) return "The request did not arrive in time.";
  return errorCatalogue.MALFORMED_REQUEST.meaning;
}

function identity<T>(value: T): T {
  return value;
}
