// Every route gets its longest allowed values, on PostgreSQL with SQL Server's widths. A new route is tried by itself; if
// it stores a text, give it valid values in `byRoute`, and list it in `storedInputs`. ATTESTRY_TEST_SEED picks other
// characters and another order.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { text } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { encodeBase64Url, encodeCoseKey } from "@attestry/core";
import { startDiscloser } from "../../../../evidence/test-kit/disclosure.ts";
import { serve } from "../../../../notary/test-kit/tsa.ts";
import { columnWidths } from "../../../../platform/src/db/sql/dialect.ts";
import { listTextInputs, type TextInput } from "../../../../platform/test-kit/http/longest-requests.ts";
import { postgresForTests } from "../../../../platform/test-kit/postgres/server.ts";
import { officeAt, paper } from "../../../../registers/test-kit/counter.ts";
import { createPerson, startRegister } from "../../../../registers/test-kit/register.ts";
import { findingsOf, startCopy } from "../../../test-kit/backup.ts";
import { addApiClient, randomHash, send } from "../../../test-kit/http/programs.ts";
import { withHiddenRoutes } from "../../../test-kit/http/routes.ts";
import { randomContent } from "../../../test-kit/http/vault.ts";
import { shuffled } from "../../../test-kit/insider/edits.ts";
import { createIssuer } from "../../../test-kit/notary.ts";
import { createNarrowDatabase, listOverfullColumns } from "../../../test-kit/postgres/sql-server-widths.ts";
import { createDice } from "../../../test-kit/simulation/dice.ts";
import { listRoutes } from "../../../test-kit/simulation/withdrawals/routes.ts";
import type { Route } from "../../../test-kit/simulation/withdrawals/world.ts";

const postgres = postgresForTests();
const skip = postgres.skip ?? false;
const seed = process.env["ATTESTRY_TEST_SEED"] ?? "1";

/** These must be accepted at the given length, so that the requests are known to reach the tables. */
const storedInputs: Readonly<Record<string, number>> = {
  "POST /v1/cases number": 512,
  "POST /v1/cases notes.notes": 10_000,
  "POST /v1/devices/codes name": 64,
  "POST /v1/disclosures purpose": 512,
  "POST /v1/disclosures recipient": 150,
  "POST /v1/issuers issuer": 8192,
  "POST /v1/notarize subject": 512,
  "POST /v1/objects/{ref}/hold order": 512,
  "POST /v1/record-classes name": 64,
  "POST /v1/registers/{register}/applications/{application}/requests text": 512,
  "POST /v1/registers/{register}/follows url": 2000,
  "POST /v1/registers/{register}/import records.0.number": 128,
  "POST /v1/registers/{register}/import records.0.parcels.0.number": 128,
  "POST /v1/registers/{register}/rejections reason": 512,
  "POST /v1/staff name": 64,
  "POST /v1/tokens certificate": 500,
  "POST /v1/tokens name": 64,
  "POST /v1/webhook url": 2000,
};

const newKey = (): string => encodeBase64Url(encodeCoseKey(createIssuer().signer.publicKey));

/** Routes that end what the others need. */
const endingPattern = /\/(erase|erasures?|revoke|refusal|leave|withdraw|end|close)$/;

/** A notary with something for each kind of route to work on. The names of its title and its exhibit fill their columns. */
async function startFilledNotary(t: TestContext, database: string) {
  const options = { database, registers: ["land", "instruments"], alertNetworks: ["127.0.0.1"] };
  const [title, owner] = ["🏠".repeat(columnWidths.name / 2), createPerson()];
  const { server: first, ownTitle, apply } = await startRegister(t, options);
  await ownTitle(title, owner);
  const change = [
    { verb: "move", from: { party: owner.party }, to: { party: createPerson().party }, share: [1, 1] } as const,
  ];
  const { application } = await apply({ record: title, name: "transfer", change }, owner);
  await first.close();
  const [server, hiddenRoutes] = await withHiddenRoutes(() => startDiscloser(t, { ...options, data: first.data }));
  const post = (path: string, body: object) => send(server, path, body, server.token);
  const subject = "📄".repeat(columnWidths.text / 2);
  const exhibit = await server.store(randomContent(10), { subject, type: `a/${"b".repeat(columnWidths.text - 2)}` });
  const { person } = await post("staff", { name: "Lee", roles: ["reader"] });
  const issuer = await post("issuers", { key: newKey() });
  await post("devices", { code: (await post("devices/codes", { name: "camera" }))["code"], key: newKey() });
  const upload = await server.begin({ "upload-length": "1" });
  const program = await addApiClient(server, "p".repeat(64));
  const { entry } = await program.post("notarize", { sha256: randomHash() });
  const office = officeAt(server.url, server.token);
  const instrument = await office.record(await paper("Deed"), "mortgage", "A", "B");
  const { scan } = await office.clerk.storeScan(await paper("Another deed"));
  // It answers a follower's challenge.
  const receiver = await serve(t, async (request, response) => void response.end(await text(request)));

  const common = {
    register: "land",
    number: title,
    record: title,
    application,
    share: [1, 1],
    url: receiver,
    entry,
    scan,
    roles: ["reader"],
    days: 1,
    id: exhibit.id,
    ref: exhibit.id,
    exhibits: [exhibit.id],
    recordClass: "general",
  };
  const counter = { register: "instruments", number: instrument.number, values: { kind: "mortgage" }, role: "grantor" };
  const byRoute: readonly (readonly [RegExp, () => object])[] = [
    [/^/, () => ({ ...common, sha256: randomHash(), key: randomUUID(), name: randomUUID() })],
    [/\/(instruments|rejections|corrections|shielding|rescans|fee-corrections|scans-and-bills)$/, () => counter],
    [/\/(import|cases)$/, () => ({ number: randomUUID() })],
    [/^\/v1\/staff/, () => ({ id: person.id })],
    [/^\/v1\/issuers/, () => ({ id: issuer["id"], key: newKey() })],
    [/^\/v1\/devices\/class/, () => ({ name: "camera" })],
    [/^\/v1\/uploads/, () => ({ id: upload.split("/").at(-1) })],
  ];
  const validValues = ({ template }: Route): Record<string, unknown> =>
    Object.assign({}, ...byRoute.flatMap(([pattern, valuesOf]) => (pattern.test(template) ? valuesOf() : [])));
  const routes = listRoutes(await (await server.fetch("/openapi.json")).json(), hiddenRoutes);
  return { server, routes, program, receiver, title, validValues };
}

test(`every route's longest values are stored or refused, and the notary starts again (seed ${seed})`, {
  skip,
}, async (t) => {
  const database = await createNarrowDatabase(await postgres.server());
  const { server, routes, program, receiver, title, validValues } = await startFilledNotary(t, database);
  const dice = createDice(seed);
  // Every address is that of the test's own receiver.
  const prefixes: Readonly<Record<string, string>> = { url: `${receiver}/`, certificate: "CN=" };
  const failures: string[] = [];
  const acceptedLengths = new Map<string, number>();
  let requestCount = 0;

  async function sendLongest(route: Route, input: TextInput, alphabet: readonly string[]): Promise<void> {
    const token = route.roles?.join() === "issuer" ? program.token : server.token;
    const prefix = prefixes[input.member] ?? "";
    for (const length of input.lengths) {
      const start = Array.from({ length: 8 }, () => dice.pick(alphabet));
      const characters = Array.from({ length: length - prefix.length }, (_, at) => start[at % start.length]);
      const { path, body } = input.toRequest(prefix + characters.join(""));
      let response: Response;
      let answer: string;
      // As the API asks, a request for a package is repeated while its answer tells of progress.
      do {
        response = await server.ask(route.method, path, { token, ...(body && { body }) });
        answer = await response.text();
      } while (/^\/v1\/(packages|disclosures)$/.test(route.template) && answer.includes('"progress":'));
      requestCount += 1;
      if (response.status >= 500 || response.status === 429) failures.push(`${input.name} of ${length}: ${answer}`);
      if (!response.ok) continue;
      acceptedLengths.set(input.name, Math.max(length, acceptedLengths.get(input.name) ?? 0));
      return;
    }
  }

  // The first takes twice the room. The second is for routes that refuse it.
  const alphabets = ["😀🏠𠮷𝔸🚓", "abcdefghijk"];
  const isEnding = ({ template }: Route): number => Number(endingPattern.test(template));
  for (const route of shuffled(routes, seed).sort((a, b) => isEnding(a) - isEnding(b)))
    for (const input of listTextInputs(route, () => validValues(route)))
      for (const alphabet of alphabets)
        if (acceptedLengths.get(input.name) !== input.lengths[0]) await sendLongest(route, input, [...alphabet]);

  t.diagnostic(`${requestCount} requests to ${routes.length} routes`);
  assert.deepEqual(failures, []);
  assert.deepEqual(await listOverfullColumns(await postgres.server(), database), []);
  const storedLengths = Object.keys(storedInputs).map((name) => [name, acceptedLengths.get(name)]);
  assert.deepEqual(Object.fromEntries(storedLengths), storedInputs);
  await server.close();
  const restarted = await startCopy(t, { data: server.data, database });
  assert.match(await restarted.title(title), /🏠/);
  await restarted.close();
  assert.deepEqual(await findingsOf({ data: server.data, database }), []);
});
