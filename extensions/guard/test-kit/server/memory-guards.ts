/** The notary's side of guards over a log, actions and a clock in memory. */

import { hash } from "node:crypto";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { AttestryError, encodeHex, parseStatement } from "@attestry/core";
import type { GuardReport } from "@attestry/core/client";
import { eventsKey } from "@attestry/core/map";
import { Registry } from "prom-client";
import { createEntryList } from "../../../../packages/core/src/map/entry-list.ts";
import type { RecordedAction } from "../../../../packages/notary/src/access/action-event.ts";
import type { ActionLog } from "../../../../packages/notary/src/access/action-log.ts";
import type { NotaryIssuer } from "../../../../packages/notary/src/access/notary-issuer.ts";
import type { Notice } from "../../../../packages/notary/src/access/notices/notices.ts";
import type { FoundEntry } from "../../../../packages/notary/src/log/find-entries.ts";
import type { Notary } from "../../../../packages/notary/src/notary/notary.ts";
import type { Peers } from "../../../../packages/notary/src/notary/peers/peers.ts";
import type { SealedNotes } from "../../../../packages/notary/src/notary/peers/sealed-notes.ts";
import { createTestGate } from "../../../../packages/notary/test-kit/task-gate.ts";
import { createIssuer, type Issuer, temporaryFolder } from "../../../../packages/server/test-kit/notary.ts";
import { type Guards, type GuardsDeps, loadGuards } from "../../src/server/guards.ts";
import { type InventedScan, inventGuard } from "./guard.ts";

export interface GuardWorld {
  /** Whole seconds of Unix time. It begins at 2020-09-13T12:26:40Z. */
  now: number;
  /** Whether the database lacks an action that the log has. */
  isActionMissing: boolean;
  /** What fails while it is set. */
  failing?: "notices" | "record" | "actions" | undefined;
  readonly entries: FoundEntry[];
  readonly actions: RecordedAction[];
  readonly notices: Notice[];
  readonly errors: unknown[];
  /** The file of the summaries. */
  readonly path: string;
  /** What notaries on a shared database leave for each other. */
  readonly notes: Map<string, unknown>;
  /** Registers the next scan of the guard `county`. */
  scan(scan?: InventedScan): Promise<GuardReport>;
  /** Returns `scan` for another guard. */
  addGuard(name: string, issuer?: Issuer): GuardWorld["scan"];
  /** Starts a notary. With `isLeading`, it shares its database with others, and has no file of its own yet. */
  start(options?: { readonly serveOnly?: boolean; readonly isLeading?: boolean }): Promise<StartedGuards>;
}

export interface StartedGuards extends Guards {
  /** The value of the metric `attestry_guard_alarm`. */
  gauge(): Promise<number | undefined>;
  /** A heartbeat of the shared database. */
  beat(): Promise<unknown>;
}

export function createGuardWorld(t: TestContext): GuardWorld {
  const folder = temporaryFolder(t);
  const lists = new Map<string, Uint8Array>();
  const failIf = (part: GuardWorld["failing"]): void => {
    if (world.failing === part) throw new AttestryError("UNAVAILABLE_STORAGE");
  };

  async function readEntry(index: number): Promise<FoundEntry> {
    return world.entries[index] ?? Promise.reject(new AttestryError("NOT_FOUND"));
  }

  async function register([bytes]: readonly Uint8Array[]): Promise<unknown> {
    const statement = parseStatement(bytes as Uint8Array);
    const index = world.entries.length;
    world.entries.push({ index, statement, leafHash: new Uint8Array(), registeredAt: world.now });
    const key = encodeHex(eventsKey(statement.key.thumbprint, statement.contentType ?? "", statement.subject));
    const list = createEntryList(lists.get(key));
    list.append(index, statement.toBeSigned);
    lists.set(key, list.read());
    return { outcomes: [{ index }] };
  }

  const map = { get: (key: Uint8Array) => lists.get(encodeHex(key)) };
  const state = { refresh: async () => {}, read: async (work: (reader: typeof map) => unknown) => work(map) };
  const notary = { entry: readEntry, register, state } as unknown as Notary;
  const sealOf = (content: unknown): string => hash("sha256", JSON.stringify(content));
  const notaryIssuer = {
    seal: async (content: unknown) => sealOf(content),
    isSealed: async (content: unknown, seal: string) => seal === sealOf(content),
    notaryState: { log: { readEntry, refresh: state.refresh } },
  } as unknown as NotaryIssuer;
  const actions: Pick<ActionLog, "count" | "listAll" | "record"> = {
    count: async () => world.actions.length,
    async listAll() {
      failIf("actions");
      return world.isActionMissing ? { knownItems: [...world.actions] } : [...world.actions];
    },
    async record({ name }, action, facts, details = {}) {
      failIf("record");
      const sequence = world.actions.length;
      const logged = { sequence, entryIndex: 1000 + sequence, event: new Uint8Array(), markerCounts: undefined };
      world.actions.push({ ...logged, action, who: name, signInMethod: "token", time: world.now, facts, details });
    },
  };
  const notes = {
    list: async () => structuredClone(world.notes),
    write: async (name: string, value: unknown) => void world.notes.set(name, structuredClone(value)),
  } as unknown as SealedNotes;

  let started = 0;
  const start: GuardWorld["start"] = async ({ serveOnly, isLeading } = {}) => {
    const registry = new Registry();
    const tasks: (() => Promise<unknown>)[] = [];
    const peers: Partial<Peers> = {
      notes,
      onHeartbeat: (task) => void tasks.push(task),
    };
    const gate = createTestGate(serveOnly ? ["serve-only"] : [], () => isLeading !== false);
    const guards = await loadGuards({
      summariesPath: isLeading === undefined ? world.path : join(folder, `${started++}.json`),
      notary: { ...notary, gate, metrics: { registry }, peers: isLeading === undefined ? undefined : peers } as Notary,
      access: { actions: actions as ActionLog, notaryIssuer },
      notices: {
        async send(notice) {
          failIf("notices");
          world.notices.push(notice);
        },
        formatTime: String,
      },
      now: () => world.now,
      logger: { error: (error: unknown) => void world.errors.push(error) } as GuardsDeps["logger"],
    });
    t.after(guards.close);
    return {
      ...guards,
      gauge: async () => (await registry.getMetricsAsJSON())[0]?.values[0]?.value,
      beat: () => Promise.all(tasks.map((task) => task())),
    };
  };

  const county = createIssuer();
  const addGuard: GuardWorld["addGuard"] = (name, issuer = county) => inventGuard(name, issuer).bind(null, { notary });
  const world: GuardWorld = {
    now: 1_600_000_000,
    isActionMissing: false,
    entries: [],
    actions: [],
    notices: [],
    errors: [],
    path: join(folder, "guards.json"),
    notes: new Map(),
    scan: addGuard("county"),
    addGuard,
    start,
  };
  return world;
}

/** For each guard, the reasons of its open alarms. */
export async function openReasons(guards: Guards): Promise<string[][]> {
  return (await guards.list()).map(({ alarms }) =>
    alarms.flatMap(({ acknowledged, findings }) => (acknowledged ? [] : findings.map(({ reason }) => reason))),
  );
}
