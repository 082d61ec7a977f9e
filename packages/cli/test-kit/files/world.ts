/** One story of the model-based test of files: its issuer, its folder, and what each answer must agree with. */
import assert from "node:assert/strict";
import { mkdirSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { parseProofFile } from "@attestry/core";
import {
  addVersion,
  isNumberTaken,
  listVersionsAt,
  type Model,
  type ModelFile,
  noteProof,
  noteProofBeside,
  type Version,
  withdraw,
} from "./model.ts";
import type { Sender } from "./senders.ts";
import type { Site } from "./site.ts";
import { type Credential, type NotarizeRequest, type Outcome, readProofBeside, type Way } from "./ways.ts";

/** One issuer, with all the ways in that its key or its token opens. */
export interface Issuer {
  readonly credential: Credential;
  readonly ways: readonly Way[];
  readonly senders: readonly Sender[];
}

export interface World extends Model {
  readonly site: Site;
  readonly issuer: Issuer;
  readonly otherIssuerToken: string;
  readonly folder: string;
  nameCount: number;
  /** What need not be done or checked again in this story. */
  readonly checked: Set<string>;
  lastRequest?: () => Promise<string | undefined>;
}

export const isFirstTime = ({ checked }: World, key: string): boolean => checked.size < checked.add(key).size;
export const newPath = (world: World, folder = world.folder) => join(folder, `file-${++world.nameCount}.pdf`);
export const nameOf = ({ path, version }: ModelFile) => `${basename(path)} (${version.name})`;

/** Writes a file that no later event chooses. */
export function writeOutside(path: string, version: Version): ModelFile {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, version.bytes);
  return { path, version, proofOf: undefined };
}

export function addFile(world: World, path: string, version: Version, proofOf?: Version): ModelFile {
  world.files.set(path, { ...writeOutside(path, version), proofOf });
  return world.files.get(path) as ModelFile;
}

/** Saves a new version over the file. Some programs then restore the file's time. */
export function editFile(world: World, { path, proofOf }: ModelFile, keepsTime: boolean): string {
  const { atime, mtime } = statSync(path);
  const edited = addFile(world, path, addVersion(world), proofOf);
  if (keepsTime) utimesSync(path, atime, mtime);
  return `edit ${nameOf(edited)}${keepsTime ? " and keep its time" : ""}`;
}

/** The number that a clerk gives the version. Two versions share each number, as the pages of one case do. */
export function chooseNumber(world: World, version: Version, isNumbered: boolean): string | undefined {
  if (version.state !== "unregistered") return version.number;
  return isNumbered ? `${world.id}-${world.versions.indexOf(version) >> 1}` : undefined;
}

/** The record number that a proof shows. Every number of a story starts with the story's id. */
export function readNumber({ id }: World, proof: Uint8Array): string | undefined {
  const { subject } = parseProofFile(proof).statement;
  return subject.startsWith(`${id}-`) ? subject : undefined;
}

/** Whether the server has no reason to refuse the request. */
export function isOrdinary(world: World, version: Version, request: NotarizeRequest): boolean {
  const isBarred = version.state === "withdrawn" || (request.store && version.storage === "erased");
  return (!isBarred || !!request.revive) && (!isNumberTaken(world, version, request.subject) || !!request.addPage);
}

/** Checks a new proof against its request, and updates the model. */
export function noteNotarized(world: World, version: Version, proof: Uint8Array, request: NotarizeRequest): void {
  const number = readNumber(world, proof);
  if (request.subject !== undefined) assert.equal(number, request.subject, `${version.name} got another number`);
  if (!request.addPage && (version.state !== "withdrawn" || request.revive))
    assert.ok(!isNumberTaken(world, version, number), `${version.name} became a second file under ${number}`);
  noteProof(version, proof, number, !!request.revive);
}

export function noteStored(version: Version, { object }: Outcome, request: NotarizeRequest): void {
  if (request.store) assert.ok(object, `${version.name} was not stored`);
  if (object === undefined) return;
  assert.ok(version.storage !== "erased" || request.revive, `${version.name} was erased, but is reported as stored`);
  assert.notEqual(object, version.otherIssuersObject, `${version.name} was answered with another issuer's file`);
  if (request.subject !== undefined) {
    const number = version.storedNumbers.getOrInsert(object, request.subject);
    assert.equal(number, request.subject, `${version.name} was answered with another record's file`);
  }
  version.storage = "stored";
}

/** Updates the model after a request to notarize files, and checks that ordinary work was done. */
export async function notarizeFiles(
  world: World,
  files: readonly ModelFile[],
  request: NotarizeRequest,
  send: () => Promise<Map<string, Outcome>>,
): Promise<Map<string, Outcome>> {
  const earlierNumbers = files.map(({ path, proofOf }) => proofOf && readNumber(world, readProofBeside(path)));
  const outcomes = await send();

  for (const [position, file] of files.entries()) {
    const { version, proofOf, path } = file;
    const outcome = outcomes.get(path) ?? { status: "already" };
    const subject = request.subject ?? earlierNumbers[position];
    const keepsNumber = subject === (earlierNumbers[position] ?? subject);
    if (
      (proofOf === undefined || (request.force && keepsNumber)) &&
      isOrdinary(world, version, { ...request, subject })
    )
      assert.notEqual(outcome.status, "refused", `${nameOf(file)} was refused: ${outcome.message}`);
    if (outcome.status === "refused") continue;

    const isChanged = proofOf !== undefined && proofOf !== version;
    assert.ok(!isChanged || request.force || request.revive, `the change of ${nameOf(file)} raised no alarm`);
    if (outcome.status === "done" && !version.copies.some(({ proof }) => isProofBeside(path, proof))) {
      assert.ok(keepsNumber || request.revive, `${nameOf(file)} lost its record number`);
      noteNotarized(world, version, readProofBeside(path), { ...request, subject });
    }
    if (outcome.status === "done") noteProofBeside(world, file);
    assert.equal(file.proofOf, version, `${nameOf(file)} got no proof`);
    noteStored(version, outcome, { ...request, subject });
  }
  return outcomes;
}

const isProofBeside = (path: string, proof: Uint8Array | undefined): boolean =>
  proof !== undefined && Buffer.compare(entryOf(proof), entryOf(readProofBeside(path))) === 0;

const entryOf = (proof: Uint8Array): Uint8Array => parseProofFile(proof).statement.entry;

/** Updates the model after `file` has replaced the version whose proof lay beside `old`. */
export function noteReplacement(
  world: World,
  old: ModelFile,
  file: ModelFile,
  earlierNumber: string | undefined,
): void {
  const { version } = file;
  const target = old.proofOf as Version;
  const successor = target === version ? version : (target.successor ?? version);
  assert.ok(successor === version, `${target.name} has two successors: ${successor.name} and ${version.name}`);

  // Declaring a file its own replacement may end its earlier proofs, or leave them.
  if (target === version) Object.assign(version, { copies: [], sentObjects: new Map(), hasReplacedItself: true });
  for (const earlier of listVersionsAt(world, old)) {
    if (earlier === version) continue;
    if (earlier.state === "in force") earlier.successor = version;
    withdraw(earlier);
  }

  const proof = readProofBeside(file.path);
  const number = readNumber(world, proof);
  if (earlierNumber !== undefined)
    assert.equal(number, earlierNumber, `${version.name} lost the record number of ${target.name}`);
  noteProof(version, proof, number, false);
  noteProofBeside(world, file);
}
