/**
 * The description of a network kind's nodes. The files for Compose, Kubernetes, systemd and Azure are all generated
 * from it.
 */
import type { DeploymentTarget, FileContent, GeneratedFiles } from "../network-kind.ts";
import type { MemberNode } from "../network-plan.ts";

export interface NetworkDeployment {
  /** Identifies this network in Azure resource names: up to 16 lower-case letters and digits. */
  readonly id: string;
  /** The plan's nodes, and those that the kind adds. Each gets a machine. */
  readonly nodes: readonly MemberNode[];
  programsOf(node: PlacedNode, allNodes: readonly PlacedNode[]): readonly NodeProgram[];
  /** Whether programs connect to one another by name. Each machine must then be able to resolve those names. */
  readonly connectsByName?: boolean;
  readonly metrics: MetricsSpec;
  /** By member: the container registry that it uses in place of Docker Hub, if any. */
  readonly registries?: ReadonlyMap<string, string | undefined>;
  /**
   * More files for the folder that runs these nodes. In a trial, the n-th node's ports are offset by `n * portStep`.
   */
  extraFiles?(target: DeploymentTarget, nodes: readonly PlacedNode[]): GeneratedFiles;
  /** Additional files for the top folder of every target. */
  readonly topLevelFiles?: GeneratedFiles;
  /** The offset between the ports of consecutive nodes in a trial. Default 10. */
  readonly portStep?: number;
  /**
   * How a member's notary on Azure anchors.
   * @param nodes The member's nodes that the notary can reach, those of its own region first. `host` is the private
   * address. For a node in another region it is a placeholder, which is filled in only in `NotaryAccess.hosts`.
   */
  notaryAccessOf(member: string, nodes: readonly PlacedNode[]): NotaryAccess;
  /** Whether that notary turns to another node when one is down. Only then does it get nodes in other regions. */
  readonly hasNotaryFailover?: boolean;
}

export type PlacedNode = MemberNode & {
  /** The host name or address at which other nodes reach it. */
  readonly host: string;
  /**
   * The DNS name of the node's pod, from whose address its connections come. It is set only for a node in the same
   * cluster as the node being configured.
   */
  readonly podName?: string;
};

/** One container, or one unit of systemd. */
export interface NodeProgram {
  /** Unique in the network. For containers it is also the host name. */
  readonly name: string;
  /**
   * The product's name, which is the same at every node, such as `fabric-peer`. It names the unit and the data folder.
   */
  readonly product: string;
  /**
   * `dataFolder` is where the disk is mounted. Without `user` the program runs as the image's default user. The image needs
   * bash.
   */
  readonly container: { readonly image: string; readonly dataFolder: string; readonly user?: number };
  /** How the program is installed without containers. */
  readonly installation: {
    readonly user: string;
    /** A folder below /etc. */
    readonly configFolder: string;
    readonly distribution?: Distribution;
    /** What the machine must have installed. */
    readonly runtimes?: readonly Runtime[];
    /** A program of the distribution, by its path there, with arguments that make it print its version and end. */
    readonly versionCommand?: string;
  };
  readonly ports: readonly ProgramPort[];
  /** Without HTTP paths, a port that accepts connections counts as healthy. */
  readonly health: { readonly port: number; readonly livenessPath?: string; readonly readinessPath?: string };
  /** The resources that the program needs. */
  readonly resources: {
    readonly cpus: number;
    readonly memoryGib: number;
    readonly maxMemoryGib: number;
    readonly diskGib: number;
  };
  readonly keys: readonly KeyFile[];
  configure(layout: ProgramLayout): ProgramConfiguration;
}

export interface Runtime {
  readonly command: "java" | "javac" | "node" | "npm";
  /** The oldest major version that will do. */
  readonly minVersion: number;
  /** Whether later major versions will not do. */
  readonly isExact?: boolean;
}

/** The vendor's download. A .tar.gz is unpacked into `folder`; any other file is put there as it is. */
export interface Distribution {
  readonly url: string;
  /**
   * The download's SHA-256, or the address where the vendor publishes it. If absent, the operator has to supply the
   * checksum.
   */
  readonly checksum?: string;
  readonly folder: string;
  /** Whether all of the archive's files are in one top-level folder. */
  readonly hasTopLevelFolder?: boolean;
}

export interface ProgramPort {
  /** Up to 11 lower-case letters. Prometheus scrapes the port named `metrics`. */
  readonly name: string;
  readonly number: number;
  /** Who may connect to the port: all members, the node's own member, or the programs of the same node. */
  readonly reachableBy: "members" | "own" | "node";
  /**
   * Whether the program accepts or refuses connections by their source address. A load balancer must then preserve that
   * address.
   */
  readonly checksSource?: boolean;
}

export interface KeyFile {
  /**
   * The name of its secret in a cluster or key vault: letters, digits and hyphens. Programs with the same key use the
   * same name.
   */
  readonly name: string;
  /** The key file's source, relative to the network's folder. */
  readonly sourcePath: string;
  /** The key file's destination, relative to the program's `configFolder`. */
  readonly path: string;
  /**
   * Whether the key is 64 hexadecimal digits, which are typed into Azure's form. Any other key is uploaded and stored
   * in base64.
   */
  readonly isHex?: boolean;
}

export interface ProgramLayout {
  /** The folder with the program's files and keys. It is read-only. */
  readonly configFolder: string;
  /** The persistent data folder. */
  readonly dataFolder: string;
  /** The listen address for ports that other members do not use. */
  readonly listenAddress: string;
  /** In containers the programs of one node reach each other by name; otherwise at 127.0.0.1. */
  readonly inContainer: boolean;
}

export interface ProgramConfiguration {
  /** Configuration files, relative to `configFolder`. They contain no secrets. */
  readonly files: Readonly<Record<string, FileContent>>;
  readonly environment?: Readonly<Record<string, string>>;
  /** An absolute path. Containers may leave it out, and run their image's entry point. */
  readonly command?: string | undefined;
  readonly arguments: readonly string[];
}

export interface MetricsSpec {
  /** PromQL for each node's height, if the programs report it. */
  readonly heightQuery?: string;
  /**
   * PromQL for the height that each node has heard of from its peers. Without it, a node is compared with the other
   * programs that the same Prometheus scrapes.
   */
  readonly peerHeightQuery?: string;
  /** Additional alerts for this kind of network. */
  readonly alerts?: readonly AlertRule[];
}

export interface AlertRule {
  readonly name: string;
  /** The alert's condition, in PromQL. */
  readonly condition: string;
  readonly duration: string;
  readonly severity: "warning" | "critical";
  readonly summary: string;
}

export interface NotaryAccess {
  /** Files relative to the notary's data folder. They contain no secrets. */
  readonly files: Readonly<Record<string, string>>;
  /** The secret key that the notary anchors with, as text. `path` is relative to its data folder. */
  readonly key: Omit<KeyFile, "name">;
  /** The port of the nodes that is opened to the notary. */
  readonly port: number;
  /** Maps the host names that the notary dials to their addresses. */
  readonly hosts?: Readonly<Record<string, string>>;
  /** The file for the contract's address, if the notary needs that address before it can anchor. */
  readonly contractFile?: string;
  /** Arguments for `attestry up`. */
  argumentsOf(dataFolder: string): readonly string[];
}
