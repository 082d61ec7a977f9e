// Two notaries that differ only in confidential data must respond identically, on every route, to clients who may not
// see that data.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import type { ApplicationState } from "@attestry/core/client";
import { type Change, encodePass, passHash, passSeconds, recordSubject, writeApproval } from "@attestry/core/register";
import { can, roles } from "../../../notary/src/access/roles.ts";
import { minRootAgeSeconds } from "../../../notary/src/log/status/map-roots.ts";
import { smallPortal } from "../../../server/test-kit/http/portal.ts";
import { withHiddenRoutes } from "../../../server/test-kit/http/routes.ts";
import { now, startTestServer } from "../../../server/test-kit/notary.ts";
import { countyAt, opening, populate } from "../../test-kit/county.ts";
import {
  bodiesFor,
  type Candidates,
  comparable,
  draftsOf,
  exchange,
  firstDifference,
  listHiddenProbes,
  listProbes,
  type OpenApi,
  withoutRandom,
} from "../../test-kit/probes.ts";
import { hashOf, type Person, tokenWith } from "../../test-kit/register.ts";
import { diverge, drawSecrets, paperOf, people, type World } from "../../test-kit/worlds.ts";

const { senior, hospital, neighbour, stranger, conveyancer, lender } = people;
const seed = process.env["ATTESTRY_TEST_SEED"] || "1";
const secrets = drawSecrets(seed);

const records: Readonly<Record<string, readonly string[]>> = {
  births: ["B1", "B3", "B5", "B8"],
  "court-orders": ["JV-17", "JV-17a", "PO-JV-17", "EX-JV-17", "C-1", "C-2"],
  land: ["1", "2"],
};
const note: Change = { verb: "set", field: "note", digest: "3".repeat(64) };
const steps: Readonly<Record<string, Parameters<typeof draftsOf>[2]>> = {
  births: [
    ["correct", 2, [note]],
    ["declare", 0, [opening]],
    ["certify", 1, [{ verb: "close", record: "B2", version: 1 }]], // B2 is the neighbour's own record
  ],
  "court-orders": [
    ["seal", 1, []],
    ["make", 0, [opening, { verb: "link", kind: "freeze", record: "births/B3" }]],
  ],
  land: [["transfer", 1, [note]]],
};
const upTo = (last: number, first = 1): string[] =>
  Array.from({ length: last - first + 1 }, (_, at) => String(first + at));

interface Audience {
  readonly name: string;
  readonly who: Person;
  /** The keys of the viewer's pass. */
  readonly keys?: readonly Person[];
  readonly token?: string;
}

test("adoptions, sealed and confidential orders, names and reasons affect no response to a client without access", async (t) => {
  t.diagnostic(`ATTESTRY_TEST_SEED=${seed}`);
  // The clock stands still, so that nothing expires or falls into another interval in just one of the worlds.
  let time = Date.now();
  const options = { publicUrl: "https://registers.example.gov", clock: () => time, ...smallPortal(t) };
  const [first, hidden] = await withHiddenRoutes(() => startTestServer(t, options));
  await populate(countyAt(first), people);
  const extract = encodeHex(sha256((await countyAt(first).admin.extract("births", "B1")).pdf));
  const token = await tokenWith(first, ...roles.filter((role) => !can({ roles: new Set([role]) }, "register:read")));
  await first.fetch("/tsa/certificates"); // made on first use, with random serial numbers
  await first.close();
  const worlds = await Promise.all([
    diverge(t, first.data, options, secrets[0]),
    diverge(t, first.data, options, secrets[1]),
  ]);

  const { server } = worlds[0];
  const last = server.notary.status.head.size - 1;
  const subjects = Object.entries(records).flatMap(([register, some]) =>
    some.map((one) => recordSubject(register, one)),
  );
  const candidates: Candidates = (name, register = "", template) =>
    ({
      register: Object.keys(records),
      number: [...new Set([...(records[register] ?? []), "JV-17"])],
      record: records[register],
      application: register === "births" ? upTo(11, 3) : upTo(register === "land" ? 7 : 10),
      version: upTo(2),
      q: ["B", "JV", "PO", "EX", "C", secrets[0].name],
      ...(register !== "" && { role: ["holder"], kind: ["replace", "make"], from: ["2020-01-01"] }),
      holder: [secrets[0].name],
      state: ["waiting", "registered", "refused"],
      party: [senior.party],
      sha256: template.startsWith("/v1/papers") ? secrets.map(paperOf) : [extract],
      subject: [...subjects, "register:*"],
      index: upTo(last, template.endsWith("{index}") ? 0 : last),
    })[name];
  const pages = Object.entries(records).flatMap(([register, some]) => some.map((one) => `${register}/records/${one}`));
  const probes = [
    ...listProbes((await (await server.fetch("/openapi.json")).json()) as OpenApi, candidates),
    ...listHiddenProbes(hidden, (url) => (url === "/registers/*" ? pages : [String(last)])),
  ];
  const hashes = new Map(
    await Promise.all(
      Object.keys(records).map(async (name) => [name, (await countyAt(server).anybody.rules(name)).hash] as const),
    ),
  );

  const audiences: Audience[] = [
    { name: "a stranger", who: stranger },
    {
      name: "another record's party and a hospital, with every role that reads no registers",
      who: neighbour,
      keys: [neighbour, hospital],
      token,
    },
    { name: "a rival conveyancer, and the holder of a later notice", who: stranger, keys: [conveyancer, lender] },
  ];
  const words = secrets.flatMap(({ name, reason, field }) => [name, reason, `"${field}"`]);
  const differences: string[] = [];
  const [toOne = "", toOther = ""] = await Promise.all(worlds.map(async (world) => (await world.sent()).join("\n")));
  assert.equal(withoutRandom(toOne), withoutRandom(toOther), "webhooks and mail");
  const reached = new Set<string>();
  for (const { name, who, keys, token: bearer } of audiences) {
    time += minRootAgeSeconds * 1000; // both worlds make new status proofs
    const until = now() + passSeconds;
    const signed = keys && (await Promise.all(keys.map(({ sign }) => sign(passHash(server.notary.origin, until)))));
    const headers = {
      ...(signed && { "x-attestry-pass": encodePass(until, signed) }),
      ...(bearer && { authorization: `Bearer ${bearer}` }),
    };
    /** Returns the response. If the request lodged an application, signs it and appends that response too. */
    const send = async (
      { server: to }: Pick<World, "server">,
      method: string,
      path: string,
      body?: string,
    ): Promise<string> => {
      const type = body === undefined ? {} : { "content-type": "application/json" };
      const length = { "content-length": Buffer.byteLength(body ?? "") };
      const response = await exchange(to.url + path, { method, headers: { ...headers, ...type, ...length } }, body);
      const { body: bytes } = response;
      // A search page may repeat its own query.
      const leaked = words.filter(
        (word) => bytes.includes(word) && !decodeURIComponent(path.replaceAll("+", " ")).includes(word),
      );
      if (leaked.length > 0) differences.push(`${name} reads ${leaked} at ${method} ${path}`);
      const said = comparable(
        path.startsWith("/v1/check") ? { ...response, body: withoutDisk(bytes, to.data) } : response,
      );
      if (method !== "POST" || !path.endsWith("/applications") || response.status !== 200) return said;
      const lodged = JSON.parse(bytes.toString()) as ApplicationState;
      const approval = JSON.stringify(writeApproval(await who.sign(hashOf(lodged))));
      return `${said}\n${await send({ server: to }, "POST", `${path}/${lodged.application}/approvals`, approval)}`;
    };
    for (const probe of probes) {
      const { route, method, path, params } = probe;
      const { register = "", application, number } = params;
      // With a role's token, writes outside the registers would change the notary's configuration.
      if (bearer !== undefined && method !== "GET" && register === "") continue;
      const drafts =
        register === ""
          ? []
          : draftsOf(
              { register, rules: hashes.get(register) ?? "", applicant: who.party },
              records[register] ?? [],
              steps[register] ?? [],
            );
      const [one, other] = await Promise.all(
        worlds.map(async (world) => {
          const hash = world.hashes.get(`${register} ${application ?? number}`) ?? "4".repeat(64);
          const answers: string[] = [];
          for (const body of await bodiesFor(probe, { who, hash, drafts }))
            answers.push(await send(world, method, path, body));
          return answers;
        }),
      );
      for (const [at, said] of (one ?? []).entries()) {
        if (said.startsWith("200")) reached.add(route);
        const [a = "", b = ""] = [said, other?.[at] ?? ""].map((text) =>
          measures.test(route) ? withoutNumbers(text) : withoutPdfLength(text),
        );
        if (a !== b) differences.push(`${name}, ${method} ${path}, body ${at}: ${firstDifference(a, b)}`);
      }
    }
  }
  assert.deepEqual(differences, []);
  for (const route of [
    "GET /v1/entries",
    "GET /seal",
    "GET /manual/*",
    "POST /v1/registers/{register}/applications/{application}/approvals",
  ])
    assert.ok(reached.has(route), `${route} was never answered, so the probes are not well-formed`);
});

/** Routes that report durations, memory and disk space, or whose length depends on random hashes. */
const measures = /^GET \/(metrics|v1\/history)|status$|\.pdf$/;
const withoutNumbers = (text: string): string => text.replace(/[\d.]+(e-?\d+)?/g, "0");
/** Each world has a folder of its own, and the disk's free space changes between two requests. */
const withoutDisk = (body: Buffer, data: string): Buffer =>
  Buffer.from(
    String(body)
      .replaceAll(data, "DATA")
      .replace(/[\d.]+ GB free[^}]*/g, "SPACE"),
  );
/** The length of a newly issued document depends on random hashes too. */
const withoutPdfLength = (text: string): string => text.replace(/content-length: \d+(?=.*\{"pdf":)/s, "");
