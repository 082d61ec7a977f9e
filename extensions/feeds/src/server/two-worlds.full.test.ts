// Two notaries whose feeds of proofs only bring different records must answer a stranger identically, on every route.

import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { createFeedClient } from "@attestry/core/client";
import { recordSubject } from "@attestry/core/register";
import type { FeedMapping } from "@attestry/intake/feed";
import {
  bodiesFor,
  type Candidates,
  comparable,
  exchange,
  firstDifference,
  listHiddenProbes,
  listProbes,
  type OpenApi,
} from "../../../../packages/registers/test-kit/probes.ts";
import { createPerson, tokenWith } from "../../../../packages/registers/test-kit/register.ts";
import { smallPortal } from "../../../../packages/server/test-kit/http/portal.ts";
import { withHiddenRoutes } from "../../../../packages/server/test-kit/http/routes.ts";
import { startTestServer, temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { countsOf, startFeedOffice, tiffOf } from "../../test-kit/server/feeds.ts";

const tables: Readonly<Record<string, Partial<FeedMapping["tables"][number]>>> = {
  instruments: {
    fields: { kind: "{kind}", recorded: "2020-01-02" },
    entries: [
      { kind: "grantor", name: "{name}" },
      { kind: "parcel", name: "P{no}" },
    ],
  },
  land: { holders: [{ name: "{name}" }], fields: { address: "{name} Road" } },
  "court-orders": { fields: { court: "A", "case-number": "{no}", petitioner: "{name}", judge: "J" } },
};
const registers = Object.keys(tables);
const secrets = [
  { number: "X-4711", name: "Quillfeather", kind: "deed" },
  { number: "X-5822", name: "Zimmerhausen", kind: "lien" },
] as const;
/** Both worlds have this record, with other values. The stranger has its file. */
const known = "X-1000";
/** Routes that report durations, memory and disk space, or whose length depends on random hashes. */
const measures = /^GET \/(metrics|v1\/history)|status$|\.pdf$/;

test("the records of a feed of proofs only affect no response to a stranger", async (t) => {
  const time = Date.now();
  const options = { registers, publicUrl: "https://registers.example.gov", clock: () => time, ...smallPortal(t) };
  const [first, hidden] = await withHiddenRoutes(() => startTestServer(t, options));
  const admin = createFeedClient({ url: first.url, token: await tokenWith(first, "administrator", "auditor") });
  for (const register of registers) {
    const table = { file: "a.csv", number: "{no}", correction: "{mark}", files: ["{no}.tif"], ...tables[register] };
    await admin.propose(register, {
      target: "register",
      publishes: "proofs",
      folder: register,
      mapping: { scope: "full", seal: "none", tables: [table] },
    });
  }
  await first.fetch("/tsa/certificates"); // made on first use, with random serial numbers
  await first.close();
  const worlds = await Array.fromAsync(secrets, async ({ number, name, kind }) => {
    const data = temporaryFolder(t);
    cpSync(first.data, data, { recursive: true });
    const { server, deliver, findSteps } = await startFeedOffice(t, { ...options, data });
    for (const register of registers) {
      const takeNight = async (rows: readonly string[], image: string) =>
        countsOf(
          await deliver(register, {
            "a.csv": ["no,name,kind,mark", ...rows].join("\n"),
            [`${known}.tif`]: tiffOf(known),
            [`${number}.tif`]: tiffOf(image),
          }),
        );
      const row = `${number},${name},${kind},`;
      const correctedRow = `${known},${name}n,deed,yes`;
      assert.deepEqual(await takeNight([`${known},${name},deed,`], name), { added: 1 });
      assert.deepEqual(await takeNight([correctedRow, row], name), { added: 1, corrected: 1 });
      assert.deepEqual(await takeNight([correctedRow, row], `${name} swapped`), { unchanged: 1, alarming: 1 });
    }
    assert.equal((await findSteps(tiffOf(known))).filter(({ step }) => step).length, registers.length);
    return server;
  });

  const server = worlds[0] ?? assert.fail();
  const numbers = [known, secrets[0].number];
  const indexes = Array.from({ length: server.notary.status.head.size }, (_, index) => String(index));
  const candidates: Candidates = (name, register, template) =>
    ({
      register: registers,
      feed: registers,
      number: numbers,
      record: numbers,
      application: ["1", "2", "3"],
      q: ["X", secrets[0].name, secrets[0].number, `P${secrets[0].number}`],
      holder: [secrets[0].name],
      ...(register && { kind: ["deed", "lien"], from: ["2020-01-01"] }),
      sha256: [encodeHex(sha256(tiffOf(known)))],
      subject: ["register:*", ...registers.map((one) => recordSubject(one, secrets[0].number))],
      index: template.endsWith("{index}") ? indexes : indexes.slice(-1),
    })[name];
  const pages = registers.flatMap((register) => numbers.map((number) => `${register}/records/${number}`));
  const probes = [
    ...listProbes((await (await server.fetch("/openapi.json")).json()) as OpenApi, candidates),
    ...listHiddenProbes(hidden, (url) => (url === "/registers/*" ? pages : indexes.slice(-1))),
  ];
  const words = [...secrets.flatMap(({ number, name }) => [number, name, encodeHex(sha256(tiffOf(name)))])];
  const signing = { who: createPerson(), hash: "4".repeat(64), drafts: [] };
  const differences: string[] = [];
  for (const probe of probes)
    for (const body of await bodiesFor(probe, signing)) {
      const { route, method, path } = probe;
      const headers = {
        "content-length": Buffer.byteLength(body ?? ""),
        ...(body && { "content-type": "application/json" }),
      };
      const answers = await Promise.all(worlds.map(({ url }) => exchange(url + path, { method, headers }, body)));
      const leaked = words.filter(
        (word) => !path.includes(word) && answers.some((answer) => answer.body.includes(word)),
      );
      assert.deepEqual(leaked, [], `${method} ${path}`);
      const [one = "", other = ""] = answers
        .map((answer) => comparable(answer).replace(/"salt":"[\w-]+"/g, "SALT"))
        .map((text) => (measures.test(route) ? text.replace(/[\d.]+(e-?\d+)?/g, "0") : text));
      if (one !== other) differences.push(`${method} ${path}: ${firstDifference(one, other)}`);
    }
  assert.deepEqual(differences, []);
});
