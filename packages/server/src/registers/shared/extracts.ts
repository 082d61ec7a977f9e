/** Issued extracts, in a shared database. */
import type { RegisterStore } from "../store.ts";
import { type Parts, toBytes } from "./rows.ts";

export function extractMethods({ db, write }: Parts): Pick<RegisterStore, "addExtract" | "listOutdated"> {
  return {
    addExtract: ({ leafHash, ...row }) =>
      write(async (tables) => {
        const values = { ...row, leaf_hash: toBytes(leafHash), is_outdated: 0 };
        await tables.insertInto("register_extract").values(values).execute();
      }),
    async listOutdated(of) {
      let query = db
        .selectFrom("register_extract as one")
        .innerJoin("register_record as record", (join) =>
          join.onRef("record.register", "=", "one.register").onRef("record.record", "=", "one.record"),
        )
        .select(["one.entry", "one.leaf_hash as leafHash", "one.register", "one.record", "one.version"])
        .where("one.is_outdated", "=", 0)
        .whereRef("one.version", "<", "record.since");
      if (of !== undefined) query = query.where("one.register", "=", of.register).where("one.record", "=", of.record);
      return query.orderBy("one.entry").execute();
    },
  };
}
