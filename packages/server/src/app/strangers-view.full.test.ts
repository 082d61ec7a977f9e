// The promise "What leaves": a stranger who reads the whole log, and asks every public route about each record and each
// entry, cannot link a private act to a record. Those who are entitled still can.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { checkCustody, encodeHex, parseProofFile, type Statement } from "@attestry/core";
import { createNotaryClient, createRegisterDataClient, createVaultClient } from "@attestry/core/client";
import { parseStatusProof } from "@attestry/core/map";
import * as fc from "fast-check";
import { createPeople } from "../../../registers/test-kit/county.ts";
import { openCourt } from "../../../registers/test-kit/court.ts";
import { appointVitalOfficials, daysAgo, vitalOfficeAt } from "../../../registers/test-kit/vital.ts";
import { findingsOf } from "../../test-kit/backup.ts";
import { type ObjectJson, randomContent, startVaultServer, type VaultServer } from "../../test-kit/http/vault.ts";
import { postJson, trustIn } from "../../test-kit/notary.ts";

const fileNumbers = ["Footage-1", "Footage-2", "Footage-3"];
const records = [
  { register: "births", number: "B-2023-41" },
  { register: "births", number: "B-2023-42" },
  { register: "court-orders", number: "CV-26-417" },
] as const;
const secretNames = new RegExp([...fileNumbers, ...records.map(({ number }) => number)].join("|"));

/** The only values that two entries may have in common. They are the same whichever record an act concerns. */
const commonValues =
  /^(vault:\*|register:\*|administration|application\/[\w.+-]+|supersedes|the record has changed since)$/;

type Act = () => Promise<unknown>;

function listFileActs(server: VaultServer, { id, entryIndex }: ObjectJson): Act[] {
  const vault = createVaultClient({ url: server.url, token: server.token });
  const purpose = (): string => `purpose ${crypto.randomUUID()}`;
  return [
    async () => Array.fromAsync(await vault.read(id, purpose())),
    async () => Array.fromAsync(await vault.export(id, purpose())),
    () => vault.hold(id, "order 7", purpose()).then(() => vault.release(id, "order 7", purpose())),
    // The portal fetches it for each clip that it exports.
    async () => (await server.ask("GET", `/v1/entries/${entryIndex}/certificate.pdf`)).arrayBuffer(),
    () => vault.reclassify(id, "brief", purpose()),
  ];
}

async function setScene(t: TestContext) {
  const server = await startVaultServer(t);
  const people = createPeople();
  const office = vitalOfficeAt(server, people);
  await appointVitalOfficials(office, people);
  const court = await openCourt(server);
  const birth = { name: "Ana Diaz", mother: "Ines Diaz", "date-of-birth": daysAgo(3), "place-of-birth": "Kent" };
  for (const { register, number } of records)
    await (register === "births" ? office.registerBirth(number, { ...birth, name: number }) : court.enter(number));
  await createVaultClient({ url: server.url, token: server.token }).setRecordClass({ name: "brief", retention: 0 });
  const files = await Array.fromAsync(fileNumbers, (subject) => server.store(randomContent(100), { subject }));

  const acts: Act[] = [
    ...files.flatMap((file) => listFileActs(server, file)),
    ...records.flatMap(({ register, number }): Act[] => [
      () => office.admin.extract(register, number),
      () => createRegisterDataClient({ url: server.url, token: server.token }).credential(register, number),
      () => (register === "births" ? office.certify(number) : court.issueCopy(number)),
    ]),
  ];
  return { server, files, acts };
}

/** Without an account. */
async function ask(server: VaultServer, path: string, init?: RequestInit): Promise<string> {
  const response = await server.fetch(path, init);
  assert.ok(response.status !== 429 && response.status < 500, `${path}: ${response.status}`);
  return `${response.status} ${Buffer.from(await response.arrayBuffer()).toString("latin1")}`;
}

/** The answers to each question that names a record. */
async function askAboutRecords(server: VaultServer, files: readonly ObjectJson[]): Promise<string[]> {
  const subjects = [...fileNumbers, ...records.map(({ register, number }) => `register:${register}/${number}`)];
  const paths = [
    ...subjects.flatMap((subject) => [`/v1/entries?subject=${subject}`, `/v1/search?custody=true&subject=${subject}`]),
    ...files.flatMap(({ hash, entryIndex }) => [`/v1/entries?hash=${hash}`, `/v1/entries/${entryIndex}`]),
    ...files.map(({ entryIndex }) => `/v1/entries?subject=Certificate%20of%20entry%20${entryIndex}`),
    ...records.flatMap(({ register, number }) => {
      const versions = register === "births" ? [1, 2, 3, 4] : [1];
      const parts = ["", "/standing", ...versions.map((version) => `/extracts/${version}`)];
      return parts.map((part) => `/v1/registers/${register}/records/${number}${part}`);
    }),
  ];
  const answers = await Array.fromAsync(paths, async (path) => `${path}: ${await ask(server, path)}`);
  return [...answers, ...(await Array.fromAsync(records, (record) => askForStatus(server, record)))];
}

/** What the map has about the record. The rest of a status proof changes with time. */
async function askForStatus(server: VaultServer, { register, number }: (typeof records)[number]): Promise<string> {
  const response = await server.fetch(`/v1/record-status?register=${register}&record=${number}`);
  const { answers } = parseStatusProof(await response.bytes());
  return `status of ${number}: ${answers.map(({ value }) => value && encodeHex(value)).join()}`;
}

function askAboutEntry(server: VaultServer, index: number, { digest }: Statement): Promise<string[]> {
  const sha256 = encodeHex(digest);
  return Promise.all([
    ask(server, `/v1/entries/${index}/proof`),
    ask(server, `/v1/extracts/${sha256}`),
    ask(server, "/v1/verify", postJson({ sha256 })),
  ]);
}

/** Everything that a statement says, apart from its signer and its time. */
function listValues(statement: Statement): string[] {
  const { issuer, issuedAt, key, algorithm, entry, toBeSigned, signature, unprotected, ...claims } = statement;
  const flatten = (value: unknown): string[] => {
    if (value === undefined) return [];
    if (value instanceof Uint8Array) return [encodeHex(value)];
    return typeof value === "object" && value !== null ? Object.values(value).flatMap(flatten) : [String(value)];
  };
  return [...new Set(flatten(claims))];
}

async function readStatements(server: VaultServer): Promise<Statement[]> {
  const notary = createNotaryClient({ url: server.url });
  const indexes = Array.from({ length: server.notary.status.head.size }, (_, index) => index);
  return Array.fromAsync(indexes, async (index) => parseProofFile(await notary.proofFile(index)).statement);
}

test("a stranger cannot link a viewing, export, hold, erasure, extract, certificate or copy to its record", async (t) => {
  const { server, files, acts } = await setScene(t);
  const vault = createVaultClient({ url: server.url, token: server.token });
  const answersBefore = await askAboutRecords(server, files);
  const firstIndex = server.notary.status.head.size;

  const seed = Date.now();
  t.diagnostic(`seed ${seed}`);
  const [story = []] = await fc.sample(fc.shuffledSubarray(acts, { minLength: acts.length }), { seed, numRuns: 1 });
  for (const act of story) await act();
  await vault.erase(files[0]?.id ?? "", "order 9", "retention has ended");

  const statements = await readStatements(server);
  const newStatements = statements.slice(firstIndex);

  await t.test("no answer about a record has changed", async () => {
    assert.deepEqual(await askAboutRecords(server, files), answersBefore);
  });

  await t.test("no new entry shares a value with another entry", () => {
    const seenValues = new Set(statements.slice(0, firstIndex).flatMap(listValues));
    for (const value of newStatements.flatMap(listValues)) {
      assert.ok(commonValues.test(value) || !seenValues.has(value), `two entries have ${value}`);
      seenValues.add(value);
    }
  });

  await t.test("the size of an entry tells nothing of its record or its act", () => {
    const actStatements = newStatements.filter(({ contentType = "", hidden }) => hidden || /custody/.test(contentType));
    const sizes = new Map(
      actStatements.map(({ contentType, entry }) => [`${contentType} ${entry.length}`, contentType]),
    );
    assert.deepEqual([...sizes.values()].sort(), [
      "application/dc+sd-jwt",
      "application/pdf", // a register's paper
      "application/pdf", // an entry's certificate
      "application/vnd.attestry.custody+cbor",
    ]);
  });

  await t.test("no answer about a new entry names a record, or confirms a guess", async () => {
    for (const [offset, statement] of newStatements.entries()) {
      const index = firstIndex + offset;
      assert.doesNotMatch(Buffer.from(statement.entry).toString("latin1"), secretNames);
      if (statement.contentType?.includes("attestry.register-")) continue;
      for (const answer of await askAboutEntry(server, index, statement)) assert.doesNotMatch(answer, secretNames);
      if (statement.hidden === undefined) continue;
      const guesses = await Array.fromAsync(["B-2023-41", "B-2023-42", "B-2023-43"], async (number) =>
        (await ask(server, `/v1/registers/births/records/${number}/standing?entry=${index}`)).replace(number, ""),
      );
      assert.equal(new Set(guesses).size, 1, guesses.join("\n"));
    }
  });

  await t.test("each chain of custody is complete, and the audit passes", async () => {
    const context = {
      notary: createNotaryClient({ url: server.url }),
      trust: trustIn(server.notary),
      origin: server.notary.origin,
    };
    for (const [position, { id }] of files.entries()) {
      const events = await checkCustody(id, await vault.custody(id), context);
      const actions = [
        "exported",
        "held",
        "read",
        "reclassified",
        "released",
        "stored",
        ...(position === 0 ? ["erased"] : []),
      ];
      assert.deepEqual(
        events.map(({ event, status }) => `${event?.action} ${status}`).sort(),
        actions.map((action) => `${action} holds`).sort(),
      );
    }
    await server.close();
    assert.deepEqual(await findingsOf({ data: server.data }), []);
  });
});
