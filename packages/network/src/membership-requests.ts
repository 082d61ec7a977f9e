/**
 * The files that go from one organization to another: invitations, requests, and ballots with the signatures so far. A
 * request is signed by its member and says when it was made, so that nobody else changes a member's nodes, and no old
 * request is replayed.
 */

import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { AttestryError, encodeHex, encodeUtf8, isAttestryError, sha256 } from "@attestry/core";
import { anyObject, recordSchemaOf, v } from "@attestry/core/internal/schema";
import { checkFields } from "./field-schemas.ts";
import { kindForPlan } from "./kind-registry.ts";
import { findJson, type NetworkFolder, networkPathsOf, readJson, writeJson } from "./network-folder.ts";
import type { JsonFields } from "./network-kind.ts";
import { type PlanMember, toPublicMember } from "./network-plan.ts";
import { readMember } from "./read-plan.ts";

export interface MembershipRequest {
  readonly member: PlanMember;
  /** The fields that the requesting member wrote. */
  readonly fields: JsonFields;
  /** The data that earlier voters have added. */
  readonly carriedSignatures: unknown;
  /** Milliseconds since 1970; 0 if the request has no time. */
  readonly createdAt: number;
  /** A digest of the request. People compare it over a different channel than the one that carried the file. */
  readonly fingerprint: string;
}

/** The same text for the same value, even if a program reordered its keys in transit. */
const toCanonicalJson = (value: unknown): string =>
  JSON.stringify(value, (_, part: unknown) =>
    typeof part !== "object" || part === null || Array.isArray(part)
      ? part
      : Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1))),
  );

const signedBytesOf = ({ signature: _, ...fields }: JsonFields): Uint8Array =>
  encodeUtf8(`attestry network request\n${toCanonicalJson(fields)}`);

export const fingerprintOf = (fields: JsonFields): string =>
  encodeHex(sha256(signedBytesOf(fields)))
    .slice(0, 32)
    .replace(/.{4}(?!$)/g, "$&-");

/**
 * @param content The fields specific to the network kind.
 * @returns The request's fingerprint.
 */
export async function writeMembershipRequest(
  network: NetworkFolder,
  member: PlanMember,
  content: JsonFields,
  file: string,
): Promise<string> {
  const createdAt = Math.max(Date.now(), ((await readRequestTimes(network.path)).get(member.name) ?? 0) + 1);
  const fields = { version: 1, member: toPublicMember(member), made: createdAt, ...content };
  const signature = await kindForPlan(network.plan).requestSigner?.sign(network, member.name, signedBytesOf(fields));
  await writeJson(file, { ...fields, signature });
  await saveRequestTimes(network.path, { [member.name]: createdAt });
  return fingerprintOf(fields);
}

/** @throws USAGE_FILE */
export async function readMembershipRequest(file: string): Promise<MembershipRequest> {
  const description = "a request to join";
  const { votes: carriedSignatures, ...rawFields } = await readJsonFields(file, description);
  const { made: createdAt = 0 } = rawFields;
  if (rawFields["member"] === undefined || !Number.isSafeInteger(createdAt)) throw wrongFileError(file, description);
  const member = toPublicMember(readMember(rawFields["member"]));
  const fields = { ...rawFields, member };
  return { member, fields, carriedSignatures, createdAt: Number(createdAt), fingerprint: fingerprintOf(fields) };
}

/**
 * Checks an existing member's request against the card stored in this folder. An unsigned request cannot change a
 * member. It can add a newcomer, since only the fingerprint authenticates a newcomer's request anyway.
 * @returns whether it is signed
 * @throws USAGE
 */
export async function checkRequest(
  { path, plan }: NetworkFolder,
  { member, fields, createdAt }: MembershipRequest,
): Promise<boolean> {
  const { name } = member;
  const { signature, card } = fields;
  const isMember = plan.members.some((planMember) => planMember.name === name);
  const referenceCard = isMember ? await readJson(networkPathsOf(path).cardFile(name), anyObject) : card;
  const isSigned = signature !== undefined;
  const isAuthentic = isSigned
    ? await Promise.try(() =>
        kindForPlan(plan).requestSigner?.verify(
          checkFields(referenceCard, anyObject),
          signedBytesOf(fields),
          String(signature),
        ),
      ).catch(() => false) // harmless: reported
    : toCanonicalJson(referenceCard) === toCanonicalJson(card);
  if (isAuthentic !== true) {
    const message = `This request is not signed by ${isMember ? "the member " : ""}${name}, or was changed in transit. Nothing was voted. Ask ${name} for its own.`;
    throw new AttestryError("USAGE", message);
  }
  if (createdAt >= ((await readRequestTimes(path)).get(name) ?? 0)) return isSigned;
  throw new AttestryError(
    "USAGE",
    `This request is out of date: ${name} has made a later one, or has left since. Ask it for a new one.`,
  );
}

const requestTimesFileOf = (folder: string): string => join(folder, "requests.json");

/** Reads, for each member, the time before which its requests are refused. */
export async function readRequestTimes(folder: string): Promise<Map<string, number>> {
  return new Map(Object.entries((await findJson(requestTimesFileOf(folder), recordSchemaOf(v.number()))) ?? {}));
}

export async function saveRequestTimes(folder: string, times: JsonFields): Promise<void> {
  const validTimes = Object.entries(times).filter(([, time]) => Number.isSafeInteger(time));
  await writeJson(requestTimesFileOf(folder), Object.fromEntries([...(await readRequestTimes(folder)), ...validTimes]));
}

/** The size limit of a file, in MiB. The invitation to a Fabric network of 50 members takes about 3 MiB. */
const maxFileMib = 32;

/** @throws USAGE_FILE */
export async function readJsonFields(file: string, description: string): Promise<JsonFields> {
  const fields = await withFileContext(file, description, async () => {
    if ((await stat(file)).size > maxFileMib * 2 ** 20) throw wrongFileError(file, description);
    const bytes = await readFile(file);
    // Windows adds a byte order mark, and PowerShell saves UTF-16.
    return checkFields(JSON.parse(new TextDecoder(bytes[0] === 0xff ? "utf-16le" : "utf-8").decode(bytes)), anyObject);
  });
  if (fields["version"] === 1) return fields;
  if (typeof fields["version"] !== "number") throw wrongFileError(file, description);
  throw new AttestryError("USAGE_FILE", `${file} was written by another version of attestry. Use the same one.`);
}

/** Adds the file's name to parse errors; other errors pass through unchanged. */
export async function withFileContext<T>(file: string, description: string, read: () => Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (cause) {
    if (isAttestryError(cause) && cause.code !== "USAGE_FILE") throw cause;
    const { syscall, path } = cause as NodeJS.ErrnoException;
    if (syscall !== undefined && syscall !== "read" && path !== file) throw cause; // for example, a full disk
    throw wrongFileError(file, description, cause);
  }
}

export const wrongFileError = (file: string, description: string, cause?: unknown): AttestryError =>
  new AttestryError("USAGE_FILE", `${file} is not ${description}, or cannot be read.`, { cause });
