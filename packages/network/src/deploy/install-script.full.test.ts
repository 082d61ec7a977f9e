/**
 * Runs each kind's own `install.sh` on a hardened machine, which is a folder in namespaces of its own. Users, modes and
 * mounts are real. systemd, the firewall and the ledgers' programs are stand-ins.
 */
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { chmodSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { writePlan } from "../network-folder.ts";
import { createNetwork } from "../network-operations.ts";
import { withNodes } from "../network-plan.ts";
import { createPlan } from "../read-plan.ts";
import { writeDeploymentFiles } from "../write-deployment-files.ts";

const testKit = join(import.meta.dirname, "../../test-kit");
const namespaces = ["--mount", "--net", "--pid", "--fork"];
const skip =
  spawnSync("unshare", [...namespaces, "sh", "-c", "ip link set lo up && which runuser useradd && test -L /bin"])
    .status !== 0 && "needs root on Linux, with namespaces and iproute2";

interface Machine {
  /** Writes a shell script that everybody may run. */
  writeProgram(path: string, body: string): void;
  /** Puts the vendor's download beside the script. @param programs their bodies, by path in the archive */
  supplyDownload(programs: Readonly<Record<string, string>>): void;
  run(script: string): { readonly status: number | null; readonly output: string };
  /** Asserts that the script succeeds, and returns what it printed. */
  install(): string;
  /** Asserts that the script fails with that message, and has stopped nothing. */
  assertRefused(message: RegExp, before?: string): void;
}

async function createMachine(t: TestContext, kind: string): Promise<Machine> {
  const home = temporaryFolder(t);
  const root = join(home, "machine");
  const path = join(home, "network");
  const plan = createPlan({ kind, members: ["county"], nodes: 1 });
  await createNetwork(path, plan);
  await writePlan(
    { path, plan },
    withNodes(plan, (node) => ({ ...node, host: "192.0.2.1" })),
  );
  await writeDeploymentFiles(path, "systemd", join(root, "root"));
  const folder = "/root/county/county-1";
  execFileSync("chmod", ["-R", "go=", join(root, "root")]); // as root's own copy of the files is

  function writeScript(file: string, body: string): void {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `#!/bin/sh\nset -eu\n${body}\n`);
    chmodSync(file, 0o755);
  }
  const writeProgram = (name: string, body: string): void => writeScript(join(root, "local/bin", name), body);
  writeProgram("systemctl", readFileSync(join(testKit, "systemctl.sh"), "utf8"));
  writeProgram("timedatectl", "echo yes");
  writeProgram("df", "printf 'heading\\ndisk 0 0 999999999\\n'");
  writeProgram("curl", "exit 7");
  // The script asks bash whether a node answers. Here each node has run to its end by then.
  for (const name of ["nft", "ss", "bash"]) writeProgram(name, "");

  function run(script: string): ReturnType<Machine["run"]> {
    const command = [...namespaces, "sh", join(testKit, "hardened-machine.sh"), root, script];
    const { status, stdout, stderr } = spawnSync("unshare", command, { encoding: "utf8" });
    return { status, output: stdout + stderr };
  }
  const installCommand = `rm -f /root/systemctl.log; SHA256=$(cat ${folder}/*.tar.gz 2>/dev/null | sha256sum | cut -c1-64) sh ${folder}/install.sh`;
  return {
    writeProgram,
    run,
    supplyDownload(programs) {
      for (const [name, body] of Object.entries(programs)) writeScript(join(home, "download", name), body);
      const file = /^\[ -f (\S+\.tar\.gz) \]/m.exec(readFileSync(join(root, folder, "install.sh"), "utf8"))?.[1];
      execFileSync("tar", ["-czf", join(root, folder, String(file)), ...Object.keys(programs)], {
        cwd: join(home, "download"),
      });
    },
    install() {
      const { status, output } = run(installCommand);
      assert.equal(status, 0, output);
      return output;
    },
    assertRefused(message, before = ":") {
      const { status, output } = run(`${before}; ${installCommand}`);
      assert.match(output, message);
      assert.equal(status, 1, output);
      const log = join(root, "root/systemctl.log");
      assert.doesNotMatch(existsSync(log) ? readFileSync(log, "utf8") : "", /^stop/m);
    },
  };
}

const formatJava = (version: string): string => `echo 'openjdk version "${version}" 2026-01-20' >&2`;
/** As Java's native libraries do, it unpacks code into Java's temporary folder, and runs it there. */
const loadNativeLibrary = String.raw`folder=$(printenv JDK_JAVA_OPTIONS | sed -n 's/.*-Djava.io.tmpdir=\([^ ]*\).*/\1/p')
  [ -n "$folder" ] || folder=/tmp
  cp /usr/bin/true "$folder/true"
  "$folder/true"`;

test("Besu installs on a hardened machine, and nothing is stopped unless it can run there", { skip }, async (t) => {
  const machine = await createMachine(t, "quorum");
  const besu = `${loadNativeLibrary}\n[ "$1" = --version ] || { cat /etc/besu/node.key > /dev/null; echo "$(id -un) runs"; }`;
  machine.supplyDownload({ "besu/bin/besu": besu });
  machine.writeProgram("java", formatJava("25.0.2"));
  assert.match(machine.install(), /^besu runs$/m);
  machine.run("touch /var/lib/besu/tmp/left-by-a-crash");
  assert.match(machine.install(), /^besu runs$/m);
  assert.equal(machine.run("ls /opt /var/lib/besu/tmp").output, "/opt:\nbesu\n\n/var/lib/besu/tmp:\ntrue\n");

  machine.assertRefused(/no code can run in \/var\/lib\/besu\/tmp/, "mount -t tmpfs -o noexec tmpfs /var/lib");
  machine.writeProgram("java", formatJava("17.0.18"));
  machine.assertRefused(/needs Java 25 or later, and finds 17/);
  machine.writeProgram("../jdk/bin/java", formatJava("25.0.2"));
  machine.run("echo JAVA_HOME=/usr/local/jdk > /etc/besu.env");
  machine.assertRefused(/Permission denied.*the user besu finds none/s, "chmod 700 /usr/local/jdk");
  machine.supplyDownload({ "besu/bin/besu": "echo 'A library is missing.'; exit 1" });
  machine.assertRefused(/A library is missing.*does not run here/s, "chmod 755 /usr/local/jdk /usr/local/jdk/bin");
  assert.match(machine.run("ls /opt; cat /opt/besu/bin/besu").output, /^besu\n#!.*runs/s);
});

test("Fabric installs on a hardened machine, mends an earlier attempt, and needs Node", { skip }, async (t) => {
  const machine = await createMachine(t, "fabric");
  const programOf = (role: string): string =>
    `[ "$*" = version ] || { cat /etc/fabric/${role}/tls/server.key > /dev/null; echo "${role} runs"; }`;
  machine.supplyDownload({ "bin/orderer": programOf("orderer"), "bin/peer": programOf("peer") });
  machine.writeProgram("node", '[ "$1" = --version ] && echo v24.1.0 || echo "chaincode runs"');
  machine.writeProgram("npm", "echo 11.0.0");
  const allRun = /^orderer runs\npeer runs\n.*^chaincode runs$/ms;
  assert.match(machine.install(), allRun);
  machine.run("chmod -R go= /opt/fabric /etc/fabric");
  assert.match(machine.install(), allRun);
  assert.match(machine.run("runuser -u chaincode -- cat /etc/fabric/peer/tls/server.key").output, /Permission denied/);

  machine.writeProgram("npm", "exit 127");
  machine.assertRefused(/needs npm/);
  machine.writeProgram("node", "echo v20.20.2");
  // The Node of root's own shell is not the one that the service gets.
  machine.writeProgram("../nvm/node", "echo v26.0.0");
  machine.assertRefused(/needs Node 24 or later, and finds 20/, "PATH=/usr/local/nvm:$PATH");
});

test("Corda installs on a hardened machine, and only with a JDK 11", { skip }, async (t) => {
  const machine = await createMachine(t, "corda");
  machine.writeProgram("../../root/county/county-1/etc/corda/run.sh", `${loadNativeLibrary}\necho "$(id -un) runs"`);
  machine.writeProgram("javac", "echo javac 11.0.25");
  assert.match(machine.install(), /^corda runs$/m);
  machine.writeProgram("javac", "echo javac 17.0.18");
  machine.assertRefused(/needs a JDK 11, and finds 17/);
});
