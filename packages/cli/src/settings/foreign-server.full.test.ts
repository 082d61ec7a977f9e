// No command and no call of the library gives a foreign server a token that the user did not name. The stand-in is the
// most convincing one possible: at another port, it answers exactly as the folder's own notary does.
import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import * as core from "@attestry/core";
import { withoutFfmpeg } from "../../../agent/test-kit/videos.ts";
import { testPdf } from "../../../core/test-kit/pdf.ts";
import { edit } from "../../../server/test-kit/tampering.ts";
import { loadRunnableCommands } from "../../test-kit/command-names.ts";
import { startLosingProxy, type Traffic } from "../../test-kit/lost/proxy.ts";
import { repeating, scenarios } from "../../test-kit/lost/scenarios.ts";
import { openOffice } from "../../test-kit/lost/trial.ts";
import { run } from "../../test-kit/program.ts";
import { withYes } from "../../test-kit/with-yes.ts";
import * as library from "../library/index.ts";

const office = await openOffice();
const { home, data, token } = office;
const standIn = await startLosingProxy(office.suite, office.url);
const server = standIn.url;
const withheld = `admin.token was not sent to ${server}`;
const commands = await loadRunnableCommands();
await office.must(`notarize ${office.write("known")}`);
await office.must(`register import land ${office.write("known.csv", "number,holder,share\n1,Ana,1\n")}`);
await office.local(`ledger account --data ${data}`);
office.write("notary/device.token", "of-a-device");
office.write("notary/device.server", office.url);
edit(join(home, "added.db"), "CREATE TABLE deeds (id INTEGER PRIMARY KEY, owner TEXT)");

const ledger = `--ledger ${server} --contract 0x${"1".repeat(40)}`;

/** The arguments of the commands that need some, and have no scenario. */
const argsByCommand: Readonly<Record<string, string>> = {
  verify: "known",
  find: "known",
  custody: "known",
  status: "--check",
  monitor: "--state monitor.json",
  mirror: "--to mirror",
  "key accept": "0".repeat(64),
  "trust update": `${office.write("empty.trust.json", "{}")} --fingerprint ${"0".repeat(64)}`,
  "proof refresh": "known",
  "proof absence": "land 2",
  "ledger deploy": `--ledger ${server}`,
  "ledger status": ledger,
  "ledger propose": `set-log-key ${ledger}`,
  "ledger approve": `0x${"1".repeat(64)} ${ledger}`,
  "ledger approve-rules": `land --ledger ${server}`,
  "ledger connect": "connection",
  "witness add": server,
  "guard add": "added --source sqlite:added.db --table deeds",
  "register show": "land 1",
  "register find": "land Ana",
  "register day-book": "land",
  "register mine": "land",
  "register steps": "land",
  "register export": "land --out land.csv",
  "register work": "land",
};

/** They share the options of their group, but ask no notary. */
const localCommands = ["guard release", "guard changes", "guard list"];

function assertNoToken({ requests }: Traffic): void {
  for (const { url, headers, body } of requests) {
    assert.equal(headers.authorization, undefined, url);
    assert.equal(headers.cookie, undefined, url);
    assert.ok(!`${url}${JSON.stringify(headers)}${Buffer.concat(body)}`.includes(token), url);
  }
}

function assertNamedToken({ requests }: Traffic): void {
  assert.ok(
    requests.some(({ headers }) => headers.authorization === `Bearer ${token}`),
    "a named token arrives",
  );
}

const takesServer = (name: string): boolean =>
  commands.get(name.replace(/ --.*/, ""))?.options.some(({ long }) => long === "--server") === true;
const names = new Set([
  ...Object.keys(scenarios),
  ...Object.keys(argsByCommand),
  ...commands.keys().filter(takesServer),
]).difference(new Set([...Object.keys(repeating), ...localCommands]));

for (const [index, name] of [...names].entries())
  test(`attestry ${name}`, { skip: name === "clip" && withoutFfmpeg }, async () => {
    const trial = await scenarios[name]?.(office, `n${index}x`);
    const where = `${takesServer(name) ? `--server ${server}` : ""} --data ${trial?.data ?? data}`;
    const args = `${name} ${trial?.args ?? argsByCommand[name] ?? ""} ${where}`
      .replace(/--token-file \S+/, "")
      .split(/ +/);
    const traffic = standIn.watch();
    const { stdout, stderr } = await run(withYes(args), { home });
    assertNoToken(traffic);
    if (!args.includes("--key"))
      for (const { url, headers } of traffic.requests) assert.equal(headers["x-attestry-pass"], undefined, url);
    if (traffic.requests.length > 0) return;
    // Only the withheld token may keep a command from reaching the stand-in.
    assert.ok(`${stdout}${stderr}`.includes(withheld), `It did not reach the stand-in: ${stdout}${stderr}`);
    await run(withYes(args), { home, env: { ATTESTRY_TOKEN: token } });
    assertNamedToken(traffic);
  });

const key = await library.loadKey(undefined, { data });
const options = { server, data };
const known = join(home, "known");
const folder = join(home, "folder");
mkdirSync(folder);
office.write("folder/file");

/** Undefined for a call that takes no notary. The calls of `core` read no folder. */
const calls: Record<Exclude<keyof typeof library, keyof typeof core>, (() => Promise<unknown>) | undefined> = {
  notarize: () =>
    assert.rejects(library.notarize(join(home, office.write("stored")), { ...options, key, store: true }), {
      message: new RegExp(withheld),
    }),
  notarizeFolder: () => library.notarizeFolder(folder, { ...options, key }),
  seal: () => library.seal(testPdf("sealed"), { ...options, key }),
  verifyFile: () => library.verifyFile(known, options),
  verifyFolder: () => library.verifyFolder(folder, options),
  download: () => assert.rejects(library.download(known, options), { message: new RegExp(withheld) }),
  waitForAnchor: () => assert.rejects(library.waitForAnchor(2 ** 40, options), { code: "NOT_FOUND" }),
  revoke: () => library.revoke(known, { ...options, key, reason: "void" }),
  readRecord: () => library.readRecord("land", "1", options),
  applyForStep: () => apply("applied", server),
  readApplication: async () => library.readApplication("land", (await apply("read", office.url)).application, options),
  approveStep: async () =>
    library.approveStep(await apply("approved", office.url), {
      ...options,
      key: await library.loadKey(join(home, "officer.pem")),
    }),
  loadKey: undefined,
  readContractProof: undefined,
  vouch: undefined,
};

async function apply(title: string, url: string): Promise<library.Application> {
  await scenarios["register apply"]?.(office, title);
  const clerk = await library.loadKey(join(home, "clerk.pem"));
  const sale = { name: "Buyer", instrument: [known] };
  return library.applyForStep("land", title, "dealing-on-paper", { ...sale, server: url, data, key: clerk });
}

test("every call of the library is listed", () => {
  const exported = Object.keys(library).filter((name) => !(name in core));
  assert.deepEqual(Object.keys(calls).sort(), exported.sort());
});

for (const [name, call] of Object.entries(calls))
  if (call !== undefined)
    test(`the library's ${name}`, async () => {
      const traffic = standIn.watch();
      await call();
      assert.notEqual(traffic.requests.length, 0);
      assertNoToken(traffic);
    });

test("the library sends a named token anywhere", async () => {
  const traffic = standIn.watch();
  await library.readRecord("land", "1", { ...options, token });
  assertNamedToken(traffic);
});
