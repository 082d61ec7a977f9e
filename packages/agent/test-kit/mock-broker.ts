/**
 * For tests: an MQTT broker in memory, with a stand-in for the client library. Like Mosquitto, it sends a client of
 * version 5 one copy of a message for each matching subscription, and a client of version 3.1.1 only one copy.
 */
import { EventEmitter } from "node:events";
import type { MqttLibrary } from "../src/sources/mqtt.ts";

export interface MockBroker {
  readonly library: MqttLibrary;
  /** The client's subscriptions, each with its identifier. They outlast a connection. */
  readonly subscriptions: Map<string, number | undefined>;
  publish(topic: string, payload: string): void;
  /** Drops the connection. The client connects again by itself. */
  restart(keepsSession: boolean): void;
}

export interface MockBrokerOptions {
  readonly version: 4 | 5;
  /** Whether the copy for the newest subscription is sent first. */
  readonly isNewestFirst: boolean;
}

export function matchesFilter(filter: string, topic: string): boolean {
  const pattern = filter
    .replace(/^\$share\/[^/]+\//, "")
    .replaceAll("+", "[^/]*")
    .replace("/#", "(/.*)?");
  return new RegExp(`^${pattern}$`).test(topic);
}

/** The broker has the session of one client. */
export function createMockBroker({ version, isNewestFirst }: MockBrokerOptions): MockBroker {
  const subscriptions = new Map<string, number | undefined>();
  let queue: object[] = [];
  let messageCount = 0;
  let client: ReturnType<typeof connect> | undefined;
  let inFlight: object | undefined;

  function sendNext(): void {
    const [message] = queue;
    if (client === undefined || message === undefined || inFlight !== undefined) return;
    inFlight = message;
    client.handleMessage(message, () => {
      [queue, inFlight] = [queue.slice(1), undefined];
      sendNext();
    });
  }

  function disconnect(): void {
    if (inFlight !== undefined) Object.assign(inFlight, { dup: true });
    client?.emit("close");
    [client, inFlight] = [undefined, undefined];
  }

  function accept(connection: ReturnType<typeof connect>): void {
    if (connection.hasEnded) return;
    client = connection;
    connection.emit("connect", {});
    sendNext();
  }

  function connect(_url: string, { protocolVersion }: { readonly protocolVersion: number }) {
    const connection = Object.assign(new EventEmitter(), {
      hasEnded: false,
      stream: { destroy() {} },
      handleMessage(_message: object, _acknowledge: () => void): void {},
      async subscribeAsync(filter: string, options: { readonly properties?: { subscriptionIdentifier?: number } }) {
        subscriptions.set(filter, version === 5 ? options.properties?.subscriptionIdentifier : undefined);
        return [{ qos: 1 }];
      },
      async unsubscribeAsync(filters: readonly string[]): Promise<void> {
        for (const filter of filters) subscriptions.delete(filter);
      },
      async endAsync(): Promise<void> {
        connection.hasEnded = true;
        if (client === connection) disconnect();
      },
    });
    const refusal = Object.assign(new Error("Unacceptable protocol version"), { code: 1 });
    setImmediate((): void => void (protocolVersion > version ? connection.emit("error", refusal) : accept(connection)));
    return connection;
  }

  return {
    library: { connect } as unknown as MqttLibrary,
    subscriptions,
    publish(topic, payload) {
      const matches = [...subscriptions].filter(([filter]) => matchesFilter(filter, topic));
      if (isNewestFirst) matches.reverse();
      for (const [, subscriptionIdentifier] of version === 5 ? matches : matches.slice(0, 1))
        queue.push({ topic, payload, messageId: ++messageCount, properties: { subscriptionIdentifier } });
      sendNext();
    },
    restart(keepsSession) {
      const connection = client;
      disconnect();
      if (!keepsSession) {
        queue = [];
        subscriptions.clear();
      }
      if (connection !== undefined) setTimeout(accept, 2000, connection);
    },
  };
}
