/**
 * Models how Kubernetes interprets a generated manifest. Each rule names the page of kubernetes.io/docs that has it.
 */
import { parseAllDocuments } from "yaml";
import type { Schema } from "./arm.ts";

export interface Cluster {
  /** The programs, by the names of their StatefulSets. */
  readonly programs: readonly string[];
  /** A file of a program's configuration. */
  file(program: string, name: string): string;
  /**
   * One load balancer for each external address: the programs behind each port, and whether they see the client's own
   * address.
   */
  readonly balancers: readonly { readonly ports: Record<number, string[]>; readonly keepsSource: boolean }[];
  /** The program whose pod this name resolves to in the cluster's DNS. */
  podOf(name: string): string | undefined;
  /** The topologies, such as zones, across which the scheduler spreads these two programs. */
  keepsApart(program: string, other: string): string[];
  /** Whether `kubectl rollout restart` replaces a pod that is not ready. */
  restartsUnready(program: string): boolean;
}

export function applyManifest(text: string): Cluster {
  const objects: Schema[] = parseAllDocuments(text).map((one) => one.toJS());
  const all = (kind: string): Schema[] => objects.filter((one) => one.kind === kind);
  const find = (kind: string, name: string): Schema => all(kind).find((one) => one.metadata.name === name);
  const selected = ({ selector }: Schema): Schema[] =>
    all("StatefulSet").filter(({ spec }) =>
      Object.entries(selector).every(([label, value]) => spec.template.metadata.labels[label] === value),
    );
  // concepts/services-networking/service: a named target port leads only to the pods that have a port of that name.
  const serves = ({ spec }: Schema, target: unknown): boolean =>
    typeof target !== "string" || spec.template.spec.containers[0].ports.some(({ name }: Schema) => name === target);
  const behind = (spec: Schema, { targetPort }: Schema): string[] =>
    selected(spec).flatMap((one) => (serves(one, targetPort) ? [one.metadata.name] : []));
  return {
    programs: all("StatefulSet").map(({ metadata }) => metadata.name),
    file: (program, name) => find("ConfigMap", program).data[name],
    balancers: all("Service")
      .filter(({ spec }) => spec.type === "LoadBalancer")
      .map(({ spec }) => ({
        ports: Object.fromEntries(spec.ports.map((port: Schema) => [port.port, behind(spec, port)])),
        // tasks/access-application-cluster/create-external-load-balancer, "Preserving the client source IP"
        keepsSource: spec.externalTrafficPolicy === "Local",
      })),
    podOf(name) {
      // concepts/services-networking/dns-pod-service: only a headless service resolves to its pods.
      const spec = find("Service", name)?.spec;
      return spec?.clusterIP === "None" && spec.selector ? selected(spec)[0]?.metadata.name : undefined;
    },
    // concepts/scheduling-eviction/assign-pod-node, "Inter-pod affinity and anti-affinity"
    keepsApart(program, other) {
      const { podAntiAffinity } = find("StatefulSet", program).spec.template.spec.affinity ?? {};
      const terms: Schema[] = podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
      return terms.flatMap(({ podAffinityTerm: { topologyKey, labelSelector } }) =>
        selected({ selector: labelSelector.matchLabels }).includes(find("StatefulSet", other)) ? [topologyKey] : [],
      );
    },
    // concepts/workloads/controllers/statefulset, "Forced rollback"
    restartsUnready: (program) => find("StatefulSet", program).spec.podManagementPolicy === "Parallel",
  };
}
