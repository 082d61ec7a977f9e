// The promises about files (docs/reference/promises.md), tried on random stories of a clerk's day.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { copyFileSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { test } from "node:test";
import { createNotaryClient, createVaultClient } from "@attestry/core/client";
import { anyOne, defineEvent, oneIn, pick, testPromises } from "../../../core/test-kit/promises.ts";
import {
  addVersion,
  createModel,
  listVersionsAt,
  type Model,
  type ModelFile,
  noteProof,
  type Version,
  withdraw,
} from "../../test-kit/files/model.ts";
import {
  createKeySigner,
  createTokenSigner,
  type NotarizeRequest,
  type Outcome,
  readProofBeside,
  runForOutcomes,
  type Signer,
} from "../../test-kit/files/signers.ts";
import { runJson, startNotary, startSuite } from "../../test-kit/program.ts";
import { notarize, verifyFile } from "../library/index.ts";

const { suite, home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const site = { home, notary };
const addToken = async (name: string): Promise<string> =>
  (await runJson(["token", "add", name, "--role", "issuer", ...notaryArgs], { home })).values[0].token;
const [token, otherIssuerToken] = [await addToken("Permits"), await addToken("Licenses")];

const atServer = () => ({ server: site.notary.url, data: notary.data });
const openVault = () =>
  createVaultClient({ url: site.notary.url, token: readFileSync(join(notary.data, "admin.token"), "utf8").trim() });
const listObjects = async ({ bytes }: Version) =>
  (await openVault().find({ hash: createHash("sha256").update(bytes).digest() })).objects;

interface World extends Model {
  readonly signer: Signer;
  readonly folder: string;
  nameCount: number;
  readonly checked: Set<string>;
  lastRequest?: () => Promise<string | undefined>;
}

const newPath = (world: World, folder = world.folder) => join(folder, `file-${++world.nameCount}.pdf`);
const nameOf = ({ path, version }: ModelFile) => `${basename(path)} (${version.name})`;
const describe = (request: object, outcome?: Outcome) =>
  `${Object.entries(request).flatMap(([name, value]) => (value ? ` --${name}` : []))}: ${outcome?.status ?? ""}`;

function addFile(world: World, path: string, version: Version, proofOf?: Version): ModelFile {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, version.bytes);
  world.files.set(path, { path, version, proofOf });
  return world.files.get(path) as ModelFile;
}

/** An event that needs a file. The event "repeat" can send the same request again. */
const defineRequest = <Choices>(
  weight: number,
  choices: Parameters<typeof defineEvent<World, Choices>>[1],
  prepare: (world: World, file: ModelFile, choices: Choices) => World["lastRequest"],
) =>
  defineEvent(weight, { ...choices, file: anyOne }, (world: World, chosen) => {
    const file = pick(world.files.values(), chosen.file as number);
    const request = file && prepare(world, file, chosen as Choices);
    if (file === undefined || request === undefined) return undefined;
    world.lastRequest = async () => (world.files.get(file.path) === file ? request() : undefined);
    return request();
  });

/** Updates the model after a request to notarize files, and checks that ordinary work was done. */
function noteOutcomes(world: World, files: ModelFile[], outcomes: Map<string, Outcome>, request: NotarizeRequest) {
  for (const file of files) {
    const { version, proofOf } = file;
    const { status, message, isStored } = outcomes.get(file.path) ?? { status: "already" };
    const isBarred = version.state === "withdrawn" || (request.store && version.storage === "erased");
    if (request.force || (proofOf === undefined && !isBarred))
      assert.notEqual(status, "refused", `${nameOf(file)} was refused: ${message}`);
    if (status === "refused") continue;

    if (version.state === "unregistered" || request.force) version.number ??= request.subject;
    const proof = readProofBeside(file.path);
    if (status === "done" && (proofOf !== version || request.force)) noteProof(world, file, proof, !!request.force);
    if (proofOf === undefined) assert.equal(file.proofOf, version, `${nameOf(file)} got no proof`);

    if (!isStored) continue;
    assert.ok(version.storage !== "erased" || request.force, `${nameOf(file)} was erased, but is reported as stored`);
    version.storage = "stored";
  }
}

/** Each story begins with a notarized file, since most events need one. */
async function startWithProof(world: World, subject: string | undefined): Promise<void> {
  const file = addFile(world, newPath(world), addVersion(world));
  const request = { subject, store: world.signer.hasKey };
  noteOutcomes(world, [file], await world.signer.notarize([file.path], request), request);
}

const fileEvents = [
  defineEvent(2, {}, (world: World) => `create ${nameOf(addFile(world, newPath(world), addVersion(world)))}`),

  defineEvent(4, { file: anyOne }, (world: World, choices) => {
    const file = pick(world.files.values(), choices.file);
    return file && `edit ${nameOf(addFile(world, file.path, addVersion(world), file.proofOf))}`;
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

const requests = [
  defineRequest(6, { subject: oneIn(2), store: oneIn(2), force: oneIn(4) }, (world, file, choices) => async () => {
    const { version } = file;
    // Two records share each number, as the pages of one case do.
    const newNumber = choices.subject ? `${world.id}-${world.versions.indexOf(version) >> 1}` : undefined;
    const subject = version.state === "unregistered" ? newNumber : version.number;
    const request = { subject, store: choices.store && world.signer.hasKey, force: choices.force };
    const outcomes = await world.signer.notarize([file.path], request);
    noteOutcomes(world, [file], outcomes, request);
    return `notarize ${nameOf(file)}${describe(request, outcomes.get(file.path))}`;
  }),

  defineRequest(8, { store: oneIn(2) }, (world, _file, choices) => async () => {
    const files = [...world.files.values()];
    const request = { store: choices.store && world.signer.hasKey };
    const paths = world.signer.hasKey ? [world.folder] : [...world.files.keys()];
    noteOutcomes(world, files, await world.signer.notarize(paths, request), request);
    return `notarize the folder${describe(request)}`;
  }),

  defineRequest(2, {}, (world) => async () => {
    if (!world.signer.hasKey) return undefined;
    const outcomes = await runForOutcomes(site, ["watch", world.folder, "--once", "--settle", "1"]);
    noteOutcomes(world, [...world.files.values()], outcomes, {});
    return "watch the folder";
  }),

  defineRequest(3, { printAddress: oneIn(2) }, (world, file, { printAddress }) => async () => {
    const { version } = file;
    if (version.state === "unregistered") return undefined;
    const out = newPath(world, `${world.folder}-sealed`);
    const outcome = await world.signer.seal(file.path, out, { subject: version.number, printAddress });
    if (version.state === "in force" && !version.hasReplacedItself)
      assert.equal(outcome.status, "done", `${nameOf(file)}: ${outcome.message}`);
    if (outcome.status === "done")
      version.copies.push({ bytes: readFileSync(out), isInForce: version.state === "in force" });
    return `seal ${nameOf(file)}${describe({ printAddress }, outcome)}`;
  }),

  defineRequest(6, { all: oneIn(3) }, (world, file, { all }) => async () => {
    if (file.proofOf === undefined) return undefined;
    const outcome = await world.signer.revoke(file.path, all ? "all" : undefined);
    const versions = new Set([...listVersionsAt(world, file), file.version]);
    if (all && file.proofOf === file.version)
      assert.equal(outcome.status, "done", `${nameOf(file)}: ${outcome.message}`);
    if (outcome.status === "done") versions.forEach(withdraw);
    return `revoke ${nameOf(file)}${describe({ all }, outcome)}`;
  }),

  // The clerk mistypes a new file's number, notarizes the file again, and revokes only the first entry.
  defineEvent(2, {}, async (world: World) => {
    const file = addFile(world, newPath(world), addVersion(world));
    const { path, version } = file;
    await world.signer.notarize([path], { subject: `${world.id}-mistyped` });
    const proof = readProofBeside(path);

    const request = { subject: `${world.id}-${world.versions.length}-corrected`, force: true };
    noteOutcomes(world, [file], await world.signer.notarize([path], request), request);
    assert.equal((await world.signer.revoke(`${path}.proof.1`, "only")).status, "done");
    version.copies.push({ bytes: version.bytes, proof, isInForce: false });
    world.earlierVersions.set(path, new Set([version])); // the first proof stays there, even if the second is lost
    return `correct the record number of ${nameOf(file)}`;
  }),

  // The clerk corrects the file in place, or saves the correction under a new name and names the old file's proof.
  defineRequest(7, { inPlace: oneIn(2), store: oneIn(4) }, (world, old, choices) => {
    if (old.proofOf === undefined) return undefined;
    const file = choices.inPlace ? old : addFile(world, newPath(world), addVersion(world));
    return async () => {
      const { version } = file;
      const replaced = listVersionsAt(world, old).filter((earlier) => earlier !== version);
      const target = old.proofOf;
      if (target === undefined || world.files.get(file.path) !== file) return undefined;
      const request = { supersedes: `${old.path}.proof`, store: choices.store && world.signer.hasKey };
      const outcome = (await world.signer.notarize([file.path], request)).get(file.path) as Outcome;
      const description = `notarize ${nameOf(file)} in place of ${target.name}${describe(request, outcome)}`;

      const isOrdinary = version.state === "unregistered" && replaced.length === 1 && target.copies.length === 1;
      if (isOrdinary && target.state === "in force" && !target.hasReplacedItself)
        assert.equal(outcome.status, "done", `${nameOf(file)}: ${outcome.message}`);
      if (outcome.status === "refused") return description;

      const successor = target === version ? version : (target.successor ?? version);
      assert.ok(successor === version, `${target.name} has two successors: ${successor.name} and ${version.name}`);
      // Declaring a file its own replacement may end its earlier proofs, or leave them.
      if (target === version) Object.assign(version, { copies: [], hasReplacedItself: true });
      if (target !== version) version.number = target.number ?? version.number;
      for (const earlier of replaced) {
        if (earlier.state === "in force") earlier.successor = version;
        withdraw(earlier);
      }
      noteProof(world, file, readProofBeside(file.path), false);
      if (outcome.isStored) {
        assert.notEqual(version.storage, "erased", `${nameOf(file)} was erased, but is reported as stored`);
        version.storage = "stored";
      }
      if (target.number === undefined || target === version) return description;
      const { statement } = await verifyFile(file.path, atServer());
      assert.equal(statement?.subject, target.number, `${version.name} lost the record number of ${target.name}`);
      return description;
    };
  }),

  defineRequest(4, {}, (_world, { version }) => async () => {
    if (version.storage !== "stored") return undefined;
    for (const { id, state } of await listObjects(version)) {
      if (state === "erased") continue;
      const args = ["vault", "erase", id, "--order", "order 12", "--purpose", "expunged", "--yes"];
      assert.equal((await runForOutcomes(site, args)).get("")?.status, "done");
    }
    version.storage = "erased";
    return `erase ${version.name}`;
  }),
];

const otherEvents = [
  defineEvent(3, {}, async (world: World) => (await world.lastRequest?.())?.replace(/^/, "again, ")),

  defineEvent(1, { version: anyOne }, async (world: World, choices) => {
    const version = pick(world.versions, choices.version);
    if (version?.state !== "withdrawn") return undefined;
    const { proof } = await notarize(version.bytes, { ...atServer(), token: otherIssuerToken });
    assert.equal((await verifyFile(version.bytes, { ...atServer(), proof })).standing.state, "in_force");
    return `another issuer notarizes ${version.name}`;
  }),

  defineEvent(1, {}, async (world: World) => {
    if (world.versions.every(({ state }) => state === "unregistered")) return undefined;
    await site.notary.stop();
    site.notary = await startNotary(suite, home, ["--no-ledger"]);
    return "restart the server";
  }),
];

/** Verifying is the costly part, so an expectation is checked again only once the log has grown or the server restarted. */
async function checkPromises(world: World): Promise<void> {
  const { treeSize } = await createNotaryClient({ url: site.notary.url }).status();
  const isNew = (expectation: string) => {
    const count = world.checked.size;
    return world.checked.add(`${expectation} ${treeSize} ${site.notary.url}`).size > count;
  };

  for (const version of world.versions.filter(({ state }) => state !== "unregistered")) {
    const bareFile = { bytes: version.bytes, isInForce: version.state === "in force" };
    for (const [position, { bytes, isInForce, ...proof }] of [bareFile, ...version.copies].entries()) {
      const name = position === 0 ? `${version.name}, without a proof,` : `copy ${position} of ${version.name}`;
      if (!isNew(`${name} ${isInForce}`)) continue;
      const { standing } = await verifyFile(bytes, { ...atServer(), ...proof });
      assert.equal(standing.state, isInForce ? "in_force" : "ended", `${name} is ${standing.state}`);
    }

    if (version.storage === "none") continue;
    const isKept = (await listObjects(version)).some(({ state }) => state === "whole");
    assert.equal(isKept, version.storage === "stored", `${version.name} should be ${version.storage}`);
  }
}

const signers = { key: createKeySigner(site), token: createTokenSigner(site, token) };
let storyCount = 0;

for (const [name, signer] of Object.entries(signers))
  test(`with a ${name}, a withdrawn file stays withdrawn, and an erased file stays erased`, () =>
    testPromises<World>({
      events: [...fileEvents, ...requests, ...otherEvents],
      async startStory() {
        const id = `story${++storyCount}`;
        const world = { ...createModel(id), signer, folder: join(home, id), nameCount: 0, checked: new Set<string>() };
        await startWithProof(world, storyCount % 2 === 0 ? `${id}-0` : undefined);
        return world;
      },
      checkPromises,
      stories: 60,
      maxEvents: 40,
    }));
