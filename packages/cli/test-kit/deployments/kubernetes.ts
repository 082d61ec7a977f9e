/** Plays Helm and a kubelet for the notary's chart: hooks, init containers and the container, with folders as volumes. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseManifests } from "../../../network/test-kit/manifests.ts";
import type { Json, Scope } from "../program.ts";
import { checkPaths, createSandbox, type Outcome, type Sandbox } from "./sandbox.ts";

const helm = join(import.meta.dirname, "../../../../.nodes/helm/bin/helm");
export const noHelm: string | false = !existsSync(helm) && "needs Helm: .ci/tools";

export interface PlayedKubernetes extends Sandbox {
  /** `helm install` or `helm upgrade`, with `--wait`. Images are folders of `images/`, and secrets of `volumes/`. */
  deploy(folder: string, values: Readonly<Record<string, string>>): Promise<Outcome>;
  /** Goes back to the last release that became ready, or replaces its pod. */
  startLastGood(): Promise<Outcome>;
  /** `helm rollback`: the objects of the revision before the last one. */
  rollBack(): Promise<Outcome>;
  exec(args: readonly string[]): Promise<Outcome>;
  loseVolume(name: string): Promise<void>;
}

export async function playKubernetes(t: Scope): Promise<PlayedKubernetes> {
  let stop = async (): Promise<unknown> => undefined;
  t.after(async () => void (await stop())); // before the folder is removed
  const sandbox = await createSandbox(t);
  const { root, port } = sandbox;
  let lastGood: Json[] = [];
  const revisions: Json[][] = [];
  const podOf = (objects: Json[], kind: string): Json => objects.find((one) => one.kind === kind)?.spec.template.spec;

  /** Returns a function that turns the container's paths and addresses into the sandbox's. */
  function mount({ volumeMounts }: Json): (text: string) => string {
    const folderByPath = new Map<string, string>(
      volumeMounts.map(({ name, mountPath }: Json) => [mountPath, join(root, "volumes", name)]),
    );
    for (const folder of folderByPath.values()) mkdirSync(folder, { recursive: true });
    return (text) =>
      text
        .replace(/(?<![\w}/])\/[a-z]+/g, (path) => folderByPath.get(path) ?? path)
        .replace(/^https:.*:8080$/, `https://localhost:${port}`)
        .replace(/^8080$/, String(port))
        .replace(/^0\.0\.0\.0$/, "127.0.0.1");
  }

  function commandOf(container: Json): [string[], Record<string, string>] {
    const confine = mount(container);
    const { image, command = ["attestry"], args, env = [] } = container;
    const textOf = ({ value, valueFrom }: Json): string =>
      valueFrom ? sandbox.read(`volumes/secrets/${valueFrom.secretKeyRef.key}`) : confine(value.replaceAll("$$", "$"));
    const variables = Object.fromEntries(env.map((variable: Json) => [variable.name, textOf(variable)]));
    const line = [...command, ...args].map(confine);
    checkPaths(line.join(" "), sandbox, /^$/);
    return [line, { ...variables, PATH: `${join(root, "images", image)}:${sandbox.env["PATH"]}` }];
  }

  async function runToEnd(pod: Json, containers: Json[], objects: Json[]): Promise<Outcome> {
    for (const { name, emptyDir } of pod.volumes)
      if (emptyDir) rmSync(join(root, "volumes", name), { recursive: true, force: true });
    for (const container of containers) {
      if (!existsSync(join(root, "images", container.image))) return { ok: false, output: "ErrImagePull" };
      if (container.volumeMounts.some(({ name }: Json) => name === "settings"))
        for (const [name, text] of Object.entries<string>(objects.find(({ kind }) => kind === "ConfigMap").data)) {
          sandbox.write(`volumes/settings/${name}`, mount(container)(text));
          checkPaths(sandbox.read(`volumes/settings/${name}`).replace(/^ *#.*/gm, ""), sandbox, /^$/);
        }
      const outcome = await sandbox.run(...commandOf(container));
      if (!outcome.ok) return outcome;
    }
    return { ok: true, output: "" };
  }

  async function replacePod(objects: Json[]): Promise<Outcome> {
    await stop();
    const pod = podOf(objects, "StatefulSet");
    const prepared = await runToEnd(pod, pod.initContainers, objects);
    if (!prepared.ok) return prepared;
    const [container] = pod.containers;
    const [[program = "", ...args], env] = commandOf(container);
    const child = spawn(program, args, { env: { ...sandbox.env, ...env }, stdio: ["ignore", "ignore", "pipe"] });
    let output = "";
    child.stderr.on("data", (piece) => {
      output += piece;
    });
    const closed = once(child, "close");
    stop = async () => {
      if (child.kill()) sandbox.write("events", `${sandbox.read("events")}stop\n`);
      await closed;
    };
    while ((await sandbox.get(container.readinessProbe.httpGet.path)) === undefined) {
      if ((child.exitCode ?? child.signalCode) !== null) return { ok: false, output };
      await sleep(200);
    }
    lastGood = objects;
    return { ok: true, output };
  }

  return {
    ...sandbox,
    async deploy(folder, values) {
      const options = Object.entries(values).flatMap(([name, value]) => ["--set-literal", `${name}=${value}`]);
      const args = ["template", "notary", "chart", "--kube-version", "1.34.0", "--values", "values.yaml", ...options];
      const text = execFileSync(helm, args, { cwd: folder, env: sandbox.env, encoding: "utf8" });
      // To `helm template`, every revision is the first.
      const objects = parseManifests(text.replace(/(?<=REVISION, value: ")1/, `${revisions.length + 1}`)) as Json[];
      revisions.push(objects);
      sandbox.write("events", "");
      const hook = lastGood.length > 0 ? podOf(objects, "Job") : undefined;
      const checked = hook && (await runToEnd(hook, hook.containers, objects));
      return checked?.ok === false ? checked : replacePod(objects);
    },
    startLastGood: () => replacePod(lastGood),
    rollBack() {
      const objects = revisions.at(-2) ?? [];
      revisions.push(objects);
      return replacePod(objects);
    },
    exec(args) {
      const [container] = podOf(lastGood, "StatefulSet").containers;
      return sandbox.run(["attestry", ...args], commandOf(container)[1]);
    },
    async loseVolume(name) {
      await stop();
      rmSync(join(root, "volumes", name), { recursive: true });
    },
  };
}
