import assert from "node:assert/strict";
import { mkdirSync, readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pino } from "pino";
import { startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { createIssuer, refusal, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { openSecurityLog } from "./security-log.ts";

/** Returns these members' values for each line of the security log. */
function linesOf(path: string, ...names: string[]): string[] {
  const lines = readFileSync(path, "utf8").trimEnd().split("\n");
  return lines.map((line) => names.flatMap((name) => JSON.parse(line)[name] ?? []).join(" "));
}

test("without any setting, sign-ins and refusals are in the security log, and secrets are not", async (t) => {
  const server = await startVaultServer(t);
  const token = await server.tokenFor("clerk", "reader");
  await server.ask("GET", "/v1/tokens");
  await server.ask("GET", "/v1/tokens", { token });
  await server.ask("GET", "/v1/session", { token: "atk_guessed" });
  await server.fetch("/v1/entries/99");
  const link = server.makePortalLink();
  const [cookie = ""] = (await fetch(link, { redirect: "manual" })).headers.get("set-cookie")?.split(";") ?? [];
  await fetch(link);
  const { csrf } = (await (await server.fetch("/v1/session", { headers: { cookie } })).json()) as { csrf: string };
  await server.fetch("/auth/logout", {
    method: "POST",
    headers: { cookie, origin: server.url, "x-attestry-csrf": csrf },
  });
  await server.batch([await createIssuer().statement(), await createIssuer().statement()]);
  await server.close();
  const path = join(server.data, "security.log");
  assert.deepEqual(linesOf(path, "event", "who", "ip", "route", "code", "count"), [
    "started",
    "authenticated administrator 127.0.0.1",
    "token-added administrator",
    "refused clerk 127.0.0.1 /v1/tokens POLICY_FORBIDDEN 1",
    "refused 127.0.0.1 /v1/session POLICY_UNAUTHORISED 1",
    "signed-in administrator 127.0.0.1",
    "refused 127.0.0.1 /auth/local POLICY_SIGN_IN 1",
    "signed-out administrator 127.0.0.1",
    "refused 127.0.0.1 /v1/entries POLICY_ISSUER_UNKNOWN 2",
    "stopped",
  ]);
  for (const secret of [token, server.token, "atk_guessed", csrf, cookie.slice(-20), link.slice(-20)])
    assert.ok(!readFileSync(path, "utf8").includes(secret));
});

test("a flood of refusals is counted, and hides no sign-in", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const path = join(temporaryFolder(t), "security.log");
  const log = openSecurityLog(path, pino({ level: "silent" }));
  for (let at = 0; at < 2000; at++) log.write({ event: "refused", ip: at < 1000 ? "one" : `client ${at}` });
  log.write({ event: "signed-in", ip: "one" });
  t.mock.timers.tick(60_000);
  await new Promise(setImmediate);
  log.write({ event: "refused", ip: "one" });
  const last = ["signed-in one", "more-refused one 940", "more-refused 760", "refused one"];
  assert.deepEqual(linesOf(path, "event", "ip", "count").slice(301), last);
});

test("the file can be rotated; a line that cannot be written goes to the ordinary logger", (t) => {
  const path = join(temporaryFolder(t), "security.log");
  const others: string[] = [];
  const logger = pino({}, { write: (line) => void others.push(line) });
  const log = openSecurityLog(path, logger);
  renameSync(path, `${path}.1`);
  log.write({ event: "signed-in" });
  assert.deepEqual(linesOf(path, "event"), ["signed-in"]);
  renameSync(path, `${path}.2`);
  mkdirSync(path);
  log.write({ event: "signed-out", who: "ana" });
  assert.equal(log.failedLineCount, 1);
  assert.match(others.join(), /"signed-out","who":"ana"/);
  assert.throws(() => openSecurityLog(path, logger), refusal("USAGE_FILE"));
  process.env["ATTESTRY_SERVICE"] = "systemd";
  t.after(() => delete process.env["ATTESTRY_SERVICE"]);
  assert.equal(openSecurityLog(path, logger).failedLineCount, 1, "a service starts all the same");
});
