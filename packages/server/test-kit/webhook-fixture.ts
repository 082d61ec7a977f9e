/** Programs' webhooks on a real log, with receivers on loopback, and a clock and anchors that the test owns. */
import { randomUUID } from "node:crypto";
import { text } from "node:stream/consumers";
import type { TestContext } from "node:test";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Relation } from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { localPrincipal, type Principal } from "../../notary/src/access/roles.ts";
import type { Notary } from "../../notary/src/notary/notary.ts";
import { serve } from "../../notary/test-kit/tsa.ts";
import {
  type ApiClientWebhooks,
  createApiClientWebhooks,
  type WebhooksDeps,
} from "../src/features/api-clients/api-client-webhooks.ts";
import type { EventType } from "../src/features/api-clients/event-feeds.ts";
import { type BareFeatures, eventually, override } from "./bare-features.ts";
import type { Json } from "./http/programs.ts";
import { createIssuer, now } from "./notary.ts";

/** A place where the log is anchored, and the size of its newest final anchor. */
export type Anchor = readonly [kind: "ledger" | "authority", size: number | undefined];

export function withAnchors(notary: Notary, anchors: () => readonly Anchor[]): Notary {
  return override(notary, {
    get status() {
      const places = anchors().map(([kind, size]) => ({ kind, newestFinal: size === undefined ? size : { size } }));
      return { ...notary.status, anchoring: { places: places as unknown as Notary["status"]["anchoring"]["places"] } };
    },
  });
}

export interface Subscriber {
  readonly who: Principal;
  readonly tokenId: string;
  readonly url: string;
  /** The events that have arrived, each with its `headers`. Test messages are left out, and get the status 200. */
  readonly events: Json[];
  /** Gives the status for an event; 0 drops the connection. */
  answer: () => number | Promise<number>;
  /** Registers entries in one batch, and returns their indexes. */
  register(count?: number): Promise<number[]>;
  end(index: number, kind: Relation["kind"]): Promise<void>;
  /** Waits for that many events, and returns the entries of all. */
  received(count: number): Promise<number[]>;
}

export interface WebhookFixture {
  /** In seconds, and in entries. At first the clock stands still, and each entry is anchored at once. */
  readonly world: { now: number; anchored: number };
  readonly deps: WebhooksDeps;
  webhooks: ApiClientWebhooks;
  restart(changes?: Partial<WebhooksDeps>): Promise<void>;
  /** A program with a token, which has not subscribed. */
  addApiClient(expiresAt?: number): Promise<Subscriber>;
  subscribe(events?: readonly EventType[]): Promise<Subscriber>;
  /** Lets two events of a later subscriber arrive, one after the other. By then, what was due before has been sent. */
  settle(): Promise<void>;
}

/** Its webhooks end with the test, so tests can share the features. */
export function openWebhookFixture(
  t: TestContext,
  { notary, access }: BareFeatures,
  logger: WebhooksDeps["logger"],
): WebhookFixture {
  const world = { now: now(), anchored: Number.POSITIVE_INFINITY };
  const anchoring = withAnchors(notary, () => [["ledger", world.anchored]]);
  // Each look for events takes a turn of the event loop, so that endless looking cannot starve the test's timers.
  const credentials = override(access.credentials, {
    findLookAlikes: (name: string) => nextTurn().then(() => access.credentials.findLookAlikes(name)),
  });
  const allowedNetworks = ["127.0.0.1"];
  const deps = { notary: anchoring, access: { ...access, credentials }, allowedNetworks, now: () => world.now, logger };
  const apiClients: Principal[] = [];
  let control: Subscriber | undefined;
  t.after(async () => {
    await fixture.webhooks.close();
    for (const who of apiClients)
      await fixture.webhooks.unsubscribe(who).catch(fallbackIf(hasCode("NOT_FOUND"), undefined));
  });

  async function addApiClient(expiresAt?: number): Promise<Subscriber> {
    const name = `program ${randomUUID()}`;
    const issuer = createIssuer();
    const token = { name, roles: ["issuer"], ...(expiresAt !== undefined && { expiresAt }) } as const;
    const { credential } = await access.credentials.add(localPrincipal, token);
    await notary.issuers.addKey(issuer.signer.publicKey, name);
    async function register(statements: Promise<Uint8Array>[]): Promise<number[]> {
      const { outcomes } = await notary.register(await Promise.all(statements));
      fixture.webhooks.wake();
      return outcomes.map((outcome) => {
        if ("error" in outcome) throw outcome.error;
        return outcome.index;
      });
    }
    const program: Subscriber = {
      who: { name, kind: "token", id: name, roles: new Set(["issuer"]) },
      tokenId: credential.id,
      url: await serve(t, async (request, response) => {
        const event = { ...JSON.parse(await text(request)), headers: request.headers };
        if (event.type === "webhook.test") return void response.end();
        program.events.push(event);
        const status = await program.answer();
        if (status === 0) response.destroy();
        else response.writeHead(status).end();
      }),
      events: [],
      answer: () => 200,
      register: (length = 1) => register(Array.from({ length }, () => issuer.statement({ issuer: name }))),
      async end(index, kind) {
        const { leafHash, statement } = await notary.entry(index);
        const relation = { kind, target: leafHash, reason: "error" };
        await register([issuer.statement({ issuer: name, subject: statement.subject, relation })]);
      },
      async received(count) {
        await eventually(`${count} events have arrived`, () => program.events.length >= count);
        return program.events.map(({ data }) => data.entry);
      },
    };
    apiClients.push(program.who);
    return program;
  }

  const fixture: WebhookFixture = {
    world,
    deps,
    webhooks: createApiClientWebhooks(deps),
    addApiClient,
    async restart(changes) {
      await fixture.webhooks.close();
      fixture.webhooks = createApiClientWebhooks({ ...deps, ...changes });
      fixture.webhooks.wake();
    },
    async subscribe(events = ["entry.anchored"]) {
      const program = await addApiClient();
      await fixture.webhooks.subscribe(program.who, program.url, events);
      return program;
    },
    async settle() {
      control ??= await fixture.subscribe(["entry.revoked"]);
      for (const index of await control.register(2)) {
        const count = control.events.length;
        await control.end(index, "revokes");
        await control.received(count + 1);
      }
    },
  };
  return fixture;
}
