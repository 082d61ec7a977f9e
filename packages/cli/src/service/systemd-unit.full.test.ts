/** The units that `attestry service install` writes: judged by systemd's own tools, and their commands run by hand. */
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";
import { environment, firstLine, type Json, run, temporaryHome } from "../../test-kit/program.ts";

const skip = ["systemd-analyze", "systemd-notify", "python3"].some(
  (name) => spawnSync(name, ["--version"]).status !== 0,
);

/** Receives as systemd does. Node has no datagrams on Unix sockets. */
const receiver = `import socket, sys
s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM); s.bind(sys.argv[1]); sys.stdout.write("bound"); sys.stdout.flush()
while True: sys.stdout.write(s.recv(4096).decode()); sys.stdout.flush()`;

for (const role of ["notary", "witness"])
  test(`a ${role}'s unit is valid and hardened, and is ready once it listens`, {
    skip: skip && "needs systemd's tools and Python",
  }, async (t) => {
    const home = temporaryHome(t);
    const data = join(home, "the county's 100%");
    mkdirSync(data);
    if (role === "notary") writeFileSync(join(data, "settings.yaml"), "ledger: false\npassphraseFile: ../secret\n");
    writeFileSync(join(home, "secret"), "a long passphrase\n");
    const options = role === "witness" ? ["--witness", "--passphrase-file", "secret"] : [];
    const further = ["--json", "--", "--port", "0"];
    const { stdout } = await run(["service", "install", "--dry-run", "--data", data, ...options, ...further], { home });
    // Nothing is installed here, so the original Node stands in for the service's copy.
    const units = new Map<string, string>(
      (JSON.parse(stdout).steps ?? assert.fail(stdout))
        .filter(({ text }: Json) => text.startsWith("Write /etc/systemd/"))
        .map(({ text, content }: Json) => [
          join(home, basename(text)),
          content.replace(/^ExecStart=\S+/m, `ExecStart=${process.execPath}`),
        ]),
    );
    for (const [path, content] of units) writeFileSync(path, content, { mode: 0o644 });
    const [file, unit] = [...units][0] ?? assert.fail(stdout);
    const verified = spawnSync("systemd-analyze", ["verify", ...units.keys()], { encoding: "utf8" });
    assert.deepEqual(
      [verified.status, verified.stderr.split("\n").filter((line) => line.includes("attestry"))],
      [0, []],
    );
    const judged = spawnSync("systemd-analyze", ["security", "--offline=true", "--threshold=25", file], {
      encoding: "utf8",
    });
    assert.equal(judged.status, 0, judged.stdout + judged.stderr);

    const NOTIFY_SOCKET = join(home, "notify");
    const manager = spawn("python3", ["-c", receiver, NOTIFY_SOCKET]);
    t.after(() => manager.kill());
    await once(manager.stdout, "data");
    const told = once(manager.stdout, "data");
    const setting = (name: string): string => new RegExp(`^${name}=(.*)$`, "m").exec(unit)?.[1] ?? "";
    const [id = "", source = ""] = setting("LoadCredential").split(":");
    copyFileSync(source, join(home, id));
    const [program = "", ...args] = (setting("ExecStart").match(/"[^"]*"|\S+/g) ?? []).map((word) =>
      word.replace(/^"|"$/g, "").replace(/%[%d]/g, (mark) => (mark === "%d" ? home : "%")),
    );
    const variables = Object.fromEntries(
      setting("Environment")
        .split(" ")
        .map((pair) => pair.replace("%C", home).split("=")),
    );
    const server = spawn(program, [...args, "--json"], {
      cwd: data,
      env: environment({ home, env: { ...variables, NOTIFY_SOCKET } }),
    });
    t.after(() => server.kill("SIGKILL"));
    const ended = once(server, "exit");
    const { url } = JSON.parse(await firstLine(server));
    assert.match(String(await Promise.race([told, ended])), /READY=1/);
    assert.equal((await fetch(`${url}/healthz`)).status, 200);
    server.kill("SIGTERM");
    assert.deepEqual(await ended, [0, null]);
  });
