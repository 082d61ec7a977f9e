/**
 * Auxiliary register data in a shared database: objections, court orders, rule proposals, and the duplicate and place
 * indexes.
 */
import { encodeHex } from "@attestry/core";
import { take } from "../../vault/catalogue/flavours.ts";
import type {
  KeptOrder,
  LikenessStore,
  Objection,
  ObjectionStore,
  OrderStore,
  PlaceStore,
  Proposal,
  ProposalStore,
} from "../store.ts";
import { inPieces, insertAll, nothing, type Parts, toBytes } from "./rows.ts";
import type { Tables } from "./tables.ts";

export function objectionMethods({ db, write }: Parts): ObjectionStore {
  const fromRow = ({ signed, settled, ...row }: Tables["register_objection"]): Objection => ({
    ...row,
    signed: JSON.parse(signed),
    settled: settled ?? undefined,
  });
  const of = (register: string) =>
    db.selectFrom("register_objection").selectAll().where("register", "=", register).orderBy("time");
  return {
    putObjection: ({ signed, settled, ...row }) =>
      write(async (tables) => {
        const known = tables.deleteFrom("register_objection").where("register", "=", row.register);
        await known.where("application", "=", row.application).where("party", "=", row.party).execute();
        const values = { ...row, signed: JSON.stringify(signed), settled: settled ?? null };
        await tables.insertInto("register_objection").values(values).execute();
      }),
    listOpenObjections: async (register) => (await of(register).where("settled", "is", null).execute()).map(fromRow),
    listObjections: async (register, application) =>
      (await of(register).where("application", "=", application).execute()).map(fromRow),
  };
}

export function orderMethods({ db, kind, write }: Parts): OrderStore {
  const fromRow = ({ approvals, ended, applications, ...row }: Tables["register_order"]): KeptOrder => ({
    ...row,
    approvals: JSON.parse(approvals),
    ended: ended ?? undefined,
    applications: JSON.parse(applications),
  });
  return {
    putOrder: ({ register, number, body, approvals, time, ended, applications }, records) =>
      write(async (tables) => {
        await tables
          .deleteFrom("register_order")
          .where("register", "=", register)
          .where("number", "=", number)
          .execute();
        await tables
          .insertInto("register_order")
          .values({
            register,
            number,
            body: toBytes(body),
            approvals: JSON.stringify(approvals),
            time,
            ended: ended ?? null,
            applications: JSON.stringify(applications),
          })
          .execute();
        if (records.length === 0) return;
        await tables
          .deleteFrom("register_ordered")
          .where("register", "=", register)
          .where("number", "=", number)
          .execute();
        const named = [...new Set(records)].map((record) => ({ register, record, number }));
        await insertAll(tables, kind, "register_ordered", named);
      }),
    async readOrder(register, number) {
      const query = db.selectFrom("register_order").selectAll().where("register", "=", register);
      return (await query.where("number", "=", number).execute()).map(fromRow)[0];
    },
    async listOrders(register, record) {
      const query = db
        .selectFrom("register_ordered as ordered")
        .innerJoin("register_order as one", (join) =>
          join.onRef("one.register", "=", "ordered.register").onRef("one.number", "=", "ordered.number"),
        )
        .selectAll("one")
        .where("ordered.register", "=", register)
        .where("ordered.record", "=", record)
        .orderBy("one.number");
      return (await query.execute()).map(fromRow);
    },
  };
}

export function proposalMethods({ db, write }: Parts): ProposalStore {
  return {
    putProposal: ({ approvals, text, ...row }) =>
      write(async (tables) => {
        await tables
          .deleteFrom("register_proposal")
          .where("register", "=", row.register)
          .where("id", "=", row.id)
          .execute();
        await tables
          .insertInto("register_proposal")
          .values({ ...row, content: text, approvals: JSON.stringify(approvals) })
          .execute();
      }),
    async listProposals(register) {
      const query = db.selectFrom("register_proposal").selectAll().where("register", "=", register);
      const rows = await query.orderBy("time").orderBy("id").execute();
      return rows.map(
        ({ approvals, content: text, ...row }): Proposal => ({ ...row, text, approvals: JSON.parse(approvals) }),
      );
    },
    dropProposals: (register) =>
      write(async (tables) => {
        await tables.deleteFrom("register_proposal").where("register", "=", register).execute();
      }),
  };
}

export function placeMethods({ db, kind }: Parts): PlaceStore {
  return {
    async findPlaces(register, digests) {
      const pages = inPieces(kind, digests.map(toBytes)).map((some) =>
        db
          .selectFrom("register_place")
          .select("record")
          .where("register", "=", register)
          .where("digest", "in", some)
          .execute(),
      );
      return [...new Set((await Promise.all(pages)).flat().map(({ record }) => record))].sort();
    },
  };
}

export function likenessMethods({ db, kind }: Parts): LikenessStore {
  return {
    async findAlike(register, record, application) {
      const applied = db
        .selectFrom("register_applied_secret")
        .select("look_up")
        .where("register", "=", register)
        .where("number", "=", application);
      const known = db
        .selectFrom("register_likeness as like")
        .innerJoin("register_secret as secret", "secret.digest", "like.digest")
        .select("secret.look_up")
        .where("like.register", "=", register)
        .where("like.record", "=", record);
      const found = (await Promise.all([applied.execute(), known.execute()])).flat();
      const own = new Map(found.map(({ look_up }) => [encodeHex(look_up), look_up]));
      own.delete(encodeHex(nothing));
      if (own.size < 2) return [];
      const alike = db
        .selectFrom("register_secret as secret")
        .innerJoin("register_likeness as like", "like.digest", "secret.digest")
        .select("like.record")
        .where("secret.look_up", "in", [...own.values()].map(toBytes))
        .where("like.register", "=", register)
        .where("like.record", "<>", record)
        .groupBy("like.record")
        .having((one) => one.fn.count("secret.look_up").distinct(), ">=", 2)
        .orderBy((one) => one.fn.count("secret.look_up").distinct(), "desc")
        .orderBy("like.record");
      return (await take(kind, alike, 3).execute()).map((row) => row.record);
    },
  };
}
