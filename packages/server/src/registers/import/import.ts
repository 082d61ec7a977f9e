/**
 * Imports records from an older register. The notary opens each as the register's keeper, with the rules' import step
 * and without examining it. Records that already exist are not opened again.
 */

import { setImmediate } from "node:timers/promises";
import { AttestryError, encodeHex, isAttestryError, sha256, tidyText } from "@attestry/core";
import type { OldHolder, OldRecord } from "@attestry/core/client";
import {
  type Change,
  current,
  encodeRegisteredStep,
  encodeStep,
  type Hash,
  type Holder,
  nameFieldOf,
  type Party,
  partyField,
  type RecordState,
  type Rules,
  type Step,
  signApproval,
} from "@attestry/core/register";
import { createEvaluator, type Evaluator } from "../applications/evaluator.ts";
import { findFault, findImportedFault } from "../fields/form.ts";
import { openNames } from "../records/describe.ts";
import type { Secrets } from "../secrets/secrets.ts";
import type { NewStep } from "../state/changes.ts";
import type { ReadContext, RegisterContext, Transaction } from "../state/context.ts";
import { takeOver } from "../state/imported.ts";
import type { CheckedSecrets } from "../state/values.ts";
import type { Secret } from "../store.ts";
import { type SealValue, sealAhead } from "./seal-ahead.ts";
import { isSameRecord, oldRecordOf, parseEnd } from "./table-record.ts";

export interface ImportOptions {
  readonly records: readonly OldRecord[];
  /** SHA-256 of the source file, which is the steps' supporting document. */
  readonly source?: Hash | undefined;
  /** Reports the outcome for each record without changing anything. */
  readonly dryRun?: boolean | undefined;
  /** Called with the number of records about to be opened; if it rejects, none is opened. */
  readonly announce?: ((count: number) => Promise<void>) | undefined;
}

export interface Imported {
  readonly imported: number;
  /** The number of records that are already in the register with the same content. */
  readonly unchanged: number;
  readonly refused: readonly RefusedRecord[];
}

export interface RefusedRecord {
  /** The record's position in the input. */
  readonly at: number;
  readonly number: string;
  /** One of the engine's reasons, or `EXISTS`. */
  readonly reason: string;
  readonly why: string;
}

/** How many records are decided before yielding to the event loop: about twenty milliseconds of work. */
const atOnce = 100;
/** Records that are read and encrypted together. */
const pieceLength = 500;
/** Records that go into the log together. A commit rewrites whole pages of the indexes, so larger ones cost less. */
const commitLength = 1000;
/** For fewer records, starting the thread that encrypts takes longer than it saves. */
const fewestSealedAhead = 1000;

interface Opened {
  readonly step: Uint8Array;
  readonly number: number;
  readonly after: readonly RecordState[];
  readonly secrets: readonly Secret[];
}

/**
 * @throws NOT_FOUND for a register that is unknown or allows no imports, and the errors of `RegisterContext.transact`
 */
export function importRecords(context: RegisterContext, register: string, options: ImportOptions): Promise<Imported> {
  return context.transact(async (tx) => {
    const { records, dryRun = false } = options;
    const { rules } = dryRun ? tx.rules.current(register) : await tx.beginRegister(register);
    if (rules.steps[takeOver] === undefined)
      throw new AttestryError("NOT_FOUND", `The register "${register}" does not import records from older registers.`);
    const secrets = await tx.secrets();
    const evaluator = createEvaluator(tx, rules);
    const last = (await tx.nextNumber(register)) - 1;
    const open = createOpener(tx, { rules, evaluator, secrets, source: options.source, last });
    const [opened, refused]: [Opened[], RefusedRecord[]] = [[], []];
    let unchanged = 0;
    for (const { from, names, sealing } of await preparePieces(evaluator, secrets, records)) {
      const sealerOf = await sealing;
      for (const [offset, record] of records.slice(from, from + pieceLength).entries()) {
        if (offset % atOnce === atOnce - 1) await setImmediate(); // lets other requests run
        const known = await evaluator.read(record.number);
        const holding = known && current(known, tx.now());
        if (holding !== undefined && isSameRecord(record, oldRecordOf(holding, names(holding)))) {
          unchanged += 1;
          continue;
        }
        const result = known === undefined ? await open(record, sealerOf(record)) : existing(known);
        if ("why" in result) refused.push({ at: from + offset, number: record.number, ...result });
        else opened.push(result);
      }
    }
    if (!dryRun && opened.length > 0) {
      await options.announce?.(opened.length);
      await registerAll(tx, register, opened);
    }
    return { imported: opened.length, unchanged, refused };
  });
}

/** The data that is needed to decide `pieceLength` records. */
interface Piece {
  /** The position of its first record. */
  readonly from: number;
  /** The names stored for those of the piece's records that already exist. */
  readonly names: Awaited<ReturnType<typeof openNames>>;
  readonly sealing: ReturnType<typeof sealAhead>;
}

/** Reads the records that exist, a piece at a time, and starts to encrypt the values of the others. */
async function preparePieces(evaluator: Evaluator, secrets: Secrets, records: readonly OldRecord[]): Promise<Piece[]> {
  const pieces: Piece[] = [];
  for (let from = 0; from < records.length; from += pieceLength) {
    if (from > 0) await setImmediate(); // lets other requests run
    const some = records.slice(from, from + pieceLength);
    const numbers = some.map(({ number }) => number);
    const parcels = some.flatMap(({ parcels = [] }) => parcels.map(({ number }) => number));
    await evaluator.expect(numbers, parcels);
    const known = await Promise.all(numbers.map((number) => evaluator.read(number)));
    const existing = known.filter((record) => record !== undefined);
    const ahead = records.length < fewestSealedAhead ? [] : some.filter((_, at) => known[at] === undefined);
    const sealing = sealAhead(secrets, ahead);
    sealing.catch(() => {}); // awaited when the piece is decided
    pieces.push({ from, names: await openNames(secrets, existing), sealing });
  }
  return pieces;
}

type Refusal = Omit<RefusedRecord, "at" | "number">;

interface OpenerContext {
  readonly rules: Rules;
  readonly evaluator: Evaluator;
  readonly secrets: CheckedSecrets;
  readonly source: Hash | undefined;
  /** The highest application number. */
  readonly last: number;
}

function createOpener(
  { notaryParty, now }: ReadContext,
  { rules, evaluator, secrets, source, last }: OpenerContext,
): (record: OldRecord, seal: SealValue) => Promise<Opened | Refusal> {
  const { register } = rules;
  const opensAs = rules.steps[takeOver]?.to;
  const keyNames = new Map<Party, Secret>();
  return async ({ number, state = opensAs, holders, parcels, entries = [], fields = {} }, seal) => {
    if (state !== opensAs)
      return { reason: "STATE", why: `it is ${state}; only records that are ${opensAs} are imported` };
    const fault =
      findFault(
        [number],
        Object.entries(fields).map(([field, value]) => ({ field, value })),
        parcels,
      ) ?? findImportedFault(rules, fields, now());
    if (fault !== undefined) return { reason: "CHANGE", why: fault };
    const sealed: Secret[] = [];
    const change: Change[] = [];
    const addValue = (field: string, value: string): Hash => {
      const { digest, secret } = seal(field, value);
      sealed.push(secret);
      return digest;
    };
    const named = new Map<Party, string>();
    /**
     * A holder with a key is identified by the key, and their name is stored for it. Others get a hash of their name.
     */
    const partyOf = ({ name, key }: Pick<OldHolder, "name" | "key">): Party | undefined => {
      if (key === undefined) return name === undefined ? undefined : addValue(partyField, name);
      if (name !== undefined && !named.has(key)) {
        named.set(key, tidyText(name));
        const field = nameFieldOf(key);
        change.push({ verb: "set", field, digest: addValue(field, name) });
      }
      return key;
    };
    const people = holders.map(({ share, joint, ...who }): Holder | undefined => {
      const party = partyOf(who);
      return party === undefined ? undefined : { party, share, ...(joint === undefined ? {} : { joint }) };
    });
    if (people.includes(undefined)) return { reason: "PARTY", why: "one of its holders has neither a name nor a key" };
    for (const { kind, amount, currency, until, text, ...who } of entries) {
      const party = partyOf(who);
      const end = until === undefined ? undefined : parseEnd(until);
      if (Number.isNaN(end))
        return { reason: "CHANGE", why: `the ${kind} ends on "${until}", which is not a date like 2030-12-31` };
      const digest = text === undefined ? undefined : addValue("name", text); // the same field that the command line uses
      change.push({
        verb: "add",
        kind,
        ...(party === undefined ? {} : { party }),
        ...(amount === undefined ? {} : { amount }),
        ...(currency === undefined ? {} : { currency }),
        ...(end === undefined ? {} : { until: end }),
        ...(digest === undefined ? {} : { digest }),
      });
    }
    for (const [field, value] of Object.entries(fields))
      change.push({ verb: "set", field, digest: addValue(field, value) });
    const step: Step = {
      register,
      rules: rules.hash,
      record: number,
      version: 0,
      name: takeOver,
      change: [{ verb: "open", holders: people as Holder[], ...(parcels && { parcels }) }, ...change],
      instruments: source === undefined ? [] : [source],
      applicant: notaryParty,
      at: { number: last + 1, time: now() },
    };
    try {
      const bytes = encodeStep(step);
      const decision = await evaluator.decide(step, [notaryParty]);
      if (decision.decision !== "register") return { reason: decision.reason, why: decision.message };
      for (const [key, name] of named) {
        if (!keyNames.has(key)) keyNames.set(key, await secrets.nameParty(key, name));
        sealed.push(keyNames.get(key) as Secret);
      }
      last += 1;
      return { step: bytes, number: last, after: [decision.record, ...decision.others], secrets: sealed };
    } catch (error) {
      if (isAttestryError(error) && error.code === "MALFORMED_STEP") return { reason: error.code, why: error.message };
      throw error;
    }
  };
}

/**
 * Pipelined: the next batch is signed and stored while the log registers the previous one. No batch starts after a
 * failure.
 */
async function registerAll(tx: Transaction, register: string, opened: readonly Opened[]): Promise<void> {
  const inFlight: Promise<void>[] = [];
  for (let at = 0; at < opened.length; at += commitLength) {
    const piece = opened.slice(at, at + commitLength);
    const events = await Promise.all(piece.map((one) => approve(tx, register, one)));
    if (inFlight.length > 1) await inFlight.shift();
    const secrets = piece.flatMap((one) => one.secrets);
    const recorded = tx.registerSteps(events, secrets);
    recorded.catch(() => {}); // awaited below
    inFlight.push(recorded);
  }
  await Promise.all(inFlight);
}

async function approve(
  { issuer, now }: ReadContext,
  register: string,
  { step, number, after }: Opened,
): Promise<NewStep> {
  const approval = await signApproval(encodeHex(sha256(step)), issuer.signer);
  const body = encodeRegisteredStep({ step, approvals: [approval], orders: [], entered: now() });
  return { register, number, body, after };
}

function existing({ number, version }: RecordState): Refusal {
  const why = `${number} is in the register already, at version ${version}, with different content. Change it with an application: attestry register apply.`;
  return { reason: "EXISTS", why };
}
