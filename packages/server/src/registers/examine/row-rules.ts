/**
 * Whether the log accounts for a stored row. Every table has its rule here, so the type checker reports a new table
 * without one. If an item does not match the log, its rows are left alone: the item itself is reported
 * (`lacking.ts`).
 */
import { encodeHex, encodeUtf8, equalBytes, isAttestryError, parseStatement, sha256 } from "@attestry/core";
import {
  erasureContentType,
  hashesIn,
  parseErasure,
  parseOrder,
  parseRules,
  type RecordState,
  recordSubject,
  recordsOf,
  rulesContentType,
  stepContentType,
} from "@attestry/core/register";
import { createSealCheck } from "../../keys/seal.ts";
import { readEarlierSubscription } from "../derive/earlier-subscriptions.ts";
import { likenessOf } from "../fields/likeness.ts";
import { filedFieldsOf, isOutlineField } from "../fields/places.ts";
import type { Application } from "../state/application.ts";
import { followedRecordsOf, isQueuedOrSent } from "../state/due-alerts.ts";
import { fitsTag, parseValueMark, valueName } from "../state/facts.ts";
import { isLogged, parseHistoryStep } from "../state/history.ts";
import { newsOf } from "../state/reader.ts";
import type { TableName } from "../store/raw-rows.ts";
import type { RegisterTables } from "../store/schema.ts";
import { type ItemKind, keysOf, type NewsItem } from "../store.ts";
import { doubtful, type Examined, type Examiner } from "./examiner.ts";

/** For each row, whether it is accounted for. */
type Rule<Row> = (on: Examiner, rows: readonly Row[]) => Promise<boolean[]>;

export const rules: { readonly [T in TableName]: Rule<RegisterTables[T]> } = {
  rules: each(
    async ({ state }, { entry, register, text }) =>
      (await isLogged(state, entry, rulesContentType, encodeUtf8(text))) && parseRules(text).register === register,
  ),
  steps: each(async ({ state }, { register, number, step, entry }) => {
    if (!(await isLogged(state, entry, stepContentType, step))) return false;
    const { parsed } = parseHistoryStep({ number, step, entry });
    return parsed.register === register && parsed.at.number === number;
  }),
  touched: perRegister(async ({ store }, register, rows) => {
    const steps = await store.rows.find("steps", { register, number: rows.map(({ number }) => number) });
    const byNumber = new Map(steps.map((step) => [step.number, step]));
    return rows.map(({ record, number }) => {
      const step = byNumber.get(number);
      return step !== undefined && holds(() => recordsOf(parseHistoryStep(step).parsed).includes(record));
    });
  }),
  records: ofRecord(() => true),
  found_by: ofRecord((record, { key }) => keysOf(record).includes(key)),
  likenesses: ofRecord((record, { digest }) => hasField(likenessOf(record), digest)),
  places: ofRecord(
    async (record, { register, digest }, { store }) =>
      hasField(filedFieldsOf(record), digest) ||
      // A record's earlier places and names stay in the index.
      (await store.readSteps(register, record.number)).some((step) =>
        holds(() => hashesIn(parseHistoryStep(step).parsed.change).has(encodeHex(digest))),
      ),
  ),
  secrets: areCurrent,
  applications: each(async (on, { register, number, seal }) => {
    const logged = (await on.items("application", register, [String(number)])).get(String(number));
    return logged === undefined
      ? (await on.application(register, number)) !== undefined
      : logged === doubtful || seal === "";
  }),
  also_about: ofApplication(({ step }, { record }) => record !== step.record && recordsOf(step).includes(record)),
  applied_secrets: ofApplication(
    ({ supplied, decidedAt }, row, on) =>
      decidedAt === undefined && supplied.includes(encodeHex(row.digest)) && isIntact(on, row),
  ),
  news: each(async (on, row) => {
    const application = await on.application(row.register, row.application);
    if (application === doubtful) return true;
    const told = newsOf(row as NewsItem, application);
    const alike = await on.store.rows.find("news", {
      register: row.register,
      application: row.application,
      state: row.state,
    });
    const isTrue = (one: typeof row): boolean =>
      told?.record === one.record && told.reason === one.reason && told.time === one.time;
    return isTrue(row) && alike.find(isTrue)?.id === row.id;
  }),
  extracts: each(async (on, { entry, leaf_hash, register, record, version, is_outdated }) => {
    const { leafHash, statement } = await on.state.log.entry(entry);
    const isOwn = on.state.isOwnKey(statement.key.thumbprint) && statement.subject === recordSubject(register, record);
    if (!isOwn || !equalBytes(leafHash, leaf_hash) || (statement.extract?.version ?? version) !== version) return false;
    return is_outdated === 1 || (is_outdated === 0 && (await exists(on, "extracts", register, record)));
  }),
  erasures: each(async ({ state }, { entry, register, record, body }) => {
    if (!(await isLogged(state, entry, erasureContentType, body))) return false;
    const erasure = parseErasure(body);
    return erasure.register === register && erasure.record === record;
  }),
  objections: each((on, { register, application }) => exists(on, "objections", register, String(application))),
  orders: each((on, { register, number }) => exists(on, "order", register, number)),
  ordered: each(async (on, { register, record, number }) => {
    const order = (await on.items("order", register, [number])).get(number);
    return order === doubtful || (order !== undefined && parseOrder(order.body).records.includes(record));
  }),
  proposals: each((on, { register }) => exists(on, "proposals", register, "")),
  pending: each(async ({ state }, { statement, body }) => {
    const { key, digest, relation } = parseStatement(statement);
    return state.isOwnKey(key.thumbprint) && equalBytes(digest, sha256(relation?.target ?? body));
  }),
  // Any blinding secret is accepted: a crash can leave an unused one, and the log says which is in use. The key's
  // content is checked when the keyring unwraps it.
  blinding: each(async () => true),
  secrets_key: each(async (_, { id }) => id === 1),
  follows: each(async (on, { id }) => {
    for (const { register } of await on.store.rows.find("followed", { follow: id }))
      if ((await recordsFollowed(on, register, id)) !== undefined) return true;
    return false;
  }),
  followed: each(async (on, { register, record, follow }) =>
    isFollowed(await recordsFollowed(on, register, follow), [record]),
  ),
  deliveries: each(async (on, row) => {
    const item = await on.store.readNews(row.news);
    const application = item && (await on.application(item.register, item.application));
    if (item === undefined || application === undefined) return false;
    if (!(await isQueuedOrSent(row, item, createSealCheck(on.state.keys)))) return false;
    if (application === doubtful) return true;
    return isFollowed(await recordsFollowed(on, item.register, row.follow), followedRecordsOf(application));
  }),
};

/** Makes a rule from a check of one row. A row with a wrong type or unparsable bytes counts as stray. */
function each<Row>(check: (on: Examiner, row: Row) => Promise<boolean>): Rule<Row> {
  return async (on, rows) => {
    const accounted: boolean[] = [];
    for (const row of rows) accounted.push(await check(on, row).catch(falseIfMalformed));
    return accounted;
  };
}

function falseIfMalformed(error: unknown): false {
  if (error instanceof TypeError || (isAttestryError(error) && /^(MALFORMED|VERIFY|POLICY)_/.test(error.code)))
    return false;
  throw error;
}

function holds(check: () => boolean): boolean {
  try {
    return check();
  } catch (error) {
    return falseIfMalformed(error);
  }
}

function perRegister<Row extends { register: string }>(
  check: (on: Examiner, register: string, rows: readonly Row[]) => Promise<boolean[]>,
): Rule<Row> {
  return async (on, rows) => {
    const accounted = new Map<Row, boolean | undefined>();
    for (const [register, own] of Map.groupBy(rows, (row) => row.register))
      for (const [at, result] of (await check(on, register, own)).entries()) accounted.set(own[at] as Row, result);
    return rows.map((row) => accounted.get(row) === true);
  };
}

function ofRecord<Row extends { register: string; record: string }>(
  check: (record: RecordState, row: Row, on: Examiner) => boolean | Promise<boolean>,
): Rule<Row> {
  return perRegister(async (on, register, rows) => {
    const records = await on.records(register, rows.map(({ record }) => record)); // biome-ignore format: one line
    return each(async (_, row: Row) => {
      const record = records.get(row.record);
      return record === doubtful || (record !== undefined && check(record, row, on));
    })(on, rows);
  });
}

function ofApplication<Row extends { register: string; number: number }>(
  check: (application: Application, row: Row, on: Examiner) => boolean,
): Rule<Row> {
  return each(async (on, row) => {
    const application = await on.application(row.register, row.number);
    return application === doubtful || (application !== undefined && check(application, row, on));
  });
}

/**
 * The records that a subscription follows, according to the log. For an earlier version's subscription that is not in
 * the log yet, they are read from that version's rows.
 */
async function recordsFollowed(on: Examiner, register: string, id: string): Promise<Examined<readonly string[]>> {
  const logged = (await on.items("subscription", register, [id])).get(id);
  if (logged !== undefined) return logged === doubtful ? logged : logged.followed.map(({ record }) => record);
  const earlier = await readEarlierSubscription(on, id);
  return earlier?.register === register ? earlier.records : undefined;
}

function isFollowed(followed: Examined<readonly string[]>, records: readonly string[]): boolean {
  return followed === doubtful || records.some((record) => followed?.includes(record));
}

async function exists(on: Examiner, kind: ItemKind, register: string, id: string): Promise<boolean> {
  return (await on.items(kind, register, [id])).get(id) !== undefined;
}

function hasField(fields: RecordState["fields"], digest: Uint8Array): boolean {
  return fields.some((field) => field.digest === encodeHex(digest));
}

/** For each stored value, whether it is intact, and neither erased nor a party's earlier name. */
export async function areCurrent(on: Examiner, rows: readonly RegisterTables["secrets"][]): Promise<boolean[]> {
  const marks = await on.prover.facts(rows.map(({ digest }) => valueName(Buffer.from(digest).toString("hex"))));
  return Promise.all(
    marks.map(async (fact, at) => {
      const row = rows[at] as (typeof rows)[number];
      if (!isIntact(on, row)) return false;
      const mark = parseValueMark(fact);
      const { secrets } = on;
      const isEarlier = mark === "stored" && secrets && !fitsTag(fact, secrets.unseal(row.digest, row.sealed).tag);
      return mark === "erased" || isEarlier ? on.isPending(fact) : true;
    }),
  );
}

/** Whether a stored value decrypts, matches its hash, and has the right search key. True if the key to decrypt is missing. */
function isIntact({ secrets }: Examiner, { digest, sealed, look_up }: RegisterTables["secrets"]): boolean {
  if (secrets === undefined) return true;
  try {
    const opening = secrets.unseal(digest, sealed);
    const { lookUp } = secrets.sealAs(digest, opening);
    // Earlier versions stored outlines without a search key.
    if (look_up === null || look_up.length === 0) return lookUp === undefined || isOutlineField(opening.field);
    return [lookUp ?? [], secrets.lookUpsOf(opening.value)].flat().some((one) => equalBytes(one, look_up));
  } catch {
    return false; // harmless: probe
  }
}
