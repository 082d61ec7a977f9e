/**
 * Messages of an MQTT broker, version 5 or 3.1.1. Each becomes a line of JSON (RFC 8259) with its arrival time, its
 * topic, and its payload as `text` or `base64`. The broker queues messages while the device is offline or its disk is
 * full, since a message is acknowledged only once it is stored.
 */
import { hash } from "node:crypto";
import { unescape as unescapeUrl } from "node:querystring";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { Delivery } from "../segmenter.ts";
import { createMessageSorter, type PublishedMessage, type Subscriber, subscribeOnlyTo } from "./mqtt-subscription.ts";
import type { WatchedChunk } from "./staleness.ts";

/** The part of the library `mqtt` that is used here. The library is loaded on demand. */
export interface MqttLibrary {
  connect(url: string, options: Readonly<Record<string, unknown>>): MqttConnection;
}

interface MqttConnection extends Subscriber {
  handleMessage: (message: MqttMessage, acknowledge: (error?: Error) => void) => void;
  on(event: "connect", listener: (answer: ConnectAnswer) => void): unknown;
  on(event: "close", listener: () => void): unknown;
  on(event: "error", listener: (error: Error & { readonly code?: number | string }) => void): unknown;
  endAsync(force?: boolean): Promise<void>;
  readonly stream: { destroy(): void };
}

interface ConnectAnswer {
  readonly properties?: { readonly subscriptionIdentifiersAvailable?: boolean };
}

interface MqttMessage extends PublishedMessage {
  readonly retain: boolean;
  /** Only a message that must be acknowledged has an identifier. */
  readonly messageId?: number | undefined;
  /** Whether the broker has sent it before. */
  readonly dup?: boolean | undefined;
}

export interface MqttSubscription {
  /** The broker's URL, without the user name and password. */
  readonly broker: string;
  readonly username: string | undefined;
  readonly password: string | undefined;
  /** May have wildcards: `bus/+/position`, `bus/#`. */
  readonly topic: string;
}

/** Parses `mqtt://[USER:PASSWORD@]HOST[:PORT]/TOPIC`; undefined for anything else. A `%` that begins no escape stands for itself. */
export function parseMqttAddress(address: string): MqttSubscription | undefined {
  const [, base = "", topic = ""] = /^(mqtts?:\/\/[^/]+)\/(.+)$/i.exec(address) ?? [];
  const url = URL.parse(base);
  if (url === null || url.hostname === "") return undefined;
  const [username, password] = [url.username, url.password].map((text) => unescapeUrl(text) || undefined);
  return { broker: `${url.protocol}//${url.host}`, username, password, topic };
}

/** Seconds for which the broker keeps messages for an offline device. */
const sessionExpirySeconds = 7 * secondsPerDay;
const closeTimeoutMs = 2000;
/** Reason codes of brokers that support only version 3.1.1 (MQTT 5 §3.2.2.2, MQTT 3.1.1 §3.2.2.3). */
const unsupportedVersionCodes = new Set<unknown>([1, 132]);

/** How many stored messages are remembered. A broker sends only so many before it waits for an acknowledgement. */
export const maxUnacknowledged = 100;

export interface TopicOptions {
  /** Where the subscribed topics are remembered. Without that file, earlier topics stay subscribed. */
  readonly memoryPath?: string | undefined;
  /** Called for each message that is left out because it does not match the configured topic. */
  onOtherTopic?(topic: string): void;
}

/**
 * Ends when `stop` aborts.
 * @param device identifies the session at the broker; must be unique
 * @param onError called with the reason for an outage, and with undefined on recovery
 * @param storedLines the last lines of an interrupted run. The broker may have missed their acknowledgements
 */
export async function* readMqttMessages(
  library: MqttLibrary,
  { broker, username, password, topic }: MqttSubscription,
  device: string,
  stop: AbortSignal,
  onError: (reason: string | undefined) => void,
  storedLines: readonly string[] = [],
  { memoryPath, onOtherTopic }: TopicOptions = {},
): AsyncGenerator<WatchedChunk> {
  const queue: { readonly message: MqttMessage; readonly line: string; readonly delivery: Delivery }[] = [];
  const sorter = createMessageSorter(topic);
  let storedKeys = storedLines.map(keyOf);
  let closeCount = 0;
  let arrival = Promise.withResolvers<void>();
  const wake = (): void => arrival.resolve();
  const openConnection = (protocolVersion: 5 | 4): MqttConnection => {
    const client = library.connect(broker, {
      protocolVersion,
      username,
      password,
      clientId: `attestry-${device}`,
      clean: false,
      resubscribe: false,
      reconnectPeriod: 2000,
      reconnectOnConnackError: true,
      timerVariant: "native",
      ...(protocolVersion === 5 && {
        properties: { sessionExpiryInterval: sessionExpirySeconds, receiveMaximum: maxUnacknowledged },
      }),
    });
    client.handleMessage = (message, done) => {
      const line = toJsonLine(message);
      const closeCountAtArrival = closeCount;
      const isWithdrawn = (): boolean => message.messageId !== undefined && closeCount !== closeCountAtArrival;
      const acknowledge = (): void => {
        storedKeys = [...storedKeys.slice(1 - maxUnacknowledged), keyOf(line)];
        sorter.noteHandled(message);
        if (closeCount === closeCountAtArrival) done();
      };
      queue.push({ message, line, delivery: { acknowledge, isWithdrawn } });
      wake();
    };
    client.on("close", () => void (client === connection && closeCount++));
    client.on("connect", ({ properties }) => {
      const hasIdentifiers = protocolVersion === 5 && properties?.subscriptionIdentifiersAvailable !== false;
      subscribeOnlyTo(topic, client, { hasIdentifiers, memoryPath }).then(
        () => onError(undefined),
        (error: Error) => onError(`the broker refuses the topic ${topic}: ${error.message}`),
      );
    });
    client.on("error", (error) => {
      if (protocolVersion === 5 && unsupportedVersionCodes.has(error.code) && client === connection) {
        void client.endAsync(true).catch(() => {}); // harmless: clean-up
        connection = openConnection(4);
      } else onError(error.message || String(error.code));
    });
    return client;
  };
  let connection = openConnection(5);
  stop.addEventListener("abort", wake, { once: true });
  try {
    while (!stop.aborted) {
      const next = queue.shift();
      if (next === undefined) {
        await arrival.promise;
        arrival = Promise.withResolvers();
        continue;
      }

      const { message, line, delivery } = next;
      const kind = message.dup && storedKeys.includes(keyOf(line)) ? "copy" : sorter.sort(message);
      if (kind === "other topic") onOtherTopic?.(message.topic);
      // The broker sends a retained message at each connection, however long ago its sender stopped.
      const staleness = message.retain ? ({ reason: "retained" } as const) : undefined;
      if (kind === "wanted") yield { bytes: Buffer.from(`${line}\n`), delivery, staleness };
      else delivery.acknowledge();
    }
  } finally {
    stop.removeEventListener("abort", wake);
    // A connection with unread messages never sees the broker's end.
    const timer = setTimeout(() => connection.stream.destroy(), closeTimeoutMs);
    await connection.endAsync().catch(() => {}); // harmless: clean-up
    clearTimeout(timer);
  }
}

function toJsonLine({ topic, payload, retain, messageId: packet }: MqttMessage): string {
  const bytes = Buffer.from(payload as Uint8Array);
  const text = bytes.toString("utf8");
  const isText = Buffer.from(text, "utf8").equals(bytes);
  const body = isText ? { text } : { base64: bytes.toString("base64") };
  const time = new Date().toISOString();
  return JSON.stringify({ time, topic, ...body, ...(retain && { retained: true }), packet });
}

/** What a message has in common with its repetition: all of its line but the arrival time. */
function keyOf(line: string): string {
  return hash("sha256", line.slice(line.indexOf(",")));
}
