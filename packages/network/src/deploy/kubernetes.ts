/**
 * Kubernetes: one manifest for each member and region, or trial manifests for a shared namespace if the plan names no
 * hosts or regions. Each program has a fixed address, a persistent disk, and keys from secrets.
 */
import { isIP } from "node:net";
import { encodeBase64 } from "@attestry/core";
import type { GeneratedFiles } from "../network-kind.ts";
import { areTrialNodes } from "../network-plan.ts";
import { createCronJobMonitoring } from "./backup/backup-alerts.ts";
import { createSnapshotObjects } from "./backup/volume-snapshots.ts";
import type { NetworkDeployment, NodeProgram, ProgramConfiguration } from "./deployment.ts";
import {
  aliasesOf,
  assignMachines,
  containerLayoutOf,
  createPodSecurityContext,
  type HostAlias,
  type Machine,
  mergeIntoFolder,
  programsOfNode,
  publicPortsOf,
  toPublicFiles,
  toYaml,
} from "./machines.ts";
import { generateMonitoringFiles, scrapeTargetsOf } from "./monitoring.ts";
import { renderShellScript } from "./shell-script.ts";

export function generateKubernetesFiles(deployment: NetworkDeployment): GeneratedFiles {
  const isTrial = areTrialNodes(deployment.nodes);
  const machines = assignMachines(deployment, isTrial ? ({ name }) => name : undefined);
  const clusterOf = ({ member, region }: Machine): string =>
    isTrial || machines.every((candidate) => candidate.member !== member || candidate.region === region)
      ? member
      : `${member}/${region}`;
  const folders = [...Map.groupBy(machines, clusterOf)].map(([folder, clusterMachines]) => {
    const { member } = clusterMachines[0] as Machine;
    // A connection to a load balancer of the same cluster never leaves the cluster, so its source is the pod's own
    // address.
    const machinesAsSeenFromCluster = machines.map((candidate) =>
      !isTrial && clusterMachines.includes(candidate)
        ? { ...candidate, podName: podNameOf(candidate.name) }
        : candidate,
    );
    const localMachines = clusterMachines.map((candidate) => ({
      ...candidate,
      programs: programsOfNode(deployment, candidate, machinesAsSeenFromCluster),
    }));
    const programs = localMachines.flatMap((machine) => machine.programs);
    const objects = [
      ...localMachines.flatMap((machine) => [
        ...(isTrial ? [] : createPublicServices(machine)),
        ...machine.programs.flatMap((program) => createProgramObjects(program, machine.name, isTrial)),
      ]),
      ...aliasesOf(
        deployment,
        machines.filter((candidate) => !isTrial && !clusterMachines.includes(candidate)),
      ).flatMap(dnsObjectsOf),
      ...disruptionBudgetsOf(member, localMachines),
      ...createSnapshotObjects(member, localMachines, machines, deployment.registries?.get(member)),
    ];
    const keys = programs.flatMap((candidate) =>
      candidate.keys.map(({ name, sourcePath }) => ({ node: name, sourcePath, path: undefined })),
    );
    return mergeIntoFolder(
      folder,
      { files: { "ledger.yaml": objects.map(toYaml).join("---\n") }, keys },
      toPublicFiles({ "backup.sh": formatBackupScript(programs) }),
      generateMonitoringFiles(
        deployment.metrics,
        localMachines.flatMap((candidate) => scrapeTargetsOf(candidate, (name, port) => `${name}:${port}`)),
        createCronJobMonitoring(localMachines.map(({ name }) => name)),
      ),
      deployment.extraFiles?.("kubernetes", localMachines),
    );
  });
  const machinesWithoutOutbound = machines.filter(
    ({ outbound, programs }) =>
      !isTrial && outbound === undefined && programs.flatMap(publicPortsOf).some((port) => port.checksSource),
  );
  const note = `These nodes have no "outbound" in network.yaml: ${machinesWithoutOutbound.map(({ name }) => name).join(", ")}. A pod's connections seldom come from its host's address, and then the others refuse them, and no block is made. Add the addresses that they come from, in every member's plan.`;
  return {
    ...mergeIntoFolder("", ...folders),
    ...(machinesWithoutOutbound.length > 0 && new Set(machines.map(clusterOf)).size > 1 && { note }),
  };
}

/** Disruption budgets, so that draining evicts only one of a member's pods of each kind at a time. */
function disruptionBudgetsOf(member: string, localMachines: readonly Machine[]): object[] {
  const products = new Set(localMachines.flatMap(({ programs }) => programs.map(({ product }) => product)));
  return [...products].map((product) => ({
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata: { name: `${member}-${product}` },
    spec: {
      maxUnavailable: 1,
      unhealthyPodEvictionPolicy: "AlwaysAllow",
      selector: {
        matchLabels: { "app.kubernetes.io/name": product },
        matchExpressions: [{ key: nodeLabel, operator: "In", values: localMachines.map(({ name }) => name) }],
      },
    },
  }));
}

const createService = (name: string, spec: object): object => ({
  apiVersion: "v1",
  kind: "Service",
  metadata: { name },
  spec,
});

/** Gives another member's program a name in the cluster's DNS, so that no pod restarts when a member joins. */
function dnsObjectsOf({ name, host }: HostAlias): object[] {
  if (isIP(host) === 0) return [createService(name, { type: "ExternalName", externalName: host })];
  const slice = {
    apiVersion: "discovery.k8s.io/v1",
    kind: "EndpointSlice",
    metadata: { name, labels: { "kubernetes.io/service-name": name } },
    addressType: `IPv${isIP(host)}`,
    endpoints: [{ addresses: [host], conditions: { ready: true } }],
  };
  return [createService(name, { clusterIP: "None" }), slice];
}

/** The key of a file in a ConfigMap, where slashes are not allowed. */
const configMapKeyOf = (path: string): string => path.replaceAll("/", ".");

const podNameOf = (node: string): string => `${node}-pod`;

/** A label of all pods of a node. */
const nodeLabel = "ledger-node";

const portNameOf = (number: number): string => `port-${number}`;

/**
 * One load balancer for all programs of a node, since they share its host. A named port is routed to the pod that
 * declares that name.
 */
function createPublicServices({ name, host, programs }: Machine): object[] {
  const publicPorts = programs.flatMap(publicPortsOf);
  // A node becomes ready only once it has peers, so peers must be able to reach it while it is not ready.
  const podSelection = { selector: { [nodeLabel]: name }, publishNotReadyAddresses: true };
  const checksSource = publicPorts.some((port) => port.checksSource === true);
  const balancer = {
    type: "LoadBalancer",
    ...(isIP(host) !== 0 && { loadBalancerIP: host }),
    ...(checksSource && { externalTrafficPolicy: "Local" }),
    ...podSelection,
    ports: publicPorts.map(({ number }) => ({
      name: portNameOf(number),
      port: number,
      targetPort: portNameOf(number),
    })),
  };
  return [
    createService(`${name}-${publicPorts[0]?.name}`, balancer),
    ...(checksSource ? [createService(podNameOf(name), { clusterIP: "None", ...podSelection })] : []),
  ];
}

function createProgramObjects(program: NodeProgram, node: string, isTrial: boolean): object[] {
  const { name, product } = program;
  const labels = { "app.kubernetes.io/name": product, "app.kubernetes.io/instance": name };
  const configuration = program.configure(containerLayoutOf(program));
  const files = Object.entries(configuration.files);
  const textEntries = files.flatMap(([path, text]) => (typeof text === "string" ? [[configMapKeyOf(path), text]] : []));
  const binaryEntries = files.flatMap(([path, bytes]) =>
    typeof bytes === "string" ? [] : [[configMapKeyOf(path), encodeBase64(bytes)]],
  );
  const publicPorts = publicPortsOf(program).map(({ number }) => ({ port: number, protocol: "TCP" }));
  const fromAnywhere = publicPorts.length === 0 ? [] : [{ ports: publicPorts }];
  const ports = program.ports.map((port) => ({ name: port.name, port: port.number, protocol: "TCP" }));
  return [
    {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name },
      data: Object.fromEntries(textEntries),
      ...(binaryEntries.length > 0 && { binaryData: Object.fromEntries(binaryEntries) }),
    },
    // In a trial the service is headless: its name then resolves to the pod's own address, which the pod's connections
    // come from.
    createService(name, {
      ...(isTrial && { clusterIP: "None" }),
      selector: labels,
      publishNotReadyAddresses: true,
      ports,
    }),
    {
      apiVersion: "networking.k8s.io/v1",
      kind: "NetworkPolicy",
      metadata: { name },
      spec: { podSelector: { matchLabels: labels }, ingress: [...fromAnywhere, { from: allowedClients }] },
    },
    {
      apiVersion: "apps/v1",
      kind: "StatefulSet",
      metadata: { name },
      spec: createStatefulSetSpec(program, configuration, labels, node),
    },
  ];
}

/**
 * Who may connect to the ports that are not open to all members: pods in the same namespace, or in a namespace with
 * this label.
 */
const allowedClients = [{ podSelector: {} }, { namespaceSelector: { matchLabels: { "ledger-client": "true" } } }];

function createStatefulSetSpec(
  program: NodeProgram,
  configuration: ProgramConfiguration,
  labels: object,
  node: string,
): object {
  const { name, keys, resources } = program;
  const { user = 1000 } = program.container; // Pod Security "restricted" admits no root
  const sources = [
    {
      configMap: { name, items: Object.keys(configuration.files).map((path) => ({ key: configMapKeyOf(path), path })) },
    },
    ...keys.map((key) => ({ secret: { name: `${key.name}-key`, items: [{ key: "node.key", path: key.path }] } })),
  ];
  const disk = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: `${resources.diskGib}Gi` } } };
  const antiAffinityTerms = ["topology.kubernetes.io/zone", "kubernetes.io/hostname"].map((topologyKey) => ({
    weight: 100,
    podAffinityTerm: { topologyKey, labelSelector: { matchLabels: { "app.kubernetes.io/name": program.product } } },
  }));
  return {
    serviceName: name,
    replicas: 1, // two pods must never run with the same key
    // With the default policy, a pod that has no peers, and so never becomes ready, would never be restarted.
    podManagementPolicy: "Parallel",
    selector: { matchLabels: labels },
    persistentVolumeClaimRetentionPolicy: { whenDeleted: "Retain", whenScaled: "Retain" },
    template: {
      metadata: { labels: { ...labels, [nodeLabel]: node } },
      spec: {
        affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: antiAffinityTerms } },
        securityContext: createPodSecurityContext(user),
        automountServiceAccountToken: false,
        terminationGracePeriodSeconds: 60,
        containers: [containerOf(program, configuration)],
        volumes: [{ name: "files", projected: { sources, defaultMode: 0o440 } }],
      },
    },
    volumeClaimTemplates: [{ metadata: { name: "data" }, spec: disk }],
  };
}

function containerOf(program: NodeProgram, { command, arguments: args, environment }: ProgramConfiguration): object {
  const { health, resources } = program;
  const { configFolder, dataFolder } = containerLayoutOf(program);
  const createProbe = (path: string | undefined) => ({
    ...(path === undefined ? { tcpSocket: { port: health.port } } : { httpGet: { path, port: health.port } }),
    periodSeconds: 10,
    failureThreshold: 6,
  });
  return {
    name: program.product,
    image: program.container.image,
    ...(command !== undefined && { command: [command] }),
    ...(args.length > 0 && { args }),
    ...(environment && { env: Object.entries(environment).map(([name, value]) => ({ name, value })) }),
    ports: program.ports.map(({ number }) => ({ name: portNameOf(number), containerPort: number })),
    startupProbe: { ...createProbe(health.livenessPath), failureThreshold: 60 },
    livenessProbe: createProbe(health.livenessPath),
    readinessProbe: createProbe(health.readinessPath ?? health.livenessPath),
    resources: {
      requests: { cpu: String(resources.cpus), memory: `${resources.memoryGib}Gi` },
      limits: { memory: `${resources.maxMemoryGib}Gi` },
    },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
    volumeMounts: [
      { name: "data", mountPath: dataFolder },
      { name: "files", mountPath: configFolder, readOnly: true },
    ],
  };
}

function formatBackupScript(programs: readonly NodeProgram[]): string {
  return renderShellScript("kubernetes-backup.sh", { PROGRAMS: programs.map(({ name }) => name).join(" ") });
}
