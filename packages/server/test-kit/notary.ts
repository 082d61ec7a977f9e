/** Shared by this package's tests: temporary folders, servers, issuers and statements. */

import { generateKeyPairSync, type KeyObject, randomBytes, sign } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import {
  type CborMap,
  type CborValue,
  decodeCbor,
  type ErrorCode,
  emptyTrust,
  encodeCbor,
  encodeHex,
  isAttestryError,
  keyThumbprint,
  parseThumbprintUri,
  parseVerifierKey,
  type Signer,
  type StatementClaims,
  sha256,
  signStatement,
  type Trust,
  thumbprintUri,
} from "@attestry/core";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import type { Notary } from "../../notary/src/notary/notary.ts";
import { publicKeyOf } from "../../platform/src/keys/pkcs8.ts";
import type { RunningServer, ServerOptions } from "../src/app/server.ts";
import { findClusterDatabase } from "./cluster/cluster-storage.ts";
import { startServerOrCluster } from "./cluster/start-cluster.ts";

export { temporaryFolder };

/** For `assert.throws` and `assert.rejects`. */
export function refusal(code: ErrorCode): (error: unknown) => boolean {
  return (error) => isAttestryError(error) && error.code === code;
}

export interface Issuer {
  readonly signer: Signer;
  readonly name: string;
  /** A new statement about random content. */
  statement(claims?: Partial<StatementClaims>): Promise<Uint8Array>;
}

export function createIssuer(kind: "P-256" | "P-384" | "ed25519" = "P-256"): Issuer {
  const { privateKey } =
    kind === "ed25519" ? generateKeyPairSync("ed25519") : generateKeyPairSync("ec", { namedCurve: kind });
  const signer = signerOf(privateKey);
  const name = thumbprintUri(keyThumbprint(signer.publicKey));
  return { signer, name, statement: (claims) => signStatement(claimsOf(name, claims), signer) };
}

export function signerOf(key: KeyObject): Signer {
  const publicKey = publicKeyOf(key);
  const digest = { ES256: "sha256", ES384: "sha384", EdDSA: null, "ML-DSA-44": null, RS256: "sha256", PS256: "sha256" }[
    publicKey.algorithm
  ];
  return { publicKey, sign: async (data) => sign(digest, data, { key, dsaEncoding: "ieee-p1363" }) };
}

let nextRecordNumber = 17;

/** By default, the claims about a new file under a new record number. */
export function claimsOf(issuer: string, claims: Partial<StatementClaims> = {}): StatementClaims {
  return { issuer, subject: `record ${nextRecordNumber++}`, issuedAt: now(), digest: randomDigest(), ...claims };
}

/** Gives each content its own record number, beginning with "record 17". */
export function createNumbering(): (content: Uint8Array) => string {
  const numbers = new Map<string, number>();
  return (content) => `record ${numbers.getOrInsert(encodeHex(sha256(content)), 17 + numbers.size)}`;
}

export function randomDigest(): Uint8Array {
  return sha256(randomBytes(16));
}

export const now = (): number => Math.floor(Date.now() / 1000);

export interface BatchAnswer {
  readonly checkpoints: readonly Uint8Array[];
  readonly entries: readonly CborMap[];
}

export interface TestServer extends RunningServer {
  readonly data: string;
  /** The address of its shared database; undefined on embedded storage. */
  readonly database: string | undefined;
  readonly issuer: Issuer;
  readonly token: string;
  fetch(path: string, init?: RequestInit): Promise<Response>;
  /** Registers a batch, whatever its issuers have registered before, and returns the members of the answer's `entries`. */
  batch(statements: readonly Uint8Array[]): Promise<BatchAnswer>;
}

/**
 * A real server on a free loopback port with an enrolled issuer. Closed when the test ends. When
 * `three-notaries.full.test.ts` runs the test, three notaries answer at that port in turn.
 */
export async function startTestServer(t: TestContext, options: Partial<ServerOptions> = {}): Promise<TestServer> {
  const data = options.data ?? temporaryFolder(t);
  // A run in the background would read rows that a test has edited, and send mail that it does not expect.
  const checkTimes = { firstDelayMs: Number.POSITIVE_INFINITY, intervalMs: Number.POSITIVE_INFINITY };
  const server = await startServerOrCluster({ data, port: 0, checkTimes, failedSignInDelayMs: 0, ...options });
  t.after(() => server.close());
  const issuer = createIssuer();
  await server.notary.issuers.addKey(issuer.signer.publicKey);
  const request = (path: string, init?: RequestInit): Promise<Response> => fetch(server.url + path, init);
  return {
    ...server,
    data,
    database: options.database ?? findClusterDatabase(data),
    issuer,
    token: readFileSync(join(data, "admin.token"), "utf8").trim(),
    fetch: request,
    async batch(statements: readonly Uint8Array[]) {
      const response = await request("/v1/entries?revive=true&addPage=true", postCbor([...statements]));
      if (response.status !== 200) throw new Error(`status ${response.status}: ${await response.text()}`);
      return readAnswer(response);
    },
  };
}

export async function readAnswer(response: Response): Promise<BatchAnswer> {
  const answer = decodeCbor(await bytesOf(response)) as Map<string, CborValue>;
  return { checkpoints: answer.get("checkpoints") as Uint8Array[], entries: answer.get("entries") as CborMap[] };
}

export function postCbor(value: CborValue): RequestInit {
  return { method: "POST", headers: { "content-type": "application/cbor" }, body: encodeCbor(value) as BodyInit };
}

export function postCose(body: Uint8Array): RequestInit {
  return { method: "POST", headers: { "content-type": "application/cose" }, body: body as BodyInit };
}

export function postJson(body: unknown, token?: string): RequestInit {
  const authorization = token === undefined ? {} : { authorization: `Bearer ${token}` };
  return {
    method: "POST",
    headers: { "content-type": "application/json", ...authorization },
    body: JSON.stringify(body),
  };
}

export async function bytesOf(response: Response): Promise<Uint8Array> {
  return new Uint8Array(await response.arrayBuffer());
}

/** The trust settings of a verifier that has pinned this notary's log. */
export function trustIn(notary: Pick<Notary, "origin" | "verifierKeys" | "receiptKeyUri">): Trust {
  const thumbprint = parseThumbprintUri(notary.receiptKeyUri);
  const verifierKeys = notary.verifierKeys.map(parseVerifierKey);
  const receiptKeys = thumbprint === undefined ? [] : [thumbprint];
  return { ...emptyTrust, logs: [{ origin: notary.origin, verifierKeys, receiptKeys, basis: "the test" }] };
}
