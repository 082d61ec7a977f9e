/** Whether a clerk is offered the counter of a register, which may follow the office's own system. */
import { createFeedClient, createRegisterClient, type FeedState } from "@attestry/core/client";
import { feedStepNameOf } from "@attestry/core/internal/register";

async function readCounterState(register: string): Promise<FeedState["counter"]> {
  const connection = { url: location.origin };
  const { steps } = JSON.parse((await createRegisterClient(connection).rules(register)).text) as { steps: object };
  return (feedStepNameOf("entry") in steps && (await createFeedClient(connection).get(register)).counter) || "open";
}

/** It only decides what is offered; the notary checks each recording itself. */
export function fetchCounterState(register: string): Promise<FeedState["counter"]> {
  return readCounterState(register).catch(() => "open" as const); // harmless: optional
}

/** Those of the registers whose counters are hidden. */
export async function listFollowed(registers: readonly string[]): Promise<string[]> {
  const states = await Promise.all(registers.map(fetchCounterState));
  return registers.filter((_, index) => states[index] !== "open");
}
