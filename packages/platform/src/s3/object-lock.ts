/** Reads and sets Object Lock's retention: GetObjectLockConfiguration, GetObjectRetention and PutObjectRetention. */
import { AttestryError, encodeUtf8 } from "@attestry/core";
import { msPerDay } from "@attestry/core/internal/units";
import type { S3Client, S3Response } from "./s3-requests.ts";
import { xmlTextOf } from "./s3-xml.ts";

type LockMode = "GOVERNANCE" | "COMPLIANCE";

export interface Retention {
  readonly mode: LockMode;
  /** Milliseconds of Unix time. */
  readonly untilMs: number;
}

export interface LockConfiguration {
  /** The lock that each new file gets. */
  readonly defaultRetention: { readonly mode: LockMode; readonly periodMs: number } | undefined;
  /** The time by the server's clock, which is the one that ends locks. */
  readonly nowMs: number;
}

export interface ObjectLock {
  /** Undefined for a bucket without Object Lock. */
  readLockConfiguration(): Promise<LockConfiguration | undefined>;
  /** Undefined if the version never had one. It may have ended. */
  readRetention(name: string, versionId: string | undefined): Promise<Retention | undefined>;
  /** S3 refuses to shorten a running lock, or to change its mode. */
  putRetention(name: string, versionId: string | undefined, retention: Retention): Promise<void>;
}

/** The time of an answer by the server's clock; by this machine's if the server has none (RFC 9110 §6.6.1). */
export const serverTimeOf = ({ headers }: S3Response): number => Date.parse(headers.get("date") ?? "") || Date.now();

/** @param keyPrefix the prefix of every key; names are relative to it */
export function createObjectLock({ send, toError }: S3Client, keyPrefix: string): ObjectLock {
  return {
    async readLockConfiguration() {
      const response = await send({ method: "GET", query: { "object-lock": "" } });
      const { status, code, xml } = response;
      if (status === 501 || (status === 404 && code !== "NoSuchBucket")) return undefined;
      if (!response.isSuccess) throw toError(response);
      if (xmlTextOf(xml, "ObjectLockEnabled") !== "Enabled") return undefined;
      const days = Number(xmlTextOf(xml, "Days") ?? 0) + 365 * Number(xmlTextOf(xml, "Years") ?? 0);
      const mode = modeOf(xml);
      const defaultRetention = mode !== undefined && days > 0 ? { mode, periodMs: days * msPerDay } : undefined;
      return { defaultRetention, nowMs: serverTimeOf(response) };
    },
    async readRetention(name, versionId) {
      const response = await send({ method: "GET", key: keyPrefix + name, query: { retention: "", versionId } });
      if (/ObjectLockConfiguration/.test(response.code ?? "")) return undefined; // servers differ in the rest of the code
      if (!response.isSuccess) throw toError(response);
      const xml = Buffer.from(response.bytes).toString();
      const mode = modeOf(xml);
      const untilMs = Date.parse(xmlTextOf(xml, "RetainUntilDate") ?? "");
      if (mode !== undefined && !Number.isNaN(untilMs)) return { mode, untilMs };
      throw new AttestryError("UNAVAILABLE_STORAGE", `S3 did not say until when ${name} is locked.`);
    },
    async putRetention(name, versionId, { mode, untilMs }) {
      const members = `<Mode>${mode}</Mode><RetainUntilDate>${new Date(untilMs).toISOString()}</RetainUntilDate>`;
      const body = encodeUtf8(`<Retention xmlns="http://s3.amazonaws.com/doc/2006-03-01/">${members}</Retention>`);
      const response = await send({ method: "PUT", key: keyPrefix + name, query: { retention: "", versionId }, body });
      if (!response.isSuccess) throw toError(response);
    },
  };
}

function modeOf(xml: string): LockMode | undefined {
  const mode = xmlTextOf(xml, "Mode");
  return mode === "GOVERNANCE" || mode === "COMPLIANCE" ? mode : undefined;
}
