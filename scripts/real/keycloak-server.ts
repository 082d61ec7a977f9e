/** A real Keycloak in development mode, with a realm in memory that is set up through its Admin REST API. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { findPort } from "../../packages/network/src/free-ports.ts";
import type { Story } from "./story.ts";

export interface Keycloak {
  readonly issuer: string;
  /** The password of every user, and the secret of every client. */
  readonly secret: string;
  /** Adds an item to a list of the realm, such as `clients`. */
  addToRealm(list: string, item: object): Promise<void>;
}

/** Returns its folder and its version. @throws an error that says how to get it */
export function findKeycloak(): { readonly home: string; readonly version: string } {
  const home = process.env["KEYCLOAK_HOME"] ?? "";
  if (home !== "" && existsSync(join(home, "bin/kc.sh")))
    return { home, version: readFileSync(join(home, "version.txt"), "utf8").trim() };
  throw new Error(
    "Unpack Keycloak, and name its folder in KEYCLOAK_HOME (contributing/testing.md#on-the-real-programs).",
  );
}

export async function startKeycloak(story: Story, realm: string): Promise<Keycloak> {
  const port = await findPort();
  const secret = randomBytes(18).toString("base64url");
  story.hideSecret(secret);
  const url = `http://127.0.0.1:${port}`;
  const args = ["start-dev", "--db", "dev-mem", "--http-host", "127.0.0.1", "--http-port", String(port)];
  const env = { ...process.env, KC_BOOTSTRAP_ADMIN_USERNAME: "admin", KC_BOOTSTRAP_ADMIN_PASSWORD: secret };
  // In a process group of its own, since the script starts Java more than once.
  const child = spawn(join(findKeycloak().home, "bin/kc.sh"), args, {
    env,
    detached: true,
    stdio: ["ignore", "pipe", "pipe"],
  });
  const exited = once(child, "exit");
  const isRunning = (): boolean => child.exitCode === null && child.signalCode === null;
  let outputTail = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (chunk) => {
      outputTail = (outputTail + chunk).slice(-6000);
    });
  story.addFailureSection("Keycloak", async () => outputTail);
  story.after(async () => {
    if (isRunning() && child.pid !== undefined) process.kill(-child.pid, "SIGTERM");
    await exited;
  });

  async function fetchAdminToken(): Promise<string> {
    const body = new URLSearchParams({
      grant_type: "password",
      client_id: "admin-cli",
      username: "admin",
      password: secret,
    });
    const response = await fetch(`${url}/realms/master/protocol/openid-connect/token`, { method: "POST", body });
    assert.ok(response.ok, await response.clone().text());
    return (await response.json()).access_token;
  }

  async function post(path: string, item: object): Promise<void> {
    const headers = { authorization: `Bearer ${await fetchAdminToken()}`, "content-type": "application/json" };
    const response = await fetch(`${url}/admin/realms${path}`, { method: "POST", headers, body: JSON.stringify(item) });
    assert.ok(response.ok, `${path}: ${await response.text()}`);
  }

  await story.retryUntilSuccess(async () => isRunning() && fetchAdminToken());
  assert.ok(isRunning(), "Keycloak does not start.");
  await post("", { realm, enabled: true });
  return { issuer: `${url}/realms/${realm}`, secret, addToRealm: (list, item) => post(`/${realm}/${list}`, item) };
}
