// The routes for programs: who may call them, their limits, and that a failure never becomes a good answer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError, encodeProofFile, parseProofFile } from "@attestry/core";
import { withTreeEvidence } from "../../../../../core/src/statement/receipt.ts";
import { testPdf } from "../../../../../core/test-kit/pdf.ts";
import { localPrincipal, type Principal, roles } from "../../../../../notary/src/access/roles.ts";
import { openBareFeatures, override } from "../../../../test-kit/bare-features.ts";
import { type Json, randomHash } from "../../../../test-kit/http/programs.ts";
import { createApp } from "../../../app/app.ts";
import { apiClientLimits, parseBase64, parsePdf } from "./api-client-schemas.ts";

const permits: Principal = { name: "Permits", kind: "token", id: "permits", roles: new Set(["issuer"]) };
const newFiles = (length: number) => Array.from({ length }, () => ({ sha256: randomHash() }));
const burst = 25;

test("the routes for programs", async (t) => {
  const { access, apiClients, ...features } = await openBareFeatures(t);
  const notary = override(features.notary, {});
  await apiClients.keys.ensureKey(localPrincipal, permits.name);
  const callers = new Map<string, Principal | undefined>();
  const seen: [url: string, ...credentials: unknown[]][] = [];
  const limit = { perSecond: 1e-6, burst };
  const app = await createApp({
    notary,
    apiClients,
    access: { ...access, identify: async ({ ip }) => callers.get(ip) },
    admit: ({ url, headers }) =>
      void seen.push([url, headers.authorization, headers["x-attestry-pass"], headers.cookie]),
    rateLimits: { register: limit, read: limit },
  });
  t.after(() => app.close());

  /** A client with an address, and so with rate limits, of its own. No request leaves the process. */
  function clientOf(who: Principal | undefined) {
    const remoteAddress = `2001:db8:${callers.size}::1`;
    callers.set(remoteAddress, who);
    return async (path: string, body?: object, headers = {}): Promise<Json> => {
      const request = { method: body ? "POST" : "GET", url: `/v1/${path}`, headers, remoteAddress } as const;
      const response = await app.inject({ ...request, ...(body && { body }) });
      return { ...(response.body === "" ? {} : response.json<Json>()), headers: response.headers };
    };
  }
  const ask = (path: string, body?: object, headers = {}) => clientOf(permits)(path, body, headers);
  const size = () => notary.status.head.size;

  await t.test("refuse everybody but a program with the role issuer, and register nothing", async () => {
    const { entry } = await ask("notarize", { sha256: randomHash() });
    const before = size();
    const requests: [string, object?][] = [
      ["notarize", { sha256: randomHash() }],
      ["notarize/batch", { files: newFiles(1) }],
      ["revoke", { entry, reason: "error" }],
      ["supersede", { entry, reason: "error", sha256: randomHash() }],
      ["seal", { pdf: "AAAA" }],
      ["webhook", { url: "permits" }],
      ["webhook"],
      ["webhook/end", {}],
    ];
    const others = roles.filter((role) => role !== "issuer").map((role) => ({ ...permits, roles: new Set([role]) }));
    const refused: (readonly [Principal | undefined, string])[] = [
      [undefined, "POLICY_UNAUTHORISED"],
      [{ ...permits, kind: "person" }, "POLICY_FORBIDDEN"],
      [{ ...permits, name: "Without a key" }, "POLICY_ISSUER_REVOKED"],
      ...others.map((who) => [who, "POLICY_FORBIDDEN"] as const),
    ];
    for (const [who, code] of refused)
      for (const [path, body] of requests) assert.equal((await clientOf(who)(path, body)).code, code, path);
    assert.equal(size(), before);
  });

  await t.test("take an idempotency key of 1 to 255 characters", async () => {
    const codes = await Array.fromAsync([0, 1, 255, 256], async (length) => {
      return (await ask("notarize", { sha256: randomHash() }, { "idempotency-key": "k".repeat(length) })).code;
    });
    assert.deepEqual(codes, ["MALFORMED_REQUEST", undefined, undefined, "MALFORMED_REQUEST"]);
  });

  await t.test("refuse a batch that is empty or too long, has a truth value, a null or an unknown member", async () => {
    const [sha256, before] = [randomHash(), size()];
    const batches = [
      [],
      newFiles(1001),
      [{ sha256 }, { sha256, subject: false }],
      [{ sha256 }, null],
      [{ sha256, x: 1 }],
    ];
    for (const files of batches) assert.equal((await ask("notarize/batch", { files })).code, "MALFORMED_REQUEST");
    assert.equal(size(), before);
  });

  await t.test("count each file of a batch toward the rate", async () => {
    const client = clientOf(permits);
    await client("notarize/batch", { files: newFiles(burst - 1) });
    const notarize = async () => (await client("notarize", { sha256: randomHash() })).code;
    assert.deepEqual([await notarize(), await notarize()], [undefined, "POLICY_RATE"]);
  });

  await t.test("fail a whole batch for a fault of the notary, so that the program repeats it", async (t) => {
    for (const [error, code] of [
      [new AttestryError("UNAVAILABLE_STORAGE"), "UNAVAILABLE_STORAGE"],
      [Object.assign(new Error("a library's fault"), { code: "POLICY_OF_A_LIBRARY" }), "FATAL_INTERNAL"],
    ] as const) {
      t.mock.method(apiClients.signing, "notarizeAll", async () => Promise.allSettled([Promise.reject(error)]), {
        times: 1,
      });
      assert.equal((await ask("notarize/batch", { files: newFiles(1) })).code, code);
    }
  });

  await t.test("seal no PDF that a reader cannot open, and register nothing for it", async () => {
    const before = size();
    const pdf = btoa(Buffer.from(testPdf("Permit")).toString("latin1").replace("/Pages 2 0 R", "/Pages 9 0 R"));
    assert.deepEqual([(await ask("seal", { pdf })).code, size()], ["MALFORMED_REQUEST", before]);
  });

  await t.test("send events without delay after a revocation", async (t) => {
    const wake = t.mock.method(apiClients.webhooks, "wake");
    await ask("revoke", { entry: (await ask("notarize", { sha256: randomHash() })).entry, reason: "error" });
    assert.equal(wake.mock.callCount(), 1);
  });

  await t.test("allow each program twenty subscriptions, from whatever address, and forbid caching", async () => {
    const answers = await Array.fromAsync({ length: 21 }, () => ask("webhook", { url: "permits" }));
    assert.deepEqual(
      answers.map(({ code }) => code),
      [...Array(20).fill("MALFORMED_REQUEST"), "POLICY_RATE"],
    );
    await apiClients.keys.ensureKey(localPrincipal, "Courts");
    const { code, headers } = await clientOf({ ...permits, name: "Courts" })("webhook", { url: "courts" });
    assert.deepEqual([code, headers["cache-control"]], ["MALFORMED_REQUEST", "no-store"]);
  });

  await t.test("refuse a verdict, and do not weaken it, when the caller's rate of reading runs out", async () => {
    const sha256 = randomHash();
    const { entry, proof } = await ask("notarize", { sha256 });
    await ask("revoke", { entry, reason: "error" });
    const outcomes = new Set<string>();
    for (const left of [2, 3, 4, 5, 6, burst]) {
      const client = clientOf(undefined);
      for (let used = left; used < burst; used++) await client("entries/none");
      const { verdict, code } = await client("verify", { sha256, proof });
      outcomes.add(verdict ?? code);
    }
    assert.deepEqual([...outcomes], ["POLICY_RATE", "revoked"]);
  });

  await t.test("give the notary's own failure in place of a verdict", async (t) => {
    t.mock.method(notary, "find", () => Promise.reject(new AttestryError("FATAL_CORRUPT")));
    assert.equal((await ask("verify", { sha256: randomHash() })).code, "FATAL_CORRUPT");
  });

  await t.test("use the caller's token and pass for a verdict only to ask the registers", async () => {
    const sha256 = randomHash();
    seen.length = 0;
    await ask("verify", { sha256 }, { authorization: "Bearer token", "x-attestry-pass": "pass", cookie: "a=b" });
    assert.deepEqual(
      seen.slice(1).filter(([_url, ...credentials]) => credentials.some(Boolean)),
      [[`/v1/papers/${sha256}`, "Bearer token", "pass", undefined]],
    );
  });

  await t.test("give no good verdict while a revocation cannot be ruled out", async (t) => {
    const sha256 = randomHash();
    const { entry, proof } = await ask("notarize", { sha256 });
    const { statement, evidence, receipts } = parseProofFile(await notary.proofFile(entry));
    const doubtful = encodeProofFile({
      statement,
      evidence: { ...evidence, laterUnknown: "An entry is damaged." },
      receipts: receipts.map((receipt) => withTreeEvidence(receipt, {})),
    });
    t.mock.method(notary, "proofFile", async () => doubtful);
    assert.equal((await ask("verify", { sha256, proof })).code, "UNAVAILABLE_LOG");
  });

  await t.test("give no good verdict while the notary may be behind", async (t) => {
    const sha256 = randomHash();
    const { proof } = await ask("notarize", { sha256 });
    Object.defineProperty(notary, "behind", { value: "It was restored.", configurable: true });
    t.after(() => Reflect.deleteProperty(notary, "behind"));
    t.mock.method(notary, "checkBehind", async () => notary.behind);
    for (const body of [{ sha256 }, { sha256, proof }])
      assert.equal((await ask("verify", body)).code, "UNAVAILABLE_LOG");
  });
});

test("a PDF may have 20 MiB, and not a byte more", () => {
  const full = "A".repeat(Math.ceil((apiClientLimits.maxPdfBytes * 4) / 3));
  assert.equal(parsePdf(full).length, 20 * 1024 * 1024);
  assert.throws(() => parsePdf(`${full}A`), { code: "POLICY_TOO_LARGE" });
});

test("base64 may have line breaks and either alphabet, but nothing else", () => {
  for (const text of ["+/8=", "-_8", "+/\r\n8="]) assert.deepEqual(parseBase64(text, "pdf"), Uint8Array.of(251, 255));
  for (const text of ["data:,AAAA", "AAAA!"])
    assert.throws(() => parseBase64(text, "pdf"), { code: "MALFORMED_REQUEST" });
});
