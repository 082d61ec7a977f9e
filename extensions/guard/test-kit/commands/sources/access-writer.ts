/** Writes Access files for tests, by one process of `AccessWriter.java`. */
import assert from "node:assert/strict";
import { type ChildProcessWithoutNullStreams, spawn, spawnSync } from "node:child_process";
import { globSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { after } from "node:test";
import { findAddOn } from "@attestry/platform/internal/add-ons";

export interface AccessWriter {
  /** Why tests cannot run here. */
  readonly skip: string | undefined;
  /** Runs one of the program's commands. The file has the change when it resolves. */
  write(...parts: string[]): Promise<void>;
}

/** A value as a part of a command. */
export const cell = (text: string | null): string => (text === null ? "-" : Buffer.from(text).toString("hex"));

export function accessWriter(): AccessWriter {
  const [jar] = globSync(join(import.meta.dirname, "../../../../../.nodes/jackcess/*.jar"));
  const isThere = jar && findAddOn("access", "mdb-reader") && spawnSync("javac", ["-version"]).status === 0;
  let child: ChildProcessWithoutNullStreams | undefined;
  let answers: AsyncIterator<string>;
  let said = "";
  after(() => void child?.kill());
  return {
    skip: isThere ? undefined : "needs a JDK, Jackcess and the add-on access: run .ci/tools",
    async write(...parts) {
      if (child === undefined) {
        const program = join(import.meta.dirname, "AccessWriter.java");
        child = spawn("java", ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", String(jar), program]);
        child.stderr.on("data", (piece) => (said += piece));
        answers = createInterface(child.stdout)[Symbol.asyncIterator]();
      }
      child.stdin.write(`${parts.join("\t")}\n`);
      assert.equal((await answers.next()).value ?? said, "ok");
    },
  };
}
