/** For stories that compare the answers of three notaries. With one notary, they ask that one each time. */
import assert from "node:assert/strict";
import type { TestServer } from "../notary.ts";

/** The options of a client with the administrator's token. */
export const contactOf = ({ url, token }: TestServer): { url: string; token: string } => ({ url, token });

/** Asks once for each of three notaries, and returns the answer that all have given. */
export async function askThrice<T>(ask: () => Promise<T>): Promise<T> {
  const answer = await ask();
  assert.deepEqual(await ask(), answer);
  assert.deepEqual(await ask(), answer);
  return answer;
}

/** The body of an answer that must be a success. */
export async function textOf(answer: Promise<Response>): Promise<string> {
  const response = await answer;
  const text = await response.text();
  assert.ok(response.ok, `${response.url}: ${text}`);
  return text;
}
