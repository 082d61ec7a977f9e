/** Turning the public time stamp authorities on and off, with stand-ins on the loopback. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { AttestryError, encodeHex, parseTrustFile, sha256 } from "@attestry/core";
import { createAccessClient } from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import { listSigners } from "@attestry/core/internal/trust-signers";
import { listPublicAuthorities } from "../../../notary/src/notary/anchoring/public-authorities.ts";
import { serve, startStandInAuthority } from "../../../notary/test-kit/tsa.ts";
import { createRequestPace } from "../../../platform/src/tsa/request-pace.ts";
import { requestTimeStamp } from "../../../platform/src/tsa/request-time-stamp.ts";
import { startTestServer } from "../../test-kit/notary.ts";
import type { ServerOptions } from "./server.ts";

async function startOffice(t: TestContext, options: Partial<ServerOptions>) {
  const server = await startTestServer(t, { registers: [], ...options });
  const admin = createAccessClient({ url: server.url, token: server.token });
  return {
    ...server,
    admin,
    readCode: async () => (await admin.checklist()).items.find(({ check }) => check === "time-stamps")?.code,
    countAsked: () => server.notary.status.anchoring.places.length,
    readTrusted: async () =>
      listSigners(parseTrustFile(await (await server.fetch("/trust.json")).text())).flatMap(
        ({ organizations }) => organizations,
      ),
  };
}

test("an administrator's choice starts and ends the stamps at once, is logged, and outlasts a restart", async (t) => {
  const publicAuthorities = [await startStandInAuthority(t, "First"), await startStandInAuthority(t, "Second")];
  const office = await startOffice(t, { publicAuthorities });
  assert.equal(await office.readCode(), "outside-time-missing");
  assert.equal(office.countAsked(), 0);
  assert.deepEqual(await office.readTrusted(), []);
  await assert.rejects(createAccessClient({ url: office.url }).choosePublicTimeStamps(true));

  await office.admin.choosePublicTimeStamps(true);
  await office.admin.choosePublicTimeStamps(true);
  const countStamps = async () => (await office.notary.anchors(10)).filter(({ state }) => state === "final").length;
  assert.ok(await waitFor(async () => (await countStamps()) === 2, 20_000, 20));
  assert.equal(await office.readCode(), "outside-time-on");
  assert.deepEqual(await office.readTrusted(), ["First", "Second"]);
  const choices = (await office.access.actions.list(undefined, 10)).filter(({ action }) => action.startsWith("time-"));
  assert.deepEqual(
    choices.map(({ facts }) => facts),
    [{ on: true, authorities: "First, Second" }],
  );
  await office.close();

  const { data } = office;
  const copy = await startOffice(t, { data, publicAuthorities, serveOnly: true });
  assert.deepEqual(await copy.readTrusted(), ["First", "Second"]);
  assert.equal(copy.countAsked(), 0, "a copy that only serves asks nobody");
  await copy.close();

  const restarted = await startOffice(t, { data, publicAuthorities });
  assert.ok(await waitFor(async () => restarted.countAsked() === 2, 20_000, 20));
  await restarted.admin.choosePublicTimeStamps(false);
  assert.ok(await waitFor(async () => restarted.countAsked() === 0, 20_000, 20)); // another notary may have got the request
  assert.ok((await restarted.notary.anchors(10)).length >= 2, "earlier stamps stay");
  await restarted.close();

  const withSetting = await startOffice(t, { data, publicAuthorities, publicTimeStamps: true });
  assert.equal(await withSetting.readCode(), "outside-time-missing");
  assert.equal(withSetting.countAsked(), 0);
  assert.deepEqual(await withSetting.readTrusted(), ["First", "Second"], "earlier stamps still count");
});

test("the setting turns them on, and the checklist shows an authority that refuses", async (t) => {
  const url = await serve(t, (_request, response) => response.writeHead(503).end());
  const publicAuthorities = [{ ...(await startStandInAuthority(t, "First")), url }];
  const office = await startOffice(t, { publicAuthorities, publicTimeStamps: true });
  const { trustFile } = await office.admin.checklist();
  await office.admin.markTrustPublished(encodeHex(sha256(Buffer.from(trustFile)))); // the log gets an entry
  assert.ok(await waitFor(async () => (await office.readCode()) === "outside-time-failing", 20_000, 50));
});

test("a failing authority is asked no faster than its pace, and its Retry-After is obeyed", async (t) => {
  let [now, requestCount, retryAfter] = [0, 0, ""];
  const url = await serve(t, (_request, response) => {
    requestCount++;
    response.writeHead(429, { "retry-after": retryAfter }).end();
  });
  const pace = createRequestPace(60_000, () => now);
  const imprint = { algorithm: "SHA-256", digest: new Uint8Array(32) } as const;
  const countRequestsAt = async (time: number): Promise<number> => {
    now = time;
    await assert.rejects(
      pace(() => requestTimeStamp({ url, imprint, roots: [] })),
      (error) => error instanceof AttestryError && error.message.includes("status 429"),
    );
    return requestCount;
  };
  assert.equal(await countRequestsAt(0), 1);
  assert.equal(await countRequestsAt(59_999), 1);
  retryAfter = "600";
  assert.equal(await countRequestsAt(60_000), 2);
  assert.equal(await countRequestsAt(659_999), 2);
  retryAfter = "999999999";
  assert.equal(await countRequestsAt(660_000), 3);
  assert.equal(await countRequestsAt(660_000 + 86_400_000), 4);
});

test("the public authorities' roots are those whose fingerprints the manual lists", () => {
  const fingerprints = listPublicAuthorities().flatMap(({ roots }) => roots.map((root) => encodeHex(sha256(root))));
  assert.deepEqual(fingerprints, [
    "552f7bdcf1a7af9e6ce672017f4f12abf77240c78e761ac203d1d9d20ac89988",
    "4941b001b8a97e961b7817c9d9e960ec4b056bfc915a8c1aabf6ef6b3ac046a5",
  ]);
});
