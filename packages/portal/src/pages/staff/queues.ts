/** What waits for a member of staff, and what was done today. */
import { type ApplicationSummary, createVaultClient, type ObjectQuery } from "@attestry/core/client";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import { inputTimeZone } from "../../office.ts";
import type { Tally } from "../../tally.ts";
import { registers } from "../registers/register-client.ts";
import { countOwnSteps } from "./count-own-steps.ts";

/** How many pages of a list are counted. */
const maxPages = 10;

/** Reads a list page by page. */
async function readPages<Item, Cursor>(
  read: (cursor: Cursor | undefined) => Promise<readonly [items: readonly Item[], next: Cursor | undefined]>,
): Promise<{ readonly items: Item[]; readonly hasMore: boolean }> {
  const items: Item[] = [];
  let cursor: Cursor | undefined;
  for (let pages = 0; pages < maxPages && (pages === 0 || cursor !== undefined); pages++) {
    const [page, next] = await read(cursor);
    items.push(...page);
    cursor = next;
  }
  return { items, hasMore: cursor !== undefined };
}

/** A register's undecided applications, the oldest first. @throws UNAVAILABLE_SERVER */
export async function listUndecided(
  register: string,
): Promise<Tally & { readonly applications: readonly ApplicationSummary[] }> {
  const lists = await Promise.all(
    (["waiting", "received"] as const).map((state) =>
      readPages(async (before: number | undefined) => {
        const page = await registers.applications(register, { state, ...(before !== undefined && { before }) });
        return [page.applications, page.next];
      }),
    ),
  );
  const applications = lists.flatMap(({ items }) => items).sort((a, b) => a.application - b.application);
  const hasMore = lists.some((list) => list.hasMore);
  return { applications, count: applications.length, hasMore, oldest: applications[0]?.lodgedAt };
}

/** The applications, and the records that wait for the office's next step. @throws UNAVAILABLE_SERVER */
export async function tallyRegister(register: string): Promise<Tally> {
  const [undecided, declared] = await Promise.all([listUndecided(register), registers.declared(register)]);
  return {
    count: undecided.count + declared.records.length,
    hasMore: undecided.hasMore || declared.more === true || declared.incomplete === true,
    oldest: undecided.oldest,
  };
}

export const today = (): string => formatLocalDay(Math.floor(Date.now() / 1000), inputTimeZone);

/** What was registered today, by the notary's clock. @throws UNAVAILABLE_SERVER */
export async function tallyRegisteredToday(register: string): Promise<Tally> {
  const { counts, incomplete } = await registers.counts(register, { per: "day" });
  return { count: countOwnSteps(counts), hasMore: incomplete === true };
}

const vault = createVaultClient({ url: location.origin });

async function listFiles(query: ObjectQuery) {
  return readPages(async (cursor: string | undefined) => {
    const { objects, next } = await vault.find({ ...query, limit: 100, ...(cursor && { cursor }) });
    return [objects, next];
  });
}

const earliest = (times: readonly (string | undefined)[]): string | undefined =>
  times.filter((time) => time !== undefined).sort()[0];

/** @throws UNAVAILABLE_SERVER */
export async function tallyDueFiles(): Promise<Tally> {
  const { items, hasMore } = await listFiles({ disposal: "due" });
  return { count: items.length, hasMore, oldest: earliest(items.map(({ retainUntil }) => retainUntil)) };
}

/** @throws UNAVAILABLE_SERVER */
export async function tallyFilesOfToday(): Promise<Tally> {
  const days = { from: today(), to: today(), timeZone: inputTimeZone };
  const { items, hasMore } = await listFiles({ ...days, withoutParts: true, withoutProofs: true });
  return { count: items.length, hasMore };
}

/** @throws UNAVAILABLE_SERVER */
export async function tallyOpenCases(): Promise<Tally> {
  const { items, hasMore } = await readPages(async (cursor: string | undefined) => {
    const { cases, next } = await vault.cases(cursor === undefined ? {} : { cursor });
    return [cases.filter(({ isOpen }) => isOpen), next];
  });
  return { count: items.length, hasMore, oldest: earliest(items.map(({ openedAt }) => openedAt)) };
}
