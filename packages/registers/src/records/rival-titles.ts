/** Finds the titles that have the land of a closed title, which therefore cannot be reopened. */

import { type RecordState, recordsOf } from "@attestry/core/register";
import { findCancellations } from "../model/corrected-history.ts";
import type { HistoryStep } from "../model/history-step.ts";
import type { ReadContext } from "../store/state/register-context.ts";

type Reader = ReadContext["reader"];

/** The number of such a title. One that was divided since counts too, because its parts have other parcels. */
export async function findRivalTitle(reader: Reader, title: RecordState): Promise<string | undefined> {
  const { register, number, parcels } = title;
  const history = await reader.readSteps(register, number);
  for (const predecessor of predecessorsOf(title))
    if (findCancellations(await reader.readSteps(register, predecessor)).has(history[0]?.number ?? 0))
      return predecessor;

  const ownLine = [number, ...(await listAncestors(reader, title))];
  const parcelTitles = await reader.listTitles(
    register,
    parcels.map((parcel) => parcel.number),
  );
  return (
    (await findSuccessor(reader, title, history)) ??
    findStandingTitle(
      reader,
      register,
      parcelTitles.filter((other) => !ownLine.includes(other)),
    )
  );
}

/** The number of a title that one of these steps has opened in place of this one, and that is not canceled. */
export async function findSuccessor(
  reader: Reader,
  { register, number }: RecordState,
  steps: readonly HistoryStep[],
): Promise<string | undefined> {
  const related = await reader.readRecords(register, [
    ...new Set(steps.flatMap(({ parsedStep }) => recordsOf(parsedStep))),
  ]);
  const successors = related.filter((other) => predecessorsOf(other).includes(number));
  return findStandingTitle(
    reader,
    register,
    successors.map((successor) => successor.number),
  );
}

async function findStandingTitle(
  reader: Reader,
  register: string,
  numbers: readonly string[],
): Promise<string | undefined> {
  for (const number of numbers) {
    const history = await reader.readSteps(register, number);
    if (!findCancellations(history).has(history[0]?.number ?? 0)) return number;
  }
  return undefined;
}

async function listAncestors(reader: Reader, title: RecordState): Promise<string[]> {
  const predecessors = await reader.readRecords(title.register, predecessorsOf(title));
  const older = await Promise.all(predecessors.map((predecessor) => listAncestors(reader, predecessor)));
  return [...predecessorsOf(title), ...older.flat()];
}

const predecessorsOf = ({ links }: RecordState): string[] =>
  links.flatMap(({ kind, record }) => (kind === "from" ? (record ?? []) : []));
