import type { ApplicationPage } from "./api-types.ts";
import { withinRate } from "./batched-notary.ts";
import type { RegisterClient } from "./register-client.ts";

/** The numbers of the pending applications that identify one person or correct one import with this one, oldest first. */
async function listSet(client: RegisterClient, register: string, application: number): Promise<number[]> {
  const numbers: number[] = [];
  for (let cursor: number | undefined = Number.MAX_SAFE_INTEGER; cursor !== undefined;) {
    const query = { with: application, before: cursor };
    const page: ApplicationPage = await withinRate(() => client.applications(register, query));
    numbers.push(...page.applications.map((item) => item.application));
    cursor = page.next;
  }
  return numbers.reverse();
}

/** Refuses all of a set as a registrar, and resolves to their number. After an error, call it again. */
export async function refuseSet(
  client: RegisterClient,
  register: string,
  application: number,
  reason: string,
): Promise<number> {
  const numbers = await listSet(client, register, application);
  for (const number of numbers) await withinRate(() => client.refuse(register, number, reason));
  return numbers.length;
}
