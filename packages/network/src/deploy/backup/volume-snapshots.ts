/** Backups in a cluster: a CronJob for each node takes snapshots of its disks while it runs (snapshot.storage.k8s.io/v1). */

import { nodeImage } from "../../node-image.ts";
import { createPodSecurityContext, type Machine, toRegistryImage } from "../machines.ts";
import { cronJobNameOf } from "./backup-alerts.ts";
import { backupTimeOf, retainedBackupCount } from "./backup-schedule.ts";

const serviceAccountPath = "/var/run/secrets/kubernetes.io/serviceaccount";

/**
 * The job calls the cluster's API from Node, since the official kubectl image has no shell for a script.
 * The script's arguments are the programs' names. It deletes only snapshots that it took, and only once the new
 * snapshot is ready.
 */
const snapshotScript = `import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

const read = (file) => readFileSync("${serviceAccountPath}/" + file, "utf8");
const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = process.env;
const server = "https://" + (host.includes(":") ? "[" + host + "]" : host) + ":" + port;
const snapshots = server + "/apis/snapshot.storage.k8s.io/v1/namespaces/" + read("namespace") + "/volumesnapshots";

async function call(method, path, body) {
  const headers = { authorization: "Bearer " + read("token"), "content-type": "application/json" };
  const answer = await fetch(snapshots + path, { method, headers, body: JSON.stringify(body) });
  if (answer.ok) return answer.json();
  throw new Error("The cluster answers " + answer.status + ". Does it take snapshots? " + (await answer.text()));
}

for (const program of process.argv.slice(2)) {
  const name = program + "-daily-" + new Date().toISOString().slice(0, 19).replace(/\\D/g, "");
  await call("POST", "", {
    apiVersion: "snapshot.storage.k8s.io/v1",
    kind: "VolumeSnapshot",
    metadata: { name, labels: { "ledger-backup": program } },
    spec: { source: { persistentVolumeClaimName: "data-" + program + "-0" } },
  });
  for (;;) {
    const { status } = await call("GET", "/" + name);
    if (status?.readyToUse) break;
    if (status?.error) console.error(name + ": " + status.error.message); // the cluster tries again
    await sleep(10_000);
  }
  const { items } = await call("GET", "?labelSelector=ledger-backup%3D" + program);
  const kept = items.filter((one) => one.status?.readyToUse).map((one) => one.metadata.name).sort().slice(-${retainedBackupCount});
  for (const { metadata } of items) if (!kept.includes(metadata.name)) await call("DELETE", "/" + metadata.name);
  console.log(name + " is ready.");
}
`;

/** @param memberMachines The nodes of one member; a subset of `allMachines`. */
export function createSnapshotObjects(
  member: string,
  memberMachines: readonly Machine[],
  allMachines: readonly Machine[],
  registry?: string,
): object[] {
  const metadata = { name: `${member}-snapshots` };
  const group = "rbac.authorization.k8s.io";
  const verbs = ["create", "get", "list", "delete"];
  return [
    { apiVersion: "v1", kind: "ConfigMap", metadata, data: { "snapshot.mjs": snapshotScript } },
    { apiVersion: "v1", kind: "ServiceAccount", metadata },
    {
      apiVersion: `${group}/v1`,
      kind: "Role",
      metadata,
      rules: [{ apiGroups: ["snapshot.storage.k8s.io"], resources: ["volumesnapshots"], verbs }],
    },
    {
      apiVersion: `${group}/v1`,
      kind: "RoleBinding",
      metadata,
      roleRef: { apiGroup: group, kind: "Role", ...metadata },
      subjects: [{ kind: "ServiceAccount", ...metadata }],
    },
    ...memberMachines.map((machine) =>
      createCronJob(machine, allMachines, metadata.name, toRegistryImage(registry, nodeImage)),
    ),
  ];
}

/** @param sharedName The name of the service account and of the script. */
function createCronJob(
  { name, programs }: Machine,
  allMachines: readonly Machine[],
  sharedName: string,
  image: string,
): object {
  const { hour, minute } = backupTimeOf(allMachines, name);
  const container = {
    name: "snapshot",
    image,
    command: ["node", "/config/snapshot.mjs"],
    args: programs.map((program) => program.name),
    env: [{ name: "NODE_EXTRA_CA_CERTS", value: `${serviceAccountPath}/ca.crt` }],
    resources: { requests: { cpu: "50m", memory: "128Mi" }, limits: { memory: "256Mi" } },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
    volumeMounts: [{ name: "script", mountPath: "/config", readOnly: true }],
  };
  const spec = {
    serviceAccountName: sharedName,
    restartPolicy: "Never",
    activeDeadlineSeconds: 3300,
    securityContext: createPodSecurityContext(1000),
    containers: [container],
    volumes: [{ name: "script", configMap: { name: sharedName } }],
  };
  const template = { metadata: { labels: { "ledger-backup": name } }, spec };
  return {
    apiVersion: "batch/v1",
    kind: "CronJob",
    metadata: { name: cronJobNameOf(name) },
    spec: {
      schedule: `${minute} ${hour} * * *`,
      timeZone: "Etc/UTC",
      concurrencyPolicy: "Forbid",
      // A pod ended by its own deadline is kept, with its log; one ended by the job's deadline is not.
      jobTemplate: { spec: { backoffLimit: 0, activeDeadlineSeconds: 7200, template } },
    },
  };
}
