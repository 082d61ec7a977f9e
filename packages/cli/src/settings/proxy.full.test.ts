/** How commands reach a notary: `--server` and `--data`, and the proxy that the environment names. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, request } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { Command } from "commander";
import { serve } from "../../test-kit/http.ts";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";
import { commands } from "../program.ts";

function leavesOf(command: Command): Command[] {
  return command.commands.length === 0 ? [command] : command.commands.flatMap(leavesOf);
}

function nameOf(command: Command): string {
  return command.parent?.parent ? `${nameOf(command.parent)} ${command.name()}` : command.name();
}

/** Commands and groups that never contact a notary. Every other command must take --server and --data. */
const withoutNotary = [
  ...["demo", "init", "ledger trial", "service", "up", "witness"], // these commands are servers, or set one up
  ...["audit", "backup", "join", "repair", "restore", "key new", "key import", "key list", "key replace"], // these commands open a data folder
  "grant", // opens only a database
  "completion",
  ...["inspect", "proof check", "proof export", "register disclose", "renew files", "renew key"], // these commands only read files
  ...["trust export", "trust show", "install", "network"],
  ...["account", "approve", "chaincode", "cordapp", "resign", "rotate-log-key", "status", "trust"].map(
    (name) => `ledger ${name}`,
  ),
];

test("every command that talks to a notary takes --server and --data", async () => {
  const program = new Command("attestry");
  for (const { name, load } of commands) (await load()).configure(program.command(name));
  const takes = (command: Command, flags: string): boolean => command.options.some((one) => one.flags === flags);
  const wrong = leavesOf(program).filter((command) => {
    const isListed = withoutNotary.some((name) => `${nameOf(command)} `.startsWith(`${name} `));
    const hasServer = takes(command, "--server <url>"); // this option also turns on the proxy
    const namesNotary =
      takes(command, "--notary <url>") ||
      command.registeredArguments.some(({ description }) => description === "the server's URL");
    return isListed ? hasServer || namesNotary : !hasServer || !takes(command, "--data <dir>");
  });
  assert.ok(leavesOf(program).length > 90);
  assert.deepEqual(wrong.map(nameOf), []);
});

/** A proxy that forwards every request to one port of this machine. `asked` lists the hosts that were asked for. */
async function startProxy(t: TestContext, port: number): Promise<{ address: string; asked: string[] }> {
  const asked: string[] = [];
  const proxy = createServer((incoming, answer) => {
    const { hostname, pathname, search } = new URL(incoming.url ?? "");
    asked.push(hostname);
    const { method, headers } = incoming;
    const onward = request({ host: "127.0.0.1", port, path: pathname + search, method, headers }, (response) =>
      response.pipe(answer.writeHead(response.statusCode ?? 502, response.headers)),
    );
    incoming.pipe(onward.on("error", () => answer.destroy()));
  });
  proxy.on("connect", ({ url = "" }, client) => {
    asked.push(url.replace(/:\d+$/, ""));
    const onward = connect(port, "127.0.0.1").on("error", () => client.destroy());
    client.on("error", () => onward.destroy()).write("HTTP/1.1 200 OK\r\n\r\n");
    client.pipe(onward).pipe(client);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  t.after(() => proxy.close().closeAllConnections());
  return { address: `127.0.0.1:${(proxy.address() as AddressInfo).port}`, asked };
}

/** Loaded into the command, so that every host name resolves to this machine without a DNS query. */
const resolver = `const dns = require("node:dns"), { lookup } = dns;
dns.lookup = (_name, ...rest) => lookup("127.0.0.1", ...rest);`;

test("commands obey HTTP_PROXY, HTTPS_PROXY and NO_PROXY, and reach this machine directly", async (t) => {
  const home = temporaryHome(t);
  const notary = await startNotary(t, home, ["--no-ledger"]);
  const port = Number(new URL(notary.url).port);
  const { address, asked } = await startProxy(t, port);
  writeFileSync(join(home, "resolver.cjs"), resolver);
  writeFileSync(join(home, "deed.txt"), "a deed");
  assert.equal((await run(["notarize", "deed.txt", "--server", notary.url, "--data", notary.data], { home })).code, 0);
  const none = { http_proxy: "", HTTP_PROXY: "", https_proxy: "", HTTPS_PROXY: "", no_proxy: "", NO_PROXY: "" };
  const find = async (server: string, variables: Record<string, string>) => {
    const env = { ...none, ...variables, NODE_OPTIONS: "--require ./resolver.cjs" };
    const ran = await run(["find", "deed.txt", "--server", server, "--data", notary.data], { home, env });
    return { outcome: [ran.code, [...new Set(asked.splice(0))].join()], stderr: ran.stderr };
  };
  const named = `http://notary.test:${port}`;
  const HTTP_PROXY = `http://${address}`;
  assert.deepEqual((await find(named, { HTTP_PROXY })).outcome, [0, "notary.test"]);
  // The notary has no TLS, so the tunnel is opened and the handshake fails.
  assert.deepEqual((await find(`https://notary.test:${port}`, { https_proxy: address })).outcome, [3, "notary.test"]);
  assert.deepEqual((await find(named, { HTTP_PROXY, NO_PROXY: "other.test, notary.test" })).outcome, [0, ""]);
  assert.deepEqual((await find(`http://localhost:${port}`, { HTTP_PROXY })).outcome, [0, ""]);
  const wrong = await find(notary.url, { HTTP_PROXY: "http://clerk:secret@" });
  assert.deepEqual(wrong.outcome, [0, ""]);
  assert.match(wrong.stderr, /HTTP_PROXY cannot be used/);
  assert.doesNotMatch(wrong.stderr, /secret/);
});

test("admin.token reaches its notary's listening address without the proxy", {
  skip: process.platform === "darwin" && "macOS has only 127.0.0.1",
}, async (t) => {
  const home = temporaryHome(t);
  const notary = await startNotary(t, home, ["--no-ledger", "--host", "127.0.0.2"]);
  const env = {
    HTTP_PROXY: await serve(t, () => new Response(null, { status: 502 })),
    http_proxy: "",
    NO_PROXY: "",
    no_proxy: "",
  };
  const { code, stderr } = await run(["token", "list", "--data", notary.data], { home, env });
  assert.equal(code, 0, stderr);
});
