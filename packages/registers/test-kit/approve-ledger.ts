import assert from "node:assert/strict";
import type { RegisterClient } from "@attestry/core/client";
import { parseRules } from "@attestry/core/register";
import { eventually } from "../../ledger/test-kit/chain.ts";
import type { Person } from "./register.ts";

/** The officers approve the ledger that `--ledger-registers` proposes once they are in office. */
export async function approveLedger(
  client: RegisterClient,
  register: string,
  officers: readonly Pick<Person, "sign">[],
): Promise<void> {
  const [{ id, text } = assert.fail()] = await eventually(
    () => client.proposals(register),
    ({ length }) => length === 1,
  );
  assert.ok(parseRules(text).ledger);
  for (const { sign } of officers) await client.approveRules(register, id, await sign(id));
}
