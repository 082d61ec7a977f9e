/** The ports of a node's programs, and their host names in the channel. */

export const portNames = ["orderer", "peer", "callback", "admin", "ordererHealth", "peerHealth", "chaincode"] as const;

/**
 * `orderer` and `peer` are for the other members. A peer listens on `callback` for chaincode that connects to it; our
 * chaincode does not use that port.
 */
export type Ports = Readonly<Record<(typeof portNames)[number], number>>;

export const usualPorts: Ports = {
  orderer: 7050,
  peer: 7051,
  callback: 7052,
  admin: 7053,
  ordererHealth: 9443,
  peerHealth: 9444,
  chaincode: 9999,
};

export type Role = "orderer" | "peer";

/** The host name of a node's program, which is also in its TLS certificate. */
export const nameOf = (role: Role | "chaincode", node: string): string =>
  role === "orderer" ? node : `${node}-${role}`;

interface Addressed {
  readonly name: string;
  readonly ports?: Ports;
}

export function addressOf(role: Role, { name, ports }: Addressed): readonly [host: string, port: number] {
  return ports === undefined ? [nameOf(role, name), usualPorts[role]] : ["localhost", ports[role]];
}
