/** A notary and its vault in memory, with only the calls that a guard makes. They record what they were sent. */
import assert from "node:assert/strict";
import { AttestryError, encodeHex, parseStatement, sha256 } from "@attestry/core";
import type { EntrySummary, GuardReport, NotaryClient, VaultClient, VaultObject } from "@attestry/core/client";
import { testSigner } from "../../../packages/core/test-kit/log.ts";
import type { GuardIssuer } from "../src/scanner/register-scans.ts";

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

export interface MemoryNotary {
  readonly issuer: GuardIssuer;
  readonly client: NotaryClient;
  readonly vault: VaultClient;
  readonly entries: Mutable<EntrySummary>[];
  /** The reports of each request. */
  readonly requests: (readonly GuardReport[])[];
  readonly objects: (Mutable<VaultObject> & { content: Uint8Array })[];
  /** Each read and erasure that the vault would log. */
  readonly custody: string[];
  readonly warnings: string[];
}

/** Turns a caller's endless loop into a failure. */
export function callLimit(maxCalls: number): () => void {
  let calls = 0;
  return () => assert.ok(++calls <= maxCalls, "too many calls");
}

export function createMemoryNotary(): MemoryNotary {
  const entries: MemoryNotary["entries"] = [];
  const requests: MemoryNotary["requests"] = [];
  const objects: MemoryNotary["objects"] = [];
  const custody: string[] = [];
  const warnings: string[] = [];
  const client = createClient(entries, requests);
  const vault = createVault(objects, custody);
  const issuer: GuardIssuer = {
    notary: client,
    signer: testSigner(),
    issuer: "clerk",
    warn: (message) => void warnings.push(message),
  };
  return { issuer, client, vault, entries, requests, objects, custody, warnings };
}

function createClient(entries: MemoryNotary["entries"], requests: MemoryNotary["requests"]): NotaryClient {
  const count = callLimit(500);
  const signed = new Map<number, Uint8Array>();
  let reported: { entry: number; number: number } | undefined;
  const client: Partial<NotaryClient> = {
    register: async (statements) =>
      statements.map((statement) => {
        const leafHash = encodeHex(sha256(statement));
        const known = entries.find((entry) => entry.leafHash === leafHash);
        if (known !== undefined) return { index: known.index, isNew: false, proof: new Uint8Array() };
        const { digest, issuer, subject, contentType = "" } = parseStatement(statement);
        const index = entries.length;
        signed.set(index, statement);
        entries.push({ index, leafHash, hash: encodeHex(digest), issuer, subject, contentType, registeredAt: "" });
        return { index, isNew: true, proof: new Uint8Array() };
      }),
    async find({ subject, issuer, limit = 100, cursor = "0" }) {
      count();
      const matches = entries.filter(
        (entry) => entry.subject === (subject ?? entry.subject) && entry.issuer === (issuer ?? entry.issuer),
      );
      const end = Number(cursor) + limit;
      const page = matches.toReversed().slice(Number(cursor), end);
      return { entries: page, ...(end < matches.length && { next: String(end) }) };
    },
    entry: async (index) => entries[index] ?? Promise.reject(new AttestryError("NOT_FOUND")),
    // A proof file is the signed statement, and here it has no receipt.
    proofFile: async (index) => signed.get(index) ?? assert.fail(),
    // Like the notary, it takes a report only if it has that of the scan before.
    async reportScans(reports) {
      count();
      requests.push(reports);
      for (const { entry, scan } of reports) {
        const { number } = JSON.parse(scan);
        if (number === (reported?.number ?? 0) + 1 || (number === 1 && entry > (reported?.entry ?? -1)))
          reported = { entry, number };
      }
      return reported?.entry;
    },
  };
  return client as NotaryClient;
}

function createVault(objects: MemoryNotary["objects"], custody: string[]): VaultClient {
  const vault: Partial<VaultClient> = {
    find: async ({ hash, state }) => ({
      objects: objects.filter(
        (object) => (!hash || object.hash === encodeHex(hash)) && (!state || object.state === state),
      ),
    }),
    async read(hash, purpose) {
      const object = objects.find((stored) => stored.hash === hash) ?? assert.fail();
      if (object.state === "erased") throw new AttestryError("POLICY_ERASED");
      custody.push(`read ${object.id}: ${purpose}`);
      return (async function* () {
        yield object.content;
      })();
    },
    async erase(id, order, purpose) {
      const object = objects.find((stored) => stored.id === id) ?? assert.fail();
      custody.push(`erase ${id} by ${order}: ${purpose}`);
      return Object.assign(object, { state: "erased", content: new Uint8Array() });
    },
  };
  return vault as VaultClient;
}
