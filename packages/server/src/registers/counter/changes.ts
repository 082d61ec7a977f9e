/** Corrects the index of a recorded instrument, and changes what the public sees of it. The paper is never altered. */
import { AttestryError, encodeHex, equalBytes, sha256, tidyText } from "@attestry/core";
import type { IndexCorrection, Shielding } from "@attestry/core/client";
import { wrongReferences } from "@attestry/core/internal/register";
import { encodeErasure, partiesIn, type RecordState } from "@attestry/core/register";
import { makeRoom } from "../applications/strangers.ts";
import { noRecord, type Transaction } from "../state/context.ts";
import { checkEntered, checkReferences, type Desk, publicCopy, refusal } from "./recording.ts";
import { nameSeparator, takeStep, valuesOf } from "./steps.ts";

async function change(
  { context, register }: Desk,
  number: string,
  act: (tx: Transaction, record: RecordState) => Promise<void>,
): Promise<void> {
  await makeRoom(context);
  await context.transact(async (tx) => {
    const record = await tx.reader.readRecord(register, number);
    if (record === undefined) throw noRecord(register, number);
    await act(tx, record);
  });
}

function checkVersion(record: RecordState, version: number): void {
  if (record.version !== version)
    throw new AttestryError("CONFLICT_EXISTS", `${record.number} has changed meanwhile. Look at it again.`);
}

/** The wrong lines end, and stay in the history and in the search. @throws CONFLICT_EXISTS if the record has changed */
export function correct(desk: Desk, number: string, given: IndexCorrection): Promise<void> {
  const { register, clerk } = desk;
  const { version, note, ended = [], lines = [], refers = [], wrongRefers = [], values = {} } = given;
  return change(desk, number, async (tx, record) => {
    checkVersion(record, version);
    checkEntered(given);
    if (tidyText(note) === "") throw refusal("A correction needs a reason.", "reason");
    if (lines.some(({ isProtected }) => isProtected)) throw refusal("Shield a person apart from a correction.", "name");
    if (ended.length + lines.length + refers.length + wrongRefers.length + Object.keys(values).length === 0)
      throw refusal("The correction changes nothing.", "unchanged");
    if (refers.includes(number)) throw refusal("An instrument cannot refer to itself.", "rejected");
    await checkReferences(tx, register, given);
    const isLinked = (other: string): boolean => record.links.some((link) => link.record === other);
    const unknown = wrongRefers.find((other) => !isLinked(other));
    if (unknown !== undefined) throw refusal(`${number} does not refer to ${unknown}.`, "not_referred");
    const before = wrongReferences((await valuesOf(tx, record))["counter-wrong"]);
    const wrong = [...new Set([...before, ...wrongRefers])].filter((other) => !refers.includes(other));
    const marks = before.length + wrong.length > 0 && { "counter-wrong": JSON.stringify(wrong) };
    const named = { register, record: number, version, name: "correct-index", clerk };
    const added = refers.filter((other) => !isLinked(other));
    await takeStep(tx, { ...named, ended, lines, refers: added, values: { ...values, ...marks, note } });
  });
}

/**
 * Moves the names to a field that only staff see, and then erases them from the index, in every version. So no page,
 * search or alert can show them. A request that was cut off between the two is completed by repeating it.
 * @throws CONFLICT_EXISTS if the record has changed, since the areas replace those that a colleague may have drawn
 */
export async function shield(
  desk: Desk,
  number: string,
  { version, names = [], hidden = [] }: Shielding,
): Promise<void> {
  const { register, clerk } = desk;
  await change(desk, number, async (tx, record) => {
    const [secrets, values] = [await tx.secrets(), await valuesOf(tx, record)];
    const isSame = (a: string) => (b: string) => equalBytes(secrets.lookUpOf(a), secrets.lookUpOf(b));
    const steps = await tx.reader.readSteps(register, number);
    const parties = [...new Set(steps.flatMap(({ parsed }) => [...partiesIn(parsed.change)]))];
    const opened = await secrets.open(parties, undefined, [record]);
    const indexed = parties.flatMap((party) => opened(party)?.value ?? []);
    const before = values["protected"]?.split(nameSeparator) ?? [];
    const added = names.map(tidyText).filter((name) => !before.some(isSame(name)));
    const unknown = added.find((name) => !indexed.some(isSame(name)));
    if (unknown !== undefined) throw refusal(`The index of ${number} has no "${unknown}".`, "name");
    const all = [...before, ...added];
    const next = {
      ...(values["counter-scan"] !== undefined && publicCopy(hidden, Number(values["pages"]), all.length > 0)),
      ...(all.length > 0 && { protected: all.join(nameSeparator) }),
    };
    if (Object.entries(next).some(([field, value]) => values[field] !== value)) {
      checkVersion(record, version);
      await takeStep(tx, { register, record: number, version, name: "shield", clerk, values: next });
    }
    const digests = parties.filter((party) => names.some(isSame(opened(party)?.value ?? "")) && opened(party));
    if (digests.length === 0) return;
    const order = encodeHex(sha256((await tx.reader.readSteps(register, number)).at(-1)?.step ?? new Uint8Array()));
    await tx.erase(encodeErasure({ register, record: number, digests, order, time: tx.now() }));
  });
  await desk.context.words.forgetErased();
}
