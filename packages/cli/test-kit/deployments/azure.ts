/**
 * Plays Azure for a notary's template: the key vault, the database server and the machine, which runs the template's own
 * script. Blob Storage is the emulator for records, and a folder for backups. The vault's key is left out.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { blobFixture } from "../../../azure/test-kit/emulators.ts";
import type { TestPostgres } from "../../../platform/test-kit/postgres/server.ts";
import type { Json, Scope } from "../program.ts";
import { createEvaluator } from "./arm-expression.ts";
import { checkPaths, createSandbox, findTool, type Outcome, type Sandbox } from "./sandbox.ts";

export interface PlayedAzure extends Sandbox {
  /** Publishes a package that has only this program. @returns its address */
  publish(name: string, program: string): string;
  /** Adds a version of a secret. */
  setSecret(name: string, value: string): void;
  deploy(template: Json, parameters: Readonly<Record<string, string>>): Promise<Outcome>;
  /** Resolves once the service was started, which is before it is ready. */
  reboot(): Promise<void>;
  /** Gives the machine empty disks. */
  replaceMachine(): Promise<void>;
}

const machineFolders = ["etc/systemd/system", "usr/local/bin", "usr/local/sbin", "srv", "run", "service", "images"];

export async function playAzure(t: Scope, postgres: TestPostgres, blobPort: number): Promise<PlayedAzure> {
  let stop = async (): Promise<unknown> => undefined;
  t.after(async () => void (await stop())); // before the folder is removed
  const sandbox = await createSandbox(t);
  const { root, write, run } = sandbox;
  stop = () => run(["systemctl", "stop"]);
  sandbox.write("bin/journalctl", '#!/bin/sh\ntail -n 15 "$ROOT/journal"\n');
  for (const name of ["cloud-init", "mountpoint"]) write(`bin/${name}`, "#!/bin/sh\n");
  write("bin/findmnt", "#!/bin/sh\nexit 1\n");
  for (const name of ["curl", "docker", "systemctl"])
    copyFileSync(join(import.meta.dirname, "machine", name), join(root, "bin", name));
  const makeFolders = (): void => {
    for (const folder of machineFolders) mkdirSync(join(root, folder), { recursive: true });
  };
  makeFolders();
  const { connectionString, container } = blobFixture(blobPort);
  write("blob.secret", connectionString);
  const vaultFile = JSON.stringify({
    objects: { kind: "azure-blob", container, connectionStringFile: join(root, "blob.secret") },
  });
  const env = { REAL_CURL: String(findTool("curl")) };

  let versionCount = 0;
  function setSecret(name: string, value: string): void {
    const version = String(++versionCount);
    for (const file of [version, "newest"])
      write(`vault/${name}/${file}`, JSON.stringify({ id: `https://vault.invalid/secrets/${name}/${version}`, value }));
  }

  const cloudFunctions = {
    reference: () => ({
      vaultUri: "https://vault.invalid/",
      clientId: "identity",
      primaryEndpoints: { blob: "https://blobs.invalid/" },
      fullyQualifiedDomainName: `127.0.0.1:${postgres.port}`,
    }),
    environment: () => ({
      resourceManager: "https://manager.invalid/",
      authentication: { loginEndpoint: `https://127.0.0.1:${blobPort}/` },
      suffixes: { acrLoginServer: ".registry.invalid", sqlServerHostname: ".sql.invalid" },
    }),
    subscription: () => ({ tenantId: "tenant" }),
    resourceGroup: () => ({ id: "/subscriptions/s/resourceGroups/g" }),
  };

  /** Creates a role or a database, unless it exists. */
  const create = (statement: string): Promise<unknown> =>
    postgres.sql("postgres://x/postgres", statement).catch((error) => assert.match(error.message, /already exists/));

  function confine(script: string): string {
    const confined = script
      .replaceAll("169.254.169.254", "metadata.invalid")
      .replace(/(?<![\w}])\/(etc|usr|srv|run|var|opt|dev\/disk)\b/g, `${root}/$1`)
      .replace(/(vault\.json <<'END_OF_FILE'\n).*?(?=^END_OF_FILE)/ms, (_, start) => `${start}${vaultFile}\n`);
    // The others are paths inside containers.
    checkPaths(confined, sandbox, /^\/(data|tls)\b|^\/dev\/$|^\/tmp(\/|\/attestry\.tgz)?$/);
    assert.doesNotMatch(confined, /key-vault|(?<!127\.0\.0\.1|0\.0\.0\.0)(?<=\b\d+\.\d+\.\d+\.\d+)\b/);
    return confined;
  }

  let lastRunCommand = "";
  return {
    ...sandbox,
    setSecret,
    run: (command, moreEnv) => run(command, { ...env, ...moreEnv }),
    publish(name, program) {
      write("packages/package/attestry", program);
      execFileSync("tar", ["-czf", name, "package"], { cwd: join(root, "packages") });
      return `https://files.invalid/${name}`;
    },
    async deploy(template, parameters) {
      const evaluate = createEvaluator(template, parameters, cloudFunctions);
      const resourcesOf = (type: string): Json[] =>
        template.resources.filter((one: Json) => one.type.endsWith(type) && evaluate(one.condition ?? true));
      const ownNameOf = ({ name }: Json): string => evaluate(name).split("/").at(-1);
      for (const { properties } of resourcesOf("/flexibleServers")) {
        const password = evaluate(properties.administratorLoginPassword);
        await create("CREATE ROLE attestry LOGIN");
        if (password !== null) await create(`ALTER ROLE attestry PASSWORD '${password}'`);
      }
      for (const database of resourcesOf("/flexibleServers/databases"))
        await create(`CREATE DATABASE ${ownNameOf(database)} OWNER attestry`);
      for (const secret of resourcesOf("/secrets")) setSecret(ownNameOf(secret), evaluate(secret.properties.value));

      const { source, protectedParameters } = resourcesOf("/runCommands")[0].properties;
      const variables = Object.fromEntries(protectedParameters.map(({ name, value }: Json) => [name, evaluate(value)]));
      const script = confine(evaluate(source.script));
      // An unchanged run command may not run again (github.com/Azure/azure-sdk-for-net/issues/47307).
      const runCommand = JSON.stringify([script, variables]);
      if (runCommand === lastRunCommand) return { ok: true, output: "" };
      lastRunCommand = runCommand;
      write("configure", script);
      write("events", "");
      return run(["bash", "configure"], { ...env, ...variables });
    },
    async reboot() {
      await stop();
      rmSync(join(root, "run"), { recursive: true });
      makeFolders();
      assert.ok((await run(["systemctl", "boot"], env)).ok, "the service is enabled");
    },
    async replaceMachine() {
      await stop();
      for (const folder of ["etc", ...machineFolders]) rmSync(join(root, folder), { recursive: true, force: true });
      makeFolders();
    },
  };
}
