// Two notaries that differ only in secrets give the same answers, on every route, to everybody who may not know them.
import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { cpSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { text } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { encodeHex, sha256 } from "@attestry/core";
import { type ApplicationState, createRegisterDataClient } from "@attestry/core/client";
import { type Change, orderHash, recordSubject, writeApproval } from "@attestry/core/register";
import { startMailServer } from "../../../test-kit/mail.ts";
import { startTestServer, type TestServer, temporaryFolder } from "../../../test-kit/notary.ts";
import { answer, hashOf, type Person, passOf, tokenWith } from "../../../test-kit/register.ts";
import { adoption, countyAt, createPeople, opening, populate } from "../../../test-kit/registers/county.ts";
import {
  bodiesFor,
  type Candidates,
  comparable,
  draftsOf,
  listProbes,
  type OpenApi,
  withoutRandom,
} from "../../../test-kit/registers/probes.ts";
import { can, roles } from "../../access/roles.ts";

const people = createPeople();
const { officer, senior, clerk, judge, mother, neighbour, owner, buyer, stranger } = people;
const publicUrl = "https://registers.example.gov";

const secrets = [
  { isAdopted: true, name: "Tim Roe", reason: "the report is missing", field: "commitment", order: "JV-17" },
  {
    isAdopted: false,
    name: "Bernadette Lindqvist",
    reason: "her father was never served",
    field: "custody",
    order: "JV-99",
  },
] as const;

interface World {
  readonly server: TestServer;
  /** What is signed, by register and number of the application or order. */
  readonly hashes: Map<string, string>;
  /** What was sent to the followers of land and to the people on duty, once all of it has arrived. */
  sent(): Promise<string[]>;
}

/** A subscriber's web server. */
async function startFollower(t: TestContext) {
  const bodies: string[] = [];
  const arrivals = new EventEmitter();
  const server = createServer(async (request, response) => {
    const body = await text(request);
    if (!body.includes('"challenge"')) bodies.push(`${Object.keys(request.headers)} ${body}`);
    response.end(body);
    arrivals.emit("body");
  }).listen(0, "127.0.0.1");
  t.after(() => void server.close().closeAllConnections());
  await once(server, "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    async all(count: number): Promise<string[]> {
      while (bodies.length < count) await once(arrivals, "body");
      return bodies;
    },
  };
}

/** Both notaries ("worlds") get the same amount of casework, because the log's size reveals that much anyway. */
async function diverge(t: TestContext, base: string, secret: (typeof secrets)[number]): Promise<World> {
  const { isAdopted, name, reason, field, order } = secret;
  const data = temporaryFolder(t);
  cpSync(base, data, { recursive: true });
  const [smtp, follower] = [await startMailServer(t), await startFollower(t)];
  smtp.configure(data);
  const noticeTimes = { gather: 1, quiet: 1, retry: 1 };
  const server = await startTestServer(t, { data, publicUrl, noticeTimes, alertNetworks: ["127.0.0.0/8"] });
  const county = countyAt(server);
  const { admin, anybody } = county;
  await anybody.follow("land", follower.url);
  for (const register of ["births", "court-orders"])
    await assert.rejects(anybody.follow(register, follower.url), { code: "POLICY_FORBIDDEN" });
  const hashes = new Map<string, string>();
  const apply: typeof county.apply = async (request, ...signers) => {
    const state = await county.apply(request, ...signers);
    hashes.set(`${request.about[0]} ${state.application}`, hashOf(state));
    return state;
  };
  const expect = (state: ApplicationState["state"], application: ApplicationState): ApplicationState => {
    assert.equal(application.state, state, application.message);
    return application;
  };

  const changed = isAdopted
    ? ({ about: ["births", "B1", "replace"], change: adoption } as const)
    : ({ about: ["births", "B1", "correct"], set: { note: name } } as const);
  expect("registered", await apply(changed, judge, senior, officer));
  const entitled: Change = { verb: "add", kind: "entitled", party: mother.party };
  const born = isAdopted ? "B3" : "B4";
  expect(
    "registered",
    await apply({ about: ["births", born, "declare"], change: [opening, entitled], set: { name } }, mother, clerk),
  );
  const refused = expect("waiting", await apply({ about: ["births", born, "register"] }, clerk));
  await admin.refuse("births", refused.application, reason);
  expect("registered", await apply({ about: ["births", born, "register"] }, clerk, officer));
  const [step, set] = isAdopted ? ["correct-identity", { sex: "F" }] : ["correct", { note: name }];
  expect("waiting", await apply({ about: ["births", born, step], set }, clerk));

  // All orders are about the same land, so that the map of a public one would show the others.
  const outline = '{"type":"Polygon","coordinates":[[[7,46],[7.001,46],[7,46.001],[7,46]]]}';
  const make = (number: string, confidential: string, ...change: Change[]): Promise<ApplicationState> =>
    apply(
      {
        about: ["court-orders", number, "make"],
        change: [opening, ...change],
        set: { [field]: name, confidential, outline },
      },
      judge,
    );
  expect("registered", await make(order, "existence"));
  expect("registered", await make("C-1", "no"));
  expect("registered", await make("C-2", "content", { verb: "link", kind: "appeal", record: order }));
  const sealing = expect("waiting", await apply({ about: ["court-orders", "C-1", "seal"] }, judge));
  await admin.refuse("court-orders", sealing.application, reason);
  for (const [register, record] of [
    ["births", "B1"],
    ["land", "1"],
  ] as const) {
    const about = { number: order, register, records: [record], changes: [], lifts: [] };
    await anybody.order(register, { order: about, approvals: [await judge.sign(orderHash(about))], steps: [] });
    hashes.set(`${register} ${order}`, orderHash(about));
  }

  await admin.importRecords("land", {
    records: [{ number: "2", holders: [{ name, share: [1, 1] }], fields: { address: name, outline } }],
  });
  const move: Change[] = [{ verb: "move", from: { party: owner.party }, to: { party: buyer.party }, share: [1, 1] }];
  const sell = async (): Promise<ApplicationState> =>
    expect("waiting", await apply({ about: ["land", "1", "transfer"], change: move, set: { price: name } }, owner));
  await admin.refuse("land", (await sell()).application, reason);
  const withdrawn = await sell();
  await anybody.withdraw("land", withdrawn.application, await answer(owner, "withdrawal", hashOf(withdrawn), reason));
  const opposed = await sell();
  await anybody.object("land", opposed.application, await answer(owner, "objection", hashOf(opposed), reason));
  await createRegisterDataClient({ url: server.url, token: server.token }).erase("births", born, {
    order: "5".repeat(64),
    reason,
    fields: ["name"],
  });

  // Errors about damage must not reveal the damaged data either.
  using database = new DatabaseSync(join(data, "registers.db"), { timeout: 10_000 });
  const damage = database.prepare(
    "UPDATE records SET state = replace(state, '\"version\":', '\"version\":1') WHERE record = ?",
  );
  const mails: string[] = [];
  for (const [register, number] of [
    ["births", isAdopted ? "B5" : "B6"],
    ["court-orders", `${order}a`],
  ] as const) {
    if (register === "births") await admin.importRecords(register, { records: [{ number, holders: [] }] });
    else await make(number, "existence");
    damage.run(number);
    await assert.rejects(admin.record(register, number), { code: "UNAVAILABLE_MISMATCH" });
    mails.push((await smtp.mail(mails.length + 1)).body);
  }
  return { server, hashes, sent: async () => [...(await follower.all(5)), ...mails] };
}

const records: Readonly<Record<string, readonly string[]>> = {
  births: ["B1", "B3", "B5"],
  "court-orders": ["JV-17", "JV-17a", "C-1", "C-2"],
  land: ["1", "2"],
};
const note: Change = { verb: "set", field: "note", digest: "3".repeat(64) };
const steps: Readonly<Record<string, Parameters<typeof draftsOf>[2]>> = {
  births: [
    ["correct", 2, [note]],
    ["declare", 0, [opening]],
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
  readonly hasPass?: boolean;
  readonly token?: string;
}

test("adoptions, confidential orders, names and reasons change no answer to those who may not know them", async (t) => {
  const first = await startTestServer(t, { publicUrl });
  await populate(countyAt(first), people);
  const extract = encodeHex(sha256((await countyAt(first).admin.extract("births", "B1")).pdf));
  const token = await tokenWith(first, ...roles.filter((role) => !can({ roles: new Set([role]) }, "register:read")));
  await first.fetch("/tsa/certificates"); // made on first use, with random serial numbers
  await first.close();
  const worlds = [await diverge(t, first.data, secrets[0]), await diverge(t, first.data, secrets[1])] as const;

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
      application: register === "births" ? upTo(7, 3) : upTo(register === "land" ? 5 : 4),
      version: upTo(2),
      q: ["B", "JV", "C", secrets[0].name],
      holder: [secrets[0].name],
      state: ["waiting", "registered", "refused"],
      party: [senior.party],
      sha256: [extract],
      subject: [...subjects, "register:*"],
      index: upTo(last, template.endsWith("{index}") ? 0 : last),
    })[name];
  const probes = listProbes((await (await server.fetch("/openapi.json")).json()) as OpenApi, candidates);
  const hashes = new Map(
    await Promise.all(
      Object.keys(records).map(async (name) => [name, (await countyAt(server).anybody.rules(name)).hash] as const),
    ),
  );

  const audiences: Audience[] = [
    { name: "a stranger", who: stranger },
    { name: "another record's party, with every role that reads no registers", who: neighbour, hasPass: true, token },
  ];
  const words = secrets.flatMap(({ name, reason, field }) => [name, reason, `"${field}"`]);
  const differences: string[] = [];
  const [toOne = "", toOther = ""] = await Promise.all(worlds.map(async (world) => (await world.sent()).join("\n")));
  assert.equal(withoutRandom(toOne), withoutRandom(toOther), "webhooks and mail");
  const reached = new Set<string>();
  for (const { name, who, hasPass, token: bearer } of audiences) {
    const headers = {
      ...(hasPass && { "x-attestry-pass": await passOf(server, who) }),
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
      const response = await to.fetch(path, {
        method,
        headers: { ...headers, ...type },
        redirect: "manual",
        ...(body && { body }),
      });
      const bytes = Buffer.from(await response.arrayBuffer());
      // A search page may repeat its own query.
      const leaked = words.filter(
        (word) => bytes.includes(word) && !decodeURIComponent(path.replaceAll("+", " ")).includes(word),
      );
      if (leaked.length > 0) differences.push(`${name} reads ${leaked} at ${method} ${path}`);
      const said = comparable(response, bytes);
      if (method !== "POST" || !path.endsWith("/applications") || !response.ok) return said;
      const lodged = JSON.parse(bytes.toString()) as ApplicationState;
      const approval = JSON.stringify(writeApproval(await who.sign(hashOf(lodged))));
      return `${said}\n${await send({ server: to }, "POST", `${path}/${lodged.application}/approvals`, approval)}`;
    };
    for (const probe of probes) {
      const { route, method, path, params } = probe;
      const { register = "", application, number } = params;
      // With a role's token, writes outside the registers would change the notary's configuration.
      if (bearer !== undefined && method !== "GET" && register === "") continue;
      // A custodian must be told that an erasure is still owed.
      if (bearer !== undefined && /(B5|17a)\/erasures/.test(path)) continue;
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
          measures.test(route) ? withoutNumbers(text) : text,
        );
        if (a !== b) differences.push(`${name}, ${method} ${path}, body ${at}: ${firstDifference(a, b)}`);
      }
    }
  }
  assert.deepEqual(differences, []);
  for (const route of ["GET /v1/entries", "POST /v1/registers/{register}/applications/{application}/approvals"])
    assert.ok(reached.has(route), `${route} was never answered, so the probes are not well-formed`);
});

/** Routes that report durations, memory and disk space, or whose length depends on random hashes. */
const measures = /^GET \/(metrics|v1\/history)|status$|\.pdf$/;
const withoutNumbers = (text: string): string => text.replace(/[\d.]+(e-?\d+)?/g, "0");

function firstDifference(a: string, b: string): string {
  const at = Math.max(0, [...a].findIndex((letter, index) => letter !== b[index]) - 60);
  return `${a.slice(at, at + 160)}  ≠  ${b.slice(at, at + 160)}`.replaceAll("\n", " ");
}
