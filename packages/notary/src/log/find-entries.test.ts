import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { leafHash, parseStatement, type Relation, type StatementClaims } from "@attestry/core";
import * as fc from "fast-check";
import { runs } from "../../../core/test-kit/runs.ts";
import { createIssuer, randomDigest } from "../../../server/test-kit/notary.ts";
import { createNotary } from "../notary/create-notary.ts";
import type { Notary } from "../notary/notary.ts";
import { type EntryQuery, findEntries } from "./find-entries.ts";
import { targetByIssuerKey } from "./look-up-keys.ts";
import type { LogStore, LookUpRange } from "./store/log-store.ts";

interface Known {
  readonly claims: Omit<StatementClaims, "issuedAt">;
  readonly registeredAt: number;
}

let folder: string;
let notary: Notary;
let time = 1_800_000_000;
const known: Known[] = [];
const digests = Array.from({ length: 6 }, randomDigest);
const subjects = ["deed 1", "deed 2", "birth 3"];
const issuers = [createIssuer(), createIssuer(), createIssuer()];
let targets: Uint8Array[] = [];

/** 1,300 entries in batches of 130, a minute apart; most have the first subject, few the last issuer. */
before(async () => {
  folder = mkdtempSync(join(tmpdir(), "attestry-find-"));
  notary = await createNotary({ data: folder, clock: () => time * 1000 });
  for (const issuer of issuers) await notary.issuers.addKey(issuer.signer.publicKey);
  for (let batch = 0; batch < 10; batch++) {
    const statements = await Promise.all(
      Array.from({ length: 130 }, (_, at) => {
        const relation: Relation | undefined =
          at % 7 === 0 && targets.length > 0
            ? { kind: "supersedes", target: targets[at % targets.length] as Uint8Array, reason: `${batch} ${at}` }
            : undefined;
        const digest = digests[(at * 5 + batch) % digests.length] as Uint8Array;
        const subject = subjects[at % 20 === 0 ? 1 + (batch % 2) : 0] as string;
        const issuer = issuers[at % 40 === 1 ? 2 : (at + batch) % 2] ?? createIssuer();
        const issuedAt = time - at; // identical statements would be one entry
        return issuer.statement({ digest, subject, issuedAt, ...(relation && { relation }) });
      }),
    );
    // No rule for versions applies to the notary's own events, so an entry may get many successors, as in an old log.
    const { outcomes } = await notary.register(statements, { isOwnEvent: true });
    assert.ok(outcomes.every((outcome) => "isNew" in outcome && outcome.isNew));
    const parsed = statements.map(parseStatement);
    known.push(...parsed.map((claims) => ({ claims, registeredAt: time })));
    targets = parsed.slice(0, 3).map(({ entry }) => leafHash(entry));
    time += 60;
  }
});

after(async () => {
  await notary.close();
  rmSync(folder, { recursive: true, force: true });
});

const same = (a: Uint8Array | undefined, b: Uint8Array | undefined): boolean =>
  a === undefined || (b !== undefined && Buffer.compare(a, b) === 0);

function expected(query: Omit<EntryQuery, "limit">): number[] {
  const { digest, issuer, subject, relatesTo, from = 0, to = Number.POSITIVE_INFINITY } = query;
  const indexes = known.flatMap(({ claims, registeredAt }, index) => {
    const isMeant =
      same(digest, claims.digest) &&
      same(relatesTo, claims.relation?.target) &&
      (issuer ?? claims.issuer) === claims.issuer &&
      (subject ?? claims.subject) === claims.subject;
    return isMeant && registeredAt >= from && registeredAt < to ? [index] : [];
  });
  return indexes.reverse();
}

async function findAll(query: EntryQuery): Promise<number[]> {
  const found: number[] = [];
  let beforeIndex = query.beforeIndex;
  do {
    const page = await notary.find({ ...query, beforeIndex });
    assert.ok(page.entries.length <= query.limit);
    found.push(...page.entries.map(({ index }) => index));
    assert.ok(page.next === undefined || beforeIndex === undefined || page.next < beforeIndex, "each page gets on");
    beforeIndex = page.next;
  } while (beforeIndex !== undefined);
  return found;
}

test("the pages of any query equal a full scan, newest first", async () => {
  const moment = fc.integer({ min: 1_800_000_000 - 100, max: 1_800_000_000 + 700 });
  const query = fc.record(
    {
      digest: fc.constantFrom(...digests, randomDigest()),
      issuer: fc.constantFrom(...issuers.map(({ name }) => name), "https://nobody.example"),
      subject: fc.constantFrom(...subjects, "none"),
      relatesTo: fc.nat({ max: 3 }).map((at) => targets[at] ?? randomDigest()),
      from: moment,
      to: moment,
    },
    { requiredKeys: [] },
  );
  const property = fc.property(query, fc.integer({ min: 1, max: 500 }), async (asked, limit) => {
    assert.deepEqual(await findAll({ ...asked, limit }), expected(asked));
  });
  await fc.assert(property, { numRuns: runs(150) });
});

test("an entry says when it was registered", async () => {
  for (const index of [0, 129, 130, 1299]) {
    assert.equal((await notary.entry(index)).registeredAt, known[index]?.registeredAt);
  }
});

test("a frequent subject with a rare issuer is answered in one page", async () => {
  const query = { subject: "deed 1", issuer: issuers[2]?.name, limit: 500 };
  const { entries, next } = await notary.find(query);
  assert.deepEqual([entries.map(({ index }) => index), next], [expected(query), undefined]);
});

test("a page reads a limited number of entries, and has a cursor for the next", async () => {
  const digest = randomDigest();
  const entry = await createIssuer().statement();
  const colliding = {
    lookUp: async (_key: Uint8Array, { to, limit }: LookUpRange) =>
      Array.from({ length: limit }, (_, at) => to - 1 - at),
    readHeadOf: async () => ({ time }),
    readEntries: async () => [entry],
  } as unknown as LogStore;
  assert.deepEqual(await findEntries(colliding, 5000, { digest, limit: 10 }), { entries: [], next: 4000 });
});

test("one issuer's statements on an entry are found, however many others exist", async () => {
  const [target = new Uint8Array(32)] = targets;
  const keys: Uint8Array[] = [];
  const lookUp = async (key: Uint8Array): Promise<number[]> => {
    keys.push(key);
    return [];
  };
  await findEntries({ lookUp } as unknown as LogStore, 10, {
    relatesTo: target,
    issuer: "https://court.example",
    limit: 16,
  });
  assert.deepEqual(keys, [targetByIssuerKey(target, "https://court.example")]);
});
