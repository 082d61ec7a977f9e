/** Runs `attestry demo` as a separate process, and calls the tour's shortcuts as its page does. */
import "../../demo/build.ts"; // builds the tour's page, which a fresh clone lacks
import assert from "node:assert/strict";
import { type Json, launch, nextLine, type RunOptions, type Scope } from "./program.ts";

export interface TestDemo {
  readonly tour: string;
  /** The demo's address, on 127.0.0.1. */
  readonly url: string;
  readonly data: string;
  /** Resolves with the exit code. */
  end(signal: NodeJS.Signals): Promise<number | null>;
  /** Sends a request to the demo's server, and asserts that it succeeds. */
  ask(path: string, method?: "GET" | "POST"): Promise<Json>;
}

/** Starts the demo in its default folder below `home`, on a free port. It is stopped when the test ends. */
export async function startDemo(t: Scope, options: RunOptions): Promise<TestDemo> {
  const { process: child, ended } = launch(["demo", "--port", "0", "--json"], options);
  let hasEnded = false;
  const exited = ended.then(({ code }) => {
    hasEnded = true;
    return code;
  });
  const end = (signal: NodeJS.Signals): Promise<number | null> => {
    if (!hasEnded) child.kill(signal);
    return exited;
  };
  t.after(async () => void (await end("SIGINT")));
  const line = await Promise.race([
    nextLine(child),
    ended.then(({ stdout, stderr }) => Promise.reject(new Error(`It does not start: ${stdout}${stderr}`))),
  ]);
  const { tour, data } = JSON.parse(line) as Partial<TestDemo>;
  assert.ok(tour !== undefined && data !== undefined, line);
  const url = `http://127.0.0.1:${new URL(tour).port}`;
  async function ask(path: string, method = "GET"): Promise<Json> {
    const response = await fetch(`${url}/tour/api/${path}`, {
      method,
      headers: { "content-type": "application/json" },
    });
    const body: Json = await response.json();
    assert.equal(response.status, 200, JSON.stringify(body));
    return body;
  }
  return { tour, url, data, end, ask };
}
