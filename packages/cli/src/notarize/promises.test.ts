// The promises about files (docs/reference/promises.md), tried on random stories of a clerk's day.
import assert from "node:assert/strict";
import { copyFileSync, readFileSync, renameSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";
import { createNotaryClient } from "@attestry/core/client";
import { anyOne, defineEvent, oneIn, pick, testPromises } from "../../../core/test-kit/promises.ts";
import { isFullDepth, runs } from "../../../core/test-kit/runs.ts";
import { postgresForTests } from "../../../platform/test-kit/postgres/server.ts";
import {
  addVersion,
  createModel,
  listVersionsAt,
  type ModelFile,
  noteProof,
  type Version,
  withdraw,
} from "../../test-kit/files/model.ts";
import { watchFolder, watchTwoScanners } from "../../test-kit/files/scanners.ts";
import { fitRequest, noteSent, sendVersion, tryWhatIsForbidden } from "../../test-kit/files/send-version.ts";
import { createKeySenders, createTokenSenders, digestOf, type Sender } from "../../test-kit/files/senders.ts";
import { type Site, startSite } from "../../test-kit/files/site.ts";
import {
  createCommandWay,
  createLibraryWay,
  type NotarizeRequest,
  type Outcome,
  readProofBeside,
  reason,
  runForOutcomes,
  toFlags,
  toRefusal,
  type Way,
} from "../../test-kit/files/ways.ts";
import {
  addFile,
  chooseNumber,
  editFile,
  type Issuer,
  isFirstTime,
  nameOf,
  newPath,
  notarizeFiles,
  noteNotarized,
  noteReplacement,
  noteStored,
  readNumber,
  type World,
  writeOutside,
} from "../../test-kit/files/world.ts";
import { run } from "../../test-kit/program.ts";
import { loadKey, notarize, revoke, verifyFile } from "../library/index.ts";

const listObjects = async ({ site }: World, { bytes }: Version) =>
  (await site.openVault().find({ hash: digestOf(bytes) })).objects;

const describe = (way: { name: string }, request: object, outcome?: Outcome) =>
  `through ${[way.name, ...toFlags(request)].join(" ")}: ${outcome?.status ?? "sent"}`;

const notarizeFile = async (world: World, way: Way, file: ModelFile, request: NotarizeRequest) =>
  (await notarizeFiles(world, [file], request, () => way.notarize([file.path], request))).get(file.path);

/** An event that needs a file, and chooses its way in and its server. The event "repeat" can send it again. */
const defineRequest = <Choices>(
  weight: number,
  choices: Parameters<typeof defineEvent<World, Choices>>[1],
  prepare: (world: World, file: ModelFile, choices: Choices, way: Way) => World["lastRequest"],
) =>
  defineEvent(weight, { ...choices, file: anyOne, way: anyOne, server: anyOne }, (world: World, chosen) => {
    const file = pick(world.files.values(), chosen.file as number);
    const way = pick(world.issuer.ways, chosen.way as number) as Way;
    const request = file && prepare(world, file, chosen as Choices, way);
    if (file === undefined || request === undefined) return undefined;
    world.site.chooseServer(chosen.server as number);
    world.lastRequest = async () => (world.files.get(file.path) === file ? request() : undefined);
    return request();
  });

const fileEvents = [
  defineEvent(2, {}, (world: World) => `create ${nameOf(addFile(world, newPath(world), addVersion(world)))}`),

  defineEvent(4, { file: anyOne, keepsTime: oneIn(2) }, (world: World, choices) => {
    const file = pick(world.files.values(), choices.file);
    return file && editFile(world, file, choices.keepsTime);
  }),

  defineEvent(6, { file: anyOne, copy: oneIn(3), move: oneIn(3), withProof: oneIn(2) }, (world: World, choices) => {
    const file = pick(world.files.values(), choices.file);
    if (file === undefined) return undefined;
    const proofOf = choices.withProof ? file.proofOf : undefined;
    const { path } = addFile(
      world,
      newPath(world, join(world.folder, choices.move ? "2026" : "")),
      file.version,
      proofOf,
    );
    if (proofOf !== undefined) (choices.copy ? copyFileSync : renameSync)(`${file.path}.proof`, `${path}.proof`);
    if (!choices.copy) {
      rmSync(file.path);
      world.files.delete(file.path);
    }
    return `${choices.copy ? "copy" : "rename"} ${nameOf(file)} to ${basename(path)}${proofOf ? " with its proof" : ""}`;
  }),

  defineEvent(2, { file: anyOne }, (world: World, choices) => {
    const file = pick(world.files.values(), choices.file);
    if (file?.proofOf === undefined) return undefined;
    rmSync(`${file.path}.proof`);
    file.proofOf = undefined;
    return `lose the proof of ${nameOf(file)}`;
  }),
];

const requestChoices = { subject: oneIn(2), store: oneIn(2), revive: oneIn(6), addPage: oneIn(3) };
const sendChoices = { ...requestChoices, version: anyOne, sender: anyOne, isOtherRecord: oneIn(3) };

const watchChoices = {
  replaceChanged: oneIn(2),
  isUnedited: oneIn(4),
  keepsTime: oneIn(2),
  file: anyOne,
  server: anyOne,
};
const hasCommand = ({ issuer }: World): boolean => issuer.ways.some(({ isCommand }) => isCommand);

const requests = [
  defineRequest(6, { ...requestChoices, force: oneIn(3) }, (world, file, choices, way) => async () => {
    const { store, force, revive } = choices;
    // A clerk need not repeat the number of a file that has its proof.
    const subject = choices.subject || !file.proofOf ? chooseNumber(world, file.version, choices.subject) : undefined;
    const request = { subject, store, force, revive, addPage: choices.addPage && subject !== undefined };
    return `notarize ${nameOf(file)} ${describe(way, request, await notarizeFile(world, way, file, request))}`;
  }),

  // A program or a device sends a version's content, and keeps the proof itself.
  defineRequest(8, sendChoices, (world, _file, choices) => {
    const version = pick(world.versions, choices.version) as Version;
    const sender = pick(world.issuer.senders, choices.sender) as Sender;
    // The same attachment may belong to a second record.
    const record = choices.isOtherRecord ? pick(world.versions, choices.version + 1)?.number : undefined;
    const subject = record ?? chooseNumber(world, version, choices.subject);
    const request = fitRequest(sender, { ...choices, subject, addPage: choices.addPage && subject !== undefined });
    return async () =>
      `send ${version.name} ${describe(sender, request, await sendVersion(world, sender, version, request))}`;
  }),

  defineRequest(8, { store: oneIn(2), force: oneIn(6) }, (world, _file, { store, force }, way) => async () => {
    const request = { store, force };
    const paths = way.isCommand ? [world.folder] : [...world.files.keys()];
    await notarizeFiles(world, [...world.files.values()], request, () => way.notarize(paths, request));
    return `notarize the folder ${describe(way, request)}`;
  }),

  // A scheduled job watches the folder. Usually somebody has edited a file since its last run.
  defineEvent(4, watchChoices, async (world: World, { replaceChanged, isUnedited, keepsTime, ...choices }) => {
    if (!hasCommand(world)) return undefined;
    world.site.chooseServer(choices.server);
    const edit = isUnedited
      ? ""
      : `${editFile(world, pick(world.files.values(), choices.file) as ModelFile, keepsTime)}, and `;
    const files = [...world.files.values()];
    const changed = files.filter(({ version, proofOf }) => replaceChanged && (proofOf ?? version) !== version);
    const numbers = changed.map(({ path }) => readNumber(world, readProofBeside(path)));
    const watch = () => watchFolder(world, world.folder, { replaceChanged });

    const others = files.filter((file) => !changed.includes(file));
    const outcomes = await notarizeFiles(world, others, {}, watch);
    for (const [position, file] of changed.entries()) {
      assert.ok(outcomes.has(file.path), `the change of ${nameOf(file)} was not noticed`);
      const { status, message } = outcomes.get(file.path) as Outcome;
      if (isPlainReplacement(world, file, file.version)) assert.equal(status, "done", `${nameOf(file)}: ${message}`);
      if (status === "done") noteReplacement(world, file, file, numbers[position]);
    }
    return `${edit}watch the folder ${describe({ name: "the command" }, { replaceChanged })}`;
  }),

  // Each run of `watch` waits a second for its files to settle, so this happens at most once in a story.
  defineEvent(1, {}, async (world: World) => {
    if (!hasCommand(world) || !isFirstTime(world, "two scanners")) return undefined;
    await watchTwoScanners(world);
    return "watch the folders of two scanners";
  }),

  // The clerk seals a version from the folder, or else one that came by mail without its proof.
  defineRequest(5, { printAddress: oneIn(2), version: anyOne }, (world, _file, choices, way) => async () => {
    const { printAddress } = choices;
    const version = pick(world.versions, choices.version) as Version;
    if (version.state === "unregistered") return undefined;
    const [path, out] = [newPath(world, `${world.folder}-mail`), newPath(world, `${world.folder}-sealed`)];
    const file = world.files.values().find((other) => other.version === version) ?? writeOutside(path, version);
    const outcome = await way.seal(file.path, out, { subject: version.number, printAddress });
    if (version.state === "in force" && !version.hasReplacedItself)
      assert.equal(outcome.status, "done", `${nameOf(file)}: ${outcome.message}`);
    if (outcome.status === "done")
      version.copies.push({ bytes: readFileSync(out), isInForce: version.state === "in force" });
    return `seal ${nameOf(file)} ${describe(way, { printAddress }, outcome)}`;
  }),

  defineRequest(7, { all: oneIn(3) }, (world, file, { all }, way) => async () => {
    if (file.proofOf === undefined) return undefined;
    const outcome = await way.revoke(file.path, all ? "all" : undefined);
    const versions = new Set([...listVersionsAt(world, file), file.version]);
    if (all && file.proofOf === file.version)
      assert.equal(outcome.status, "done", `${nameOf(file)}: ${outcome.message}`);
    if (outcome.status === "done") versions.forEach(withdraw);
    return `revoke ${nameOf(file)} ${describe(way, { all }, outcome)}`;
  }),

  // A correction is taken back: the clerk replaces the new version with the one before it.
  defineEvent(3, { revive: oneIn(3), store: oneIn(2) }, async (world: World, { revive, store }) => {
    const [first, second] = [addVersion(world), addVersion(world)];
    const subject = `${world.id}-${world.versions.length}-undone`;
    async function replace(earlier: Version, next: Version, request: NotarizeRequest): Promise<boolean> {
      const supersedes = { proof: earlier.copies[0]?.proof as Uint8Array, reason };
      const result = await notarize(next.bytes, { ...optionsOf(world), ...request, supersedes }).catch(toNothing);
      if (result === undefined) return false;
      withdraw(earlier);
      noteNotarized(world, next, result.proof, { ...request, subject });
      noteStored(next, { status: "done", object: result.object }, request);
      return true;
    }

    noteProof(first, (await notarize(first.bytes, { ...optionsOf(world), subject })).proof, subject, false);
    assert.ok(await replace(first, second, {}), `${second.name} was refused`);
    assert.ok((await replace(second, first, { revive, store })) || !revive, `${first.name} was not revived`);
    return `replace ${first.name}, and take that back ${describe({ name: "the library" }, { revive, store })}`;
  }),

  // The clerk mistypes a new file's number, revokes that entry, and revives the file under the right number.
  defineEvent(2, { way: anyOne }, async (world: World, choices) => {
    const way = pick(world.issuer.ways, choices.way) as Way;
    const file = addFile(world, newPath(world), addVersion(world));
    const prefix = `${world.id}-${world.versions.length}`;
    await notarizeFile(world, way, file, { subject: `${prefix}-mistyped` });
    assert.equal((await way.revoke(file.path, undefined)).status, "done");
    withdraw(file.version);

    const outcome = await notarizeFile(world, way, file, { subject: `${prefix}-corrected`, revive: true });
    assert.equal(outcome?.status, "done", outcome?.message);
    return `correct the record number of ${nameOf(file)} through ${way.name}`;
  }),

  // The clerk corrects the file in place, or saves the correction under a new name and names the old file's proof.
  defineRequest(7, { inPlace: oneIn(2), store: oneIn(3) }, (world, old, choices, way) => {
    if (old.proofOf === undefined) return undefined;
    const file = choices.inPlace ? old : addFile(world, newPath(world), addVersion(world));
    return async () => {
      const { version } = file;
      const target = old.proofOf;
      if (target === undefined || world.files.get(file.path) !== file) return undefined;
      const number = readNumber(world, readProofBeside(old.path));
      const request = { supersedes: `${old.path}.proof`, store: choices.store };
      const outcome = (await way.notarize([file.path], request)).get(file.path) as Outcome;

      if (isPlainReplacement(world, old, version))
        assert.equal(outcome.status, "done", `${nameOf(file)}: ${outcome.message}`);
      if (outcome.status !== "refused") {
        noteReplacement(world, old, file, number);
        noteStored(version, outcome, { ...request, subject: number });
      }
      return `notarize ${nameOf(file)} in place of ${target.name} ${describe(way, { store: choices.store }, outcome)}`;
    };
  }),

  defineRequest(4, {}, (world, { version }) => async () => {
    if (version.storage !== "stored") return undefined;
    for (const { id, state } of await listObjects(world, version)) {
      if (state === "erased") continue;
      const args = ["vault", "erase", id, "--order", "order 12", "--purpose", "expunged", "--yes"];
      assert.equal((await runForOutcomes(world.site, args)).get("")?.status, "done");
    }
    Object.assign(version, { storage: "erased", sentObjects: new Map(), otherIssuersObject: undefined });
    return `erase ${version.name}`;
  }),
];

/** Whether a new version takes the place of a file's only entry, which leaves no reason for a refusal. */
function isPlainReplacement(world: World, old: ModelFile, version: Version): boolean {
  const { state, copies, hasReplacedItself } = old.proofOf as Version;
  const hasOneEntry = state === "in force" && copies.length === 1 && !hasReplacedItself;
  return version.state === "unregistered" && listVersionsAt(world, old).length === 1 && hasOneEntry;
}

/** Starts each request at the next server, without waiting for the others. */
const sendAtOnce = <Result>({ site }: World, sends: readonly (() => Promise<Result>)[]): Promise<Result[]> =>
  Promise.all(
    sends.map((send, position) => {
      site.chooseServer(position);
      return send();
    }),
  );

const optionsOf = ({ site, issuer }: World) => ({ ...site.options(), ...issuer.credential });
const toNothing = async (error: unknown): Promise<undefined> => void (await toRefusal(error));

const simultaneousEvents = [
  // Two clerks correct one document, and perhaps a third clerk revokes it.
  defineEvent(3, { store: oneIn(2), revokes: oneIn(2) }, async (world: World, { store, revokes }) => {
    const [target, ...rivals] = [addVersion(world), addVersion(world), addVersion(world)] as const;
    const subject = `${world.id}-${world.versions.length}-contested`;
    const { proof } = await notarize(target.bytes, { ...optionsOf(world), subject });
    noteProof(target, proof, subject, false);

    const replaceWith = ({ bytes }: Version) =>
      notarize(bytes, { ...optionsOf(world), store, supersedes: { proof, reason } }).catch(toNothing);
    const revocations = revokes ? [() => revoke(proof, { ...optionsOf(world), reason }).catch(toNothing)] : [];
    const results = await sendAtOnce<{ readonly index?: number; readonly proof?: Uint8Array } | undefined>(world, [
      ...rivals.map((rival) => () => replaceWith(rival)),
      ...revocations,
    ]);

    withdraw(target);
    const winners = rivals.filter((_, position) => results[position] !== undefined);
    assert.ok(winners.length <= 1, `${target.name} has two successors`);
    assert.ok(winners.length === 1 || results[2], "all requests were refused");
    for (const winner of winners) {
      const replacement = results[rivals.indexOf(winner)];
      assert.ok((results[2]?.index ?? Infinity) > Number(replacement?.index), "a revoked entry was replaced");
      noteProof(winner, replacement?.proof as Uint8Array, subject, false);
      if (store) winner.storage = "stored";
    }
    return `replace ${target.name} twice at once ${describe({ name: "the library" }, { store, revokes })}`;
  }),

  // Two programs store at the same moment: one file for one record, two files for one record, or one file for two records.
  defineEvent(4, { pairing: anyOne, sender: anyOne }, async (world: World, choices) => {
    const pairing = pick(["one file for two records", "two files for one record", "one file twice"], choices.pairing);
    const storers = world.issuer.senders.filter(({ options }) => options.includes("store"));
    const sender = pick(storers, choices.sender) as Sender;
    const version = addVersion(world);
    const first = { version, request: { subject: `${world.id}-${world.versions.length}-new`, store: true } };
    const second = { version, request: { ...first.request } };
    if (pairing === "two files for one record") second.version = addVersion(world);
    if (pairing === "one file for two records") second.request.subject += "-too";

    const sends = [first, second].map((each) => async () => ({
      ...each,
      sent: await sender.send(each.version.bytes, each.request),
    }));
    const results = await sendAtOnce(world, sends);

    const refusals = results.flatMap(({ sent }) => (sent.proof === undefined ? [sent.message] : []));
    assert.equal(refusals.length, second.version === version ? 0 : 1, `storing ${pairing}, refused were: ${refusals}`);
    for (const { version, sent, request } of results) noteSent(world, version, sent, request);
    return `store ${pairing} at once (${version.name}) through ${sender.name}`;
  }),
];

const otherIssuersChoices = { version: anyOne, isSameNumber: oneIn(2), store: oneIn(2), revokes: oneIn(2) };

const otherEvents = [
  defineEvent(4, { server: anyOne }, async (world: World, { server }) => {
    world.site.chooseServer(server);
    return (await world.lastRequest?.())?.replace(/^/, "again, ");
  }),

  // Another office files the same form, under a number of its own or under the same number.
  defineEvent(3, otherIssuersChoices, async (world: World, choices) => {
    const version = pick(world.versions, choices.version) as Version;
    if (version.otherIssuersCopy !== undefined) return undefined;
    const options = { ...world.site.options(), token: world.otherIssuerToken };
    const subject = (choices.isSameNumber ? version.number : undefined) ?? `other-${world.id}-${version.name}`;
    const store = choices.store && version.storage !== "erased";
    const { proof, object } = await notarize(version.bytes, { ...options, subject, store, addPage: true });
    if (choices.revokes) await revoke(proof, { ...options, reason });

    version.otherIssuersCopy = { bytes: version.bytes, proof, isInForce: !choices.revokes };
    version.otherIssuersObject = object;
    if (object !== undefined) version.storedNumbers.set(object, subject);
    return `another issuer ${store ? "stores" : "notarizes"} ${choices.revokes ? "and revokes " : ""}${version.name}`;
  }),

  defineEvent(1, {}, async ({ site }: World) => {
    await site.restart();
    return "restart the server";
  }),
];

/** Verifying is the costly part, so an expectation is checked again only once the log has grown or the server changed. */
async function checkPromises(world: World): Promise<void> {
  const { site } = world;
  await tryWhatIsForbidden(world);
  const { treeSize } = await createNotaryClient({ url: site.url() }).status();

  const dueVersions = world.versions.filter(({ name, state, storage, copies }) =>
    isFirstTime(world, JSON.stringify([name, state, storage, copies.length, treeSize, site.url()])),
  );
  const checks = dueVersions.flatMap((version) => [checkStanding(world, version), checkStorage(world, version)]);
  for (const result of await Promise.allSettled(checks)) if (result.status === "rejected") throw result.reason;
}

async function checkStanding({ site }: World, version: Version): Promise<void> {
  const { bytes, state, otherIssuersCopy } = version;
  const copies = new Map(version.copies.map((copy, position) => [`copy ${position + 1}`, copy]));
  if (otherIssuersCopy !== undefined) copies.set("the other issuer's copy", otherIssuersCopy);
  else if (state !== "unregistered") copies.set("the bare file", { bytes, isInForce: state === "in force" });

  for (const [name, { bytes, isInForce, ...proof }] of copies) {
    const { standing } = await verifyFile(bytes, { ...site.options(), ...proof });
    assert.equal(standing.state, isInForce ? "in_force" : "ended", `${name} of ${version.name} is ${standing.state}`);
  }
}

async function checkStorage(world: World, version: Version): Promise<void> {
  const objects = (await listObjects(world, version)).filter(({ state }) => state === "whole");
  const isStored = objects.some(({ id }) => id !== version.otherIssuersObject);
  assert.equal(isStored, version.storage === "stored", `${version.name} should be ${version.storage}`);
  for (const { id, subject } of objects)
    assert.equal(subject, version.storedNumbers.get(id) ?? subject, `${version.name} is stored under another number`);
  const entries = new Set(objects.map(({ entryIndex }) => entryIndex));
  assert.equal(entries.size, objects.length, `${version.name} is stored twice for one entry`);
}

async function createIssuer(site: Site, kind: "key" | "token"): Promise<Issuer> {
  if (kind === "token") {
    const credential = { token: await site.addToken("Permits") };
    const senders = createTokenSenders(site, credential.token);
    return { credential, ways: [createLibraryWay(site, credential)], senders };
  }

  // The command creates its key when it first signs.
  assert.equal((await run(["notarize", "-", ...site.args()], { ...site, input: "the first file" })).code, 0);
  const key = await loadKey(undefined, { data: site.data });
  const credential = { key, token: await site.addToken("Scanner", "creator") };
  const command = createCommandWay({ ...site, env: { ATTESTRY_TOKEN: credential.token } });
  const ways = [createLibraryWay(site, credential), command, command];
  return { credential, ways, senders: createKeySenders(site, credential) };
}

const postgres = postgresForTests();
const sites = [
  { name: "one server", stories: 32, raceFactor: 1, skip: false, createDatabase: async () => undefined },
  {
    name: "two servers",
    stories: 12,
    // Requests at the same moment are what a second server changes, and its few stories must include them.
    raceFactor: 4,
    skip: postgres.skip ?? (runs(32) < 4 && "npm run test:full runs it"),
    createDatabase: async () => (await postgres.server()).createDatabase(),
  },
];

for (const kind of ["key", "token"] as const)
  for (const { name, stories, raceFactor, skip, createDatabase } of sites)
    test(`with a ${kind} and ${name}, every way in keeps the promises about files`, { skip }, async (t) => {
      const site = await startSite(t, await createDatabase());
      const [issuer, otherIssuerToken] = [await createIssuer(site, kind), await site.addToken("Licenses")];
      const races = simultaneousEvents.map((event) => ({ ...event, weight: event.weight * raceFactor }));
      let storyCount = 0;

      await testPromises<World>({
        events: [...fileEvents, ...requests, ...races, ...otherEvents],
        // Each story begins with a stored file and a file that is only notarized, since most events need a proof.
        async startStory() {
          const id = `story${++storyCount}`;
          const surroundings = { site, issuer, otherIssuerToken, folder: join(site.home, id) };
          const world = { ...createModel(id), ...surroundings, nameCount: 0, checked: new Set<string>() };
          const file = addFile(world, newPath(world), addVersion(world));
          const subject = chooseNumber(world, file.version, storyCount % 2 === 0);
          await notarizeFile(world, issuer.ways.at(-1) as Way, file, { subject, store: true });
          const unstored = addFile(world, newPath(world), addVersion(world));
          await notarizeFile(world, issuer.ways[0] as Way, unstored, { subject: `${id}-unstored` });
          return world;
        },
        checkPromises,
        stories,
        maxEvents: isFullDepth() ? 60 : 24,
      });
    });
