/** Shared by this package's tests: starts the emulators as separate processes, or gives the reason to skip. */

import { type ChildProcess, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { join } from "node:path";
import { v8Options } from "../../../scripts/test/node-options.ts";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import { findPort } from "../../network/src/free-ports.ts";
import { hasSdk } from "../src/sdk.ts";

/** The reason to skip a test, when the libraries are not there. */
export const missing: string | undefined = hasSdk("@azure/storage-blob")
  ? undefined
  : "the libraries of Azure and the emulators are not installed: npm run setup:azure";

export { temporaryFolder };

export interface Emulator {
  readonly port: number;
  stop(signal?: NodeJS.Signals): Promise<void>;
}

/** Starts an emulator, and waits until it prints that it is listening. */
async function startEmulator(program: string, args: (port: number) => readonly string[]): Promise<Emulator> {
  const port = await findPort();
  const path = join(import.meta.dirname, "../sdk/node_modules", program);
  const child = spawn(process.execPath, [...v8Options, path, ...args(port)], { stdio: ["ignore", "pipe", "pipe"] });
  await listening(child);
  return {
    port,
    stop: async (signal = "SIGKILL") => {
      const exited = once(child, "exit");
      child.kill(signal);
      await exited;
    },
  };
}

/**
 * Starts azurite, the emulator of Azure Blob Storage. `kept`: "--inMemoryPersistence", or "--location" and a folder.
 */
export function startBlobEmulator(...kept: readonly string[]): Promise<Emulator> {
  return startEmulator("azurite/dist/src/blob/main.js", (port) => {
    const options = ["--silent", "--disableTelemetry", "--skipApiVersionCheck", ...kept];
    return ["--blobPort", String(port), ...options];
  });
}

/** Starts @vercel/cosmosdb-server, an in-memory emulator of Cosmos DB. */
export function startCosmosEmulator(): Promise<Emulator> {
  const options = ["--host", "127.0.0.1", "--no-ssl"];
  return startEmulator("@vercel/cosmosdb-server/lib/cli.js", (port) => ["--port", String(port), ...options]);
}

/** Not the drivers' own types, which need Microsoft's libraries: other packages' tests are checked without those. */
interface Fixture {
  readonly container: string;
  readonly patience: number;
}

// Azurite's well-known account name and key.
const account = "devstoreaccount1";
const publishedKey = "Eby8vdM02xNOcqFlqUwJPLlmEtlCDXJ1OUzFT50uSRZ6IFsuFq2UVErCz4I6tq/K1SZFPTOtr/KBHBeksoGMGw==";

/** The options for a new, randomly named container in the Blob Storage emulator on that port. */
export function blobFixture(port: number, key: string = publishedKey): Fixture & { connectionString: string } {
  const endpoint = `http://127.0.0.1:${port}/${account}`;
  const connectionString = `DefaultEndpointsProtocol=http;AccountName=${account};AccountKey=${key};BlobEndpoint=${endpoint};`;
  return { connectionString, container: `vault-${randomBytes(8).toString("hex")}`, patience: 20_000 };
}

/** The options for a new, randomly named container in the Cosmos DB emulator on that port. */
export function cosmosFixture(port: number): Fixture & Record<"endpoint" | "key" | "database", string> {
  const container = `vault-${randomBytes(8).toString("hex")}`;
  const key = Buffer.from("the emulator takes any key").toString("base64");
  const endpoint = `http://127.0.0.1:${port}`;
  return { endpoint, key, database: "attestry", container, patience: 20_000 };
}

function listening(child: ChildProcess): Promise<void> {
  return new Promise((resolve, reject) => {
    let output = "";
    const read = (text: Buffer) => {
      output += text;
      if (/listen|Ready to accept/i.test(output)) resolve();
    };
    child.stdout?.on("data", read);
    child.stderr?.on("data", read);
    child.once("exit", (code) => reject(new Error(`the emulator ended with ${code}: ${output}`)));
  });
}
