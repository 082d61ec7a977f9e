/** The tables of registers as they are now. `register-migrations.ts` creates them. */
import type { DatabaseSchema } from "@attestry/platform/internal/db";
import { registerMigrations } from "./register-migrations.ts";

export interface RegisterTables {
  turn: { id: number; holder: string; fence: number };
  rules: { entry: number; register: string; text: string };
  steps: { register: string; number: number; step: Uint8Array; entry: number };
  touched: { register: string; record: string; number: number };
  records: { register: string; record: string; state: string };
  found_by: { register: string; key: string; record: string };
  pending: {
    place: number;
    kind: string;
    register: string;
    number: number;
    statement: Uint8Array;
    body: Uint8Array;
    after: string;
  };
  secrets: { digest: Uint8Array; sealed: Uint8Array; look_up: Uint8Array | null };
  blinding: { secret: Uint8Array };
  secrets_key: { id: number; wrapped: Uint8Array };
  applications: {
    register: string;
    number: number;
    record: string;
    time: number;
    step: Uint8Array;
    approvals: string;
    state: string;
    reason: string;
    reason_code: string;
    supplied: string;
    /** JSON; empty if there are none. */
    notes: string;
    /** When the application first had priority, in seconds of Unix time; 0 if it never had. */
    signed_at: number;
    decided_at: number;
    /** Empty once the application is in the log. */
    seal: string;
  };
  /** The other records that an application touches. Few applications touch more than one. */
  also_about: { register: string; record: string; number: number };
  applied_secrets: RegisterTables["secrets"] & { register: string; number: number };
  extracts: {
    entry: number;
    leaf_hash: Uint8Array;
    register: string;
    record: string;
    version: number;
    /** 0, once the registers are upgraded. */
    is_outdated: number;
  };
  erasures: { entry: number; register: string; record: string; body: Uint8Array };
  objections: {
    register: string;
    application: number;
    party: string;
    reason: string;
    time: number;
    signed: string;
    settled: string | null;
  };
  orders: {
    register: string;
    number: string;
    body: Uint8Array;
    approvals: string;
    time: number;
    ended: string | null;
    applications: string;
  };
  ordered: { register: string; record: string; number: string };
  proposals: { register: string; id: string; text: string; approvals: string; time: number };
  news: {
    id: number;
    register: string;
    record: string;
    application: number;
    state: string;
    reason: string;
    time: number;
  };
  follows: { id: string; url: string; time: number };
  /** `record` is empty if somebody follows a whole register. A row may have a seal, but new ones get none. */
  followed: { register: string; record: string; follow: string; after_number: number; seal: string };
  /** While an alert is queued, `sent_at` is 0 and `seal` is empty. */
  deliveries: {
    id: number;
    follow: string;
    news: number;
    due: number;
    attempts: number;
    sent_at: number;
    seal: string;
  };
  places: { register: string; digest: Uint8Array; record: string };
  likenesses: { register: string; record: string; digest: Uint8Array };
}

const updateAndDelete = ["UPDATE", "DELETE"] as const;
const sharedColumns = { text: "content" };
const emptyForNull = ["look_up"];

export const registersSchema: DatabaseSchema<RegisterTables> = {
  name: "registers",
  title: "The store of registers",
  file: {
    name: "registers.db",
    // Rows are inserted at random positions in large indexes, so a cache of 2 MiB would read most pages again for each
    // batch. Erased data must not remain in free pages.
    writePragmas: "PRAGMA secure_delete = ON; PRAGMA cache_size = -16384; PRAGMA wal_autocheckpoint = 4000",
    hasGroupCommit: true,
  },
  tables: {
    turn: { sharedName: "register_turn", allowedChanges: ["UPDATE"], isNotCopied: true },
    rules: { sharedName: "register_rules", allowedChanges: [], sharedColumns },
    steps: { sharedName: "register_step", allowedChanges: [] },
    touched: { sharedName: "register_touched", allowedChanges: [] },
    records: { sharedName: "register_record", allowedChanges: updateAndDelete },
    found_by: { sharedName: "register_found_by", allowedChanges: updateAndDelete },
    pending: { sharedName: "register_pending", allowedChanges: updateAndDelete },
    secrets: { sharedName: "register_secret", allowedChanges: updateAndDelete, emptyForNull },
    blinding: { sharedName: "register_blinding", allowedChanges: [] },
    secrets_key: { sharedName: "register_secrets_key", allowedChanges: ["UPDATE"] },
    applications: { sharedName: "register_application", allowedChanges: updateAndDelete },
    also_about: { sharedName: "register_also_about", allowedChanges: updateAndDelete },
    applied_secrets: { sharedName: "register_applied_secret", allowedChanges: updateAndDelete, emptyForNull },
    extracts: { sharedName: "register_extract", allowedChanges: updateAndDelete },
    erasures: { sharedName: "register_erasure", allowedChanges: [] },
    objections: { sharedName: "register_objection", allowedChanges: updateAndDelete },
    orders: { sharedName: "register_order", allowedChanges: updateAndDelete },
    ordered: { sharedName: "register_ordered", allowedChanges: updateAndDelete },
    proposals: { sharedName: "register_proposal", allowedChanges: updateAndDelete, sharedColumns },
    news: { sharedName: "register_news", allowedChanges: [] },
    follows: { sharedName: "register_follow", allowedChanges: updateAndDelete },
    followed: { sharedName: "register_followed", allowedChanges: updateAndDelete },
    deliveries: { sharedName: "register_delivery", allowedChanges: updateAndDelete },
    places: { sharedName: "register_place", allowedChanges: updateAndDelete },
    likenesses: { sharedName: "register_likeness", allowedChanges: updateAndDelete },
  },
  migrations: registerMigrations,
};
