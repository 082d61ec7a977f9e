/** Records in a shared database, and the steps, rule files and erasures behind them. */
import { encodeUtf8 } from "@attestry/core";
import type { RecordState } from "@attestry/core/register";
import { take } from "../../vault/catalogue/flavours.ts";
import type { KeptEntry, KeptStep, RegisterStore } from "../store.ts";
import { inPieces, type Parts } from "./rows.ts";

type RecordMethods = Pick<
  RegisterStore,
  | "listRules"
  | "readRecord"
  | "readRecords"
  | "countRecords"
  | "findRecords"
  | "searchRecords"
  | "scanRecords"
  | "skipRecords"
  | "readSteps"
  | "readHistories"
  | "scanEntries"
  | "keysOf"
  | "scanSteps"
  | "newestStep"
>;

export function recordMethods({ db, kind }: Parts): RecordMethods {
  async function readRecords(register: string, records: readonly string[]): Promise<RecordState[]> {
    const pages = inPieces(kind, records).map((some) =>
      db
        .selectFrom("register_record")
        .select("state")
        .where("register", "=", register)
        .where("record", "in", some)
        .execute(),
    );
    return (await Promise.all(pages)).flat().map(({ state }) => JSON.parse(state) as RecordState);
  }

  return {
    async listRules(after = -1) {
      const query = db
        .selectFrom("register_rules")
        .select(["register", "content", "entry"])
        .where("entry", ">", after)
        .orderBy("entry");
      return (await query.execute()).map(({ content: text, ...row }) => ({ ...row, text }));
    },
    readRecords,
    readRecord: async (register, record) => (await readRecords(register, [record]))[0],
    async countRecords(register) {
      const query = db
        .selectFrom("register_record")
        .select((one) => one.fn.countAll<number>().as("count"))
        .where("register", "=", register);
      return Number((await query.executeTakeFirstOrThrow()).count);
    },
    async findRecords(register, keys, limit) {
      const pages = inPieces(kind, keys).map((some) =>
        take(
          kind,
          db
            .selectFrom("register_found_by")
            .select("record")
            .distinct()
            .where("register", "=", register)
            .where("key", "in", some)
            .orderBy("record"),
          limit,
        ).execute(),
      );
      const found = (await Promise.all(pages)).flat().map(({ record }) => record);
      return [...new Set(found)].sort().slice(0, limit);
    },
    async searchRecords(register, begins, limit) {
      const numbered = db
        .selectFrom("register_record")
        .select("record")
        .where("register", "=", register)
        .where("record", ">=", begins)
        .where("record", "<", begins + kind.last)
        .orderBy("record");
      const keyed = db
        .selectFrom("register_found_by")
        .select("record")
        .where("register", "=", register)
        .where("key", ">=", `parcel:${begins}`)
        .where("key", "<", `parcel:${begins}${kind.last}`)
        .orderBy("key")
        .orderBy("record");
      const found = await Promise.all([take(kind, numbered, limit).execute(), take(kind, keyed, limit).execute()]);
      return [...new Set(found.flat().map(({ record }) => record))].slice(0, limit);
    },
    scanRecords(register, after, limit) {
      const query = db
        .selectFrom("register_record")
        .select(["record", "state"])
        .where("register", "=", register)
        .where("record", ">", after)
        .orderBy("record");
      return take(kind, query, limit).execute();
    },
    async skipRecords(register, after, count) {
      const query = db
        .selectFrom("register_record")
        .select("record")
        .where("register", "=", register)
        .where("record", ">", after)
        .orderBy("record")
        .offset(count - 1)
        .fetch(1);
      return (await query.execute())[0]?.record;
    },
    readSteps: (register, record) =>
      db
        .selectFrom("register_touched as touched")
        .innerJoin("register_step as one", (join) =>
          join.onRef("one.register", "=", "touched.register").onRef("one.number", "=", "touched.number"),
        )
        .select(["one.number", "one.step", "one.entry"])
        .where("touched.register", "=", register)
        .where("touched.record", "=", record)
        .orderBy("one.entry")
        .execute(),
    async readHistories(register, records) {
      const histories = new Map(records.map((record) => [record, { steps: [] as KeptStep[], keys: [] as string[] }]));
      for (const some of inPieces(kind, records)) {
        const steps = db
          .selectFrom("register_touched as touched")
          .innerJoin("register_step as one", (join) =>
            join.onRef("one.register", "=", "touched.register").onRef("one.number", "=", "touched.number"),
          )
          .select(["touched.record", "one.number", "one.step", "one.entry"])
          .where("touched.register", "=", register)
          .where("touched.record", "in", some)
          .orderBy("one.entry");
        const keys = db
          .selectFrom("register_found_by")
          .select(["record", "key"])
          .where("register", "=", register)
          .where("record", "in", some);
        const [kept, found] = await Promise.all([steps.execute(), keys.execute()]);
        for (const { record, ...step } of kept) histories.get(record)?.steps.push(step);
        for (const { record, key } of found) histories.get(record)?.keys.push(key);
      }
      return histories;
    },
    async scanEntries(after, limit) {
      const steps = db.selectFrom("register_step").select(["entry", "step as bytes"]).where("entry", ">", after);
      const rules = db.selectFrom("register_rules").select(["entry", "content"]).where("entry", ">", after);
      const erasures = db.selectFrom("register_erasure").select(["entry", "body as bytes"]).where("entry", ">", after);
      const [some, files, erased] = await Promise.all([
        take(kind, steps.orderBy("entry"), limit).execute(),
        take(kind, rules.orderBy("entry"), limit).execute(),
        take(kind, erasures.orderBy("entry"), limit).execute(),
      ]);
      const texts = files.map(({ entry, content }): KeptEntry => ({ entry, bytes: encodeUtf8(content) }));
      return [...some, ...texts, ...erased].sort((a, b) => a.entry - b.entry).slice(0, limit);
    },
    scanSteps: (after, limit) =>
      take(
        kind,
        db.selectFrom("register_step").selectAll().where("entry", ">", after).orderBy("entry"),
        limit,
      ).execute(),
    newestStep: async () =>
      (await take(kind, db.selectFrom("register_step").selectAll().orderBy("entry", "desc"), 1).execute())[0],
    async keysOf(register, record) {
      const query = db
        .selectFrom("register_found_by")
        .select("key")
        .where("register", "=", register)
        .where("record", "=", record);
      return (await query.execute()).map(({ key }) => key);
    },
  };
}
