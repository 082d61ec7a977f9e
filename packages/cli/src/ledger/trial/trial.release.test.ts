/** The whole of docs/develop/contracts.md, and a trial that is edited, crashes, or loses a node. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { test } from "node:test";
import { eventually } from "../../../../ledger/test-kit/chain.ts";
import { isRunning, type ProcessIdentity } from "../../../../network/src/process-identity.ts";
import { listeningAt } from "../../../../network/test-kit/sockets.ts";
import { createReader, ledgers } from "../../../test-kit/contract-trial.ts";

async function kill(processes: readonly ProcessIdentity[]): Promise<void> {
  for (const { pid } of processes) process.kill(pid, "SIGKILL");
  for (const record of processes)
    await eventually(
      () => isRunning(record),
      (runs) => !runs,
    );
}

for (const { name, hasGeth, skip } of ledgers)
  test(`a trial on ${name}`, { skip, timeout: 1_200_000 }, async (t) => {
    const { project, followGuide, type, listProcesses } = createReader(t, hasGeth);
    await followGuide();

    await t.test("listens only on loopback", { skip: process.platform !== "linux" && "this reads /proc" }, () => {
      for (const { pid } of listProcesses()) assert.deepEqual(listeningAt(pid), ["0100007F"]);
    });

    await t.test("continues after a crash, with the user's edits and the same records", async () => {
      const contract = join(project, "contracts/PermitDesk.sol");
      writeFileSync(contract, readFileSync(contract, "utf8").replaceAll("NotNotarized", "UnknownPermit"));
      rmSync(join(project, "ignition/modules/PermitDesk.js"));
      await kill(listProcesses());
      await assert.rejects(type("npm run try"), /npm start/);

      const printed = await type("npm start && npm run deploy && npm run try");
      assert.match(printed, /^Forged permit: refused \(UnknownPermit\)$/m);
      assert.ok(!existsSync(join(project, "ignition/modules/PermitDesk.js")));
      assert.match(await type("node scripts/title.js 4712 .attestry-trial/Diaz.pem"), /holds 1\/1 .* Blocked: YES/);
    });

    await t.test("the scripts for one file work with it", async () => {
      await assert.rejects(type("node scripts/accept.js samples/permit-2.txt"), { stdout: "Refused: PermitRevoked\n" });
      await type("node scripts/deploy.js .attestry-trial/notary/keys/issuer.pem 4711");
      await assert.rejects(type("node scripts/accept.js samples/permit-2.txt"), { stdout: /verdict is revoked/ });
      assert.match(await type("node scripts/revoke.js samples/permit-2.txt"), /^Revoked, for \d+ gas/);
    });

    await t.test("follows a title after another program has taken the notary's port", async () => {
      const { server } = JSON.parse(readFileSync(join(project, ".attestry-trial/trial.json"), "utf8"));
      await type("npm stop");
      await using other = createServer().listen(Number(new URL(server).port), "127.0.0.1");
      await once(other, "listening");

      assert.match(await type("npm start && npm run try:title"), /^After the freeze/m);
    });

    await t.test("works in a colleague's clone, also after a move", { skip: hasGeth && "once is enough" }, async () => {
      const commit = "git init -q && git add -A && git -c user.name=A -c user.email=a@example.gov commit -qm First";
      await type(`${commit} && git clone -q . ../clone`);
      assert.doesNotMatch(await type("git ls-files"), /\.key|\.pem|^ledger|^\.attestry-trial/m);

      const deploy = "npm start && npm run deploy; status=$?; npm stop; exit $status";
      assert.match(await type(`cd ../clone; ${deploy}`), /^PermitDesk is at/m);
      await type("mkdir ../projects && mv ../clone ../projects");
      assert.match(await type(`cd ../projects/clone; ${deploy}`), /^PermitDesk is at/m);
    });

    await t.test("uses the next node when the first is down", { skip: !hasGeth && "it has one node" }, async () => {
      const { url, urls } = JSON.parse(readFileSync(join(project, "ledger/connection.json"), "utf8"));
      const nodes = listProcesses().filter(({ folder }) => folder.includes("nodes"));
      assert.deepEqual(urls.toSorted(), nodes.map((node) => node.url).sort());

      await kill(nodes.filter((node) => node.url === url));
      assert.match(await type("npm run deploy && npm run try"), /^Revoked permit: refused/m);
    });
  });
