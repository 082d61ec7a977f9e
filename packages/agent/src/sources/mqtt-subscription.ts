/**
 * Keeps a recording to its configured topic. A broker remembers each subscription of a device, and cannot be asked to
 * list them. A clean session would end them all, but would also discard the messages that wait for the device. So the
 * earlier topics that are known are unsubscribed, and what any other subscription delivers is sorted out.
 */
import { hash } from "node:crypto";
import { looseObject, v } from "@attestry/core/internal/schema";
import { readSourceMemory, writeSourceMemory } from "./source-memory.ts";

export interface Subscriber {
  subscribeAsync(topic: string, options: { readonly qos: 1; readonly properties?: object }): Promise<unknown>;
  unsubscribeAsync(topics: string[]): Promise<unknown>;
}

export interface PublishedMessage {
  readonly topic: string;
  readonly payload: Uint8Array | string;
  /** The subscriptions that delivered it (MQTT 5 §3.3.2.3.8). */
  readonly properties?: { readonly subscriptionIdentifier?: number | readonly number[] | undefined } | undefined;
}

/** `copy`: another subscription has just delivered the same message. */
export type MessageKind = "wanted" | "copy" | "other topic";

export interface MessageSorter {
  sort(message: PublishedMessage): MessageKind;
  /** Call it once the message is stored or left out. Until then the broker may send the message again. */
  noteHandled(message: PublishedMessage): void;
}

/** A broker sends the copies of one message back to back. */
const maxCopyDelayMs = 1000;
const noIdentifier = 0;
const memorySchema = looseObject({ topics: v.array(v.string()) });

/** From 1 to 2^24, and the same in every run. */
function identifierOf(topic: string): number {
  return 1 + Number.parseInt(hash("sha256", topic).slice(0, 6), 16);
}

/** Subscribes before it unsubscribes, so that no message is missed in between. */
export async function subscribeOnlyTo(
  topic: string,
  client: Subscriber,
  { hasIdentifiers, memoryPath }: { readonly hasIdentifiers: boolean; readonly memoryPath: string | undefined },
): Promise<void> {
  const earlierTopics = readSourceMemory(memoryPath, memorySchema)?.topics.filter((other) => other !== topic) ?? [];
  writeSourceMemory(memoryPath, { topics: [...earlierTopics, topic] });

  const properties = { subscriptionIdentifier: identifierOf(topic) };
  await client.subscribeAsync(topic, { qos: 1, ...(hasIdentifiers && { properties }) });
  if (earlierTopics.length === 0) return;

  await client.unsubscribeAsync(earlierTopics);
  writeSourceMemory(memoryPath, { topics: [topic] });
}

interface WantedMessage {
  readonly message: PublishedMessage;
  readonly handledAtMs: number;
  /** The identifiers of the subscriptions that have delivered it. */
  readonly subscriptions: Set<number>;
}

/**
 * Another subscription's message may have been queued before this subscription was made. So a message on the topic is
 * left out only if another subscription has just delivered an equal one. If one subscription delivers a value twice,
 * the value was published twice.
 */
export function createMessageSorter(topic: string): MessageSorter {
  const ownIdentifier = identifierOf(topic);
  let hasSeenOwn = false;
  let last: WantedMessage | undefined;

  function subscriptionOf({ properties }: PublishedMessage): number {
    const identifiers = [properties?.subscriptionIdentifier ?? noIdentifier].flat();
    return identifiers.includes(ownIdentifier) ? ownIdentifier : (identifiers[0] ?? noIdentifier);
  }

  function sort(message: PublishedMessage): MessageKind {
    const subscription = subscriptionOf(message);
    if (subscription !== ownIdentifier && !matchesTopic(topic, message.topic)) return "other topic";
    if (last === undefined || performance.now() - last.handledAtMs >= maxCopyDelayMs) return "wanted";
    if (!isSameContent(last.message, message)) return "wanted";

    // The broker's session may have several subscriptions without an identifier. They cannot be told apart.
    if (subscription === noIdentifier && hasSeenOwn) return "copy";
    return last.subscriptions.has(subscription) ? "wanted" : "copy";
  }

  function noteHandled(message: PublishedMessage): void {
    const [kind, subscription] = [sort(message), subscriptionOf(message)];
    if (kind === "wanted") last = { message, handledAtMs: performance.now(), subscriptions: new Set() };
    if (kind !== "other topic") last?.subscriptions.add(subscription);
    hasSeenOwn ||= subscription === ownIdentifier;
  }

  return { sort, noteHandled };
}

function isSameContent(first: PublishedMessage, second: PublishedMessage): boolean {
  return first.topic === second.topic && Buffer.from(first.payload).equals(Buffer.from(second.payload));
}

/** MQTT 5 §4.7.1, and §4.8.2 for shared subscriptions. `$queue/` and `$exclusive/` are prefixes of the broker EMQX. */
function matchesTopic(filter: string, topic: string): boolean {
  const filterLevels = filter.replace(/^\$(share\/[^/]+|queue|exclusive)\//, "").split("/");
  const levels = topic.split("/");
  const isOpen = filterLevels.at(-1) === "#";
  const fixedLevels = isOpen ? filterLevels.slice(0, -1) : filterLevels;

  const hasLength = isOpen ? levels.length >= fixedLevels.length : levels.length === fixedLevels.length;
  return hasLength && fixedLevels.every((level, index) => level === "+" || level === levels[index]);
}
