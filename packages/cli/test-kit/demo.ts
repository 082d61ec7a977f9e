/** `attestry demo` as a process of its own, and the tour's shortcuts as its page uses them. */
import assert from "node:assert/strict";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { firstLine, type Json, type RunOptions, type Scope, start } from "./program.ts";

export interface TestDemo {
  readonly tour: string;
  /** The demo's address, on 127.0.0.1. */
  readonly url: string;
  readonly data: string;
  readonly process: ChildProcess;
  /** Resolves with the exit code. */
  end(signal: NodeJS.Signals): Promise<number | null>;
  /** Asserts that the server accepts it. */
  ask(path: string, method?: "GET" | "POST"): Promise<Json>;
}

/** In its usual folder below `home`, on a free port; it ends with the test at the latest. */
export async function startDemo(t: Scope, options: RunOptions): Promise<TestDemo> {
  const child = start(["demo", "--port", "0", "--json"], options);
  const exited = once(child, "exit").then(([code]) => code as number | null);
  const end = (signal: NodeJS.Signals): Promise<number | null> => {
    child.kill(signal);
    return exited;
  };
  t.after(async () => void (await end("SIGINT")));
  const line = await firstLine(child);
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
  return { tour, url, data, process: child, end, ask };
}
