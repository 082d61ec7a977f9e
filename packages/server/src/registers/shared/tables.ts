/** The tables of registers in databases that several notaries share, and how databases differ there. */
import type { Kysely, RawBuilder, Transaction } from "kysely";
import type { Querier } from "../../db/shared/database.ts";
import type { Flavour } from "../../vault/catalogue/flavours.ts";

/** `name`: at most 128 characters, `key`: 160, both compared by their code points. `digest`: at most 32 bytes. */
export type ColumnType = "name" | "key" | "long" | "integer" | "bytes" | "digest";

/** An empty `look_up` or `record` stands for none. */
export interface Tables {
  register_turn: { id: number; holder: string; fence: number };
  register_rules: { entry: number; register: string; content: string };
  register_step: { register: string; number: number; step: Uint8Array; entry: number };
  register_touched: { register: string; record: string; number: number };
  register_record: { register: string; record: string; since: number; state: string };
  register_found_by: { register: string; key: string; record: string };
  register_pending: {
    place: number;
    kind: string;
    register: string;
    number: number;
    statement: Uint8Array;
    body: Uint8Array;
    after: string;
  };
  register_secret: { digest: Uint8Array; sealed: Uint8Array; look_up: Uint8Array };
  register_secrets_key: { id: number; wrapped: Uint8Array };
  register_application: {
    register: string;
    number: number;
    record: string;
    time: number;
    step: Uint8Array;
    approvals: string;
    state: string;
    reason: string;
  };
  register_also_about: { register: string; record: string; number: number };
  register_applied_secret: {
    register: string;
    number: number;
    digest: Uint8Array;
    sealed: Uint8Array;
    look_up: Uint8Array;
  };
  register_extract: {
    entry: number;
    leaf_hash: Uint8Array;
    register: string;
    record: string;
    version: number;
    is_outdated: number;
  };
  register_erasure: { entry: number; register: string; record: string; body: Uint8Array };
  register_objection: {
    register: string;
    application: number;
    party: string;
    reason: string;
    time: number;
    signed: string;
    settled: string | null;
  };
  register_order: {
    register: string;
    number: string;
    body: Uint8Array;
    approvals: string;
    time: number;
    ended: string | null;
    applications: string;
  };
  register_ordered: { register: string; record: string; number: string };
  register_proposal: { register: string; id: string; content: string; approvals: string; time: number };
  register_news: {
    id: number;
    register: string;
    record: string;
    application: number;
    state: string;
    reason: string;
    time: number;
  };
  register_follow: { id: string; url: string; time: number };
  register_followed: { register: string; record: string; follow: string };
  register_delivery: { id: number; follow: string; news: number; due: number; attempts: number };
  register_place: { register: string; digest: Uint8Array; record: string };
  register_likeness: { register: string; record: string; digest: Uint8Array };
}

export type TableName = keyof Tables;
export type Reading = Kysely<Tables>;
export type Writing = Transaction<Tables>;

/** What differs by kind of database. */
export interface RegisterKind extends Pick<Flavour, "first"> {
  readonly types: Readonly<Record<ColumnType, string>>;
  /** Before the name of a table where one is created. */
  readonly schema: string;
  /** Maximum parameters per statement. */
  readonly mostValues: number;
  /** The highest character: an upper bound for prefix searches. */
  readonly last: string;
  /** Waits some seconds for the session's turn to change registers. Returns whether it has it. */
  takeTurn(session: Querier): Promise<boolean>;
  endTurn(session: Querier): Promise<unknown>;
  /** One row if the fence is this one; it cannot be moved before the transaction ends. */
  holdFence(fence: number): RawBuilder<unknown>;
}
