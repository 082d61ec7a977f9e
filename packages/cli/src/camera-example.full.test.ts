// The installed package runs the example in scripts/pack/install.full.test.ts.
// Needs a process of its own: it names a TPM in the environment.
import assert from "node:assert/strict";
import { on, once } from "node:events";
import { readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { homedir } from "node:os";
import { join } from "node:path";
import { suite, test } from "node:test";
import { lacksTpm, startTpm } from "../../agent/test-kit/tpm.ts";
import { cosmosFixture, missing, startCosmosEmulator } from "../../azure/test-kit/emulators.ts";
import { skipUnlessRelease } from "../../core/test-kit/runs.ts";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import { postgresForTests } from "../../platform/test-kit/postgres/server.ts";
import {
  checkCameraStory,
  copyCameraExample,
  readCameraBlocks,
  readCameraCommand,
  startCameraExample,
} from "../test-kit/camera-example.ts";

const root = join(import.meta.dirname, "../../..");
const postgres = postgresForTests();

// The runs mostly wait for the camera, so they share that time.
suite("the example of a camera", { concurrency: 2 }, () => {
  test("prints what its page shows, and leaves the user's own notary, database and folder alone", async (t) => {
    let connections = 0;
    const own = createServer((socket) => socket.end(`${++connections}`).resume()).listen(0, "127.0.0.1");
    t.after(() => void own.close());
    await once(own, "listening");
    const address = `127.0.0.1:${(own.address() as AddressInfo).port}`;
    const home = temporaryFolder(t);
    await checkCameraStory(t, root, readCameraCommand("npm run "), {
      ...process.env,
      HOME: home,
      XDG_CACHE_HOME: process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache"),
      ATTESTRY_DATA: join(home, "data"),
      ATTESTRY_DATABASE: `postgres://user@${address}/records`,
      ATTESTRY_SERVER: `http://${address}`,
      ATTESTRY_TOKEN: "the user's own",
      HTTP_PROXY: `http://${address}`,
    });
    assert.equal(connections, 0);
    assert.deepEqual(readdirSync(home), []);
  });

  test("runs with Cosmos DB and a TPM, by the page's lines", { skip: missing ?? lacksTpm }, async (t) => {
    const [tpm, cosmos] = await Promise.all([startTpm(t), startCosmosEmulator()]);
    t.after(() => cosmos.stop());
    const evidencePage = readFileSync(join(import.meta.dirname, "../../../docs/files/hardware-attestation.md"), "utf8");
    const [, keyCommands = ""] = /^## TPM\n.*?```sh\n(.*?)\n```/ms.exec(evidencePage) ?? [];
    for (const [tool = "", ...args] of keyCommands.split("\n").map((line) => line.split(" "))) tpm.run(tool, ...args);
    const { endpoint, key } = cosmosFixture(cosmos.port);
    const keyFile = join(temporaryFolder(t), "cosmos.key");
    writeFileSync(keyFile, `${key}\n`, { mode: 0o600 });
    const lines = [...readCameraBlocks("js", "A TPM"), ...readCameraBlocks("js", "Cosmos DB")]
      .join("")
      .replace(/endpoint: "[^"]+"/, `endpoint: "${endpoint}"`)
      .replace(/keyFile: "[^"]+"/, `keyFile: ${JSON.stringify(keyFile)}`);
    assert.doesNotMatch(lines, /https:/);
    const project = copyCameraExample(t, lines);
    symlinkSync(join(root, "packages/azure/sdk/node_modules/@azure"), join(project, "node_modules/@azure"));

    const { code, stdout, stderr } = await startCameraExample(t, project, ["main.mjs"], process.env).ended;
    assert.equal(code, 0, stdout + stderr);
    assert.match(stdout, /None of 21 samples from all over the video is in the store's \d+ bytes/);
    assert.match(stdout, /verified: .* Only the trust file vouches for that TPM: nothing else shows that it is a real/);
    assert.match(stdout, /No enclave took part: a TPM/);
    assert.match(stdout, /Missing: 0:08 to 0:12/);
    const [, folder = ""] = /All files are in (.+)\. Delete/.exec(stdout) ?? [];
    assert.ok(!readdirSync(join(folder, "notary")).includes("objects"));
  });

  const skipDatabase = skipUnlessRelease() || (postgres.skip ?? false);
  test("runs by the page's lines for Azure SQL, with PostgreSQL's address", { skip: skipDatabase }, async (t) => {
    const address = await (await postgres.server()).createDatabase();
    const lines = readCameraBlocks("js", "Azure SQL").join("");
    const localLines = lines.replace(/"sqlserver:[^"]+"/, JSON.stringify(address));
    assert.notEqual(localLines, lines);
    const project = copyCameraExample(t, localLines);
    const { code, stdout, stderr } = await startCameraExample(t, project, ["main.mjs"], process.env).ended;
    assert.equal(code, 0, stdout + stderr);
    assert.match(stdout, /The store's own bytes were not examined/);
    assert.match(stdout, /Missing: 0:08 to 0:12/);
  });

  test("fails if the store has the video in the clear, and stops its notary", {
    skip: skipUnlessRelease(),
  }, async (t) => {
    const project = copyCameraExample(t, 'const readStoredBytes = () => readFileSync("stranger/video.mp4");\n');
    const { code, stdout, stderr } = await startCameraExample(t, project, ["main.mjs"], process.env).ended;
    assert.equal(code, 1);
    assert.match(stderr, /The example failed: The store has parts of the video in the clear/);
    assert.doesNotMatch(stdout, /None of/);
    await checkServersStopped(stdout);
  });

  for (const target of ["its process group, as Ctrl-C does", "it alone"])
    test(`ends its processes when SIGINT reaches ${target}`, { skip: skipUnlessRelease() }, async (t) => {
      const { child, ended } = startCameraExample(t, root, readCameraCommand("npm run "), process.env);
      for await (const [text] of on(child.stdout!, "data", { close: ["end"] })) if (text.includes("filmed")) break;
      process.kill(target === "it alone" ? child.pid! : -child.pid!, "SIGINT");
      const { code, stdout } = await ended;
      assert.equal(code, 130);
      await checkServersStopped(stdout);
    });
});

/** Checks that nothing listens at the ports that the example gave its notary and its recorder. */
async function checkServersStopped(stdout: string): Promise<void> {
  for (const pattern of [/--server \S+:(\d+)/, /--health (\d+)/]) {
    const socket = connect(Number(pattern.exec(stdout)?.[1]), "127.0.0.1");
    await assert.rejects(
      once(socket, "connect").finally(() => socket.destroy()),
      { code: "ECONNREFUSED" },
    );
  }
}
