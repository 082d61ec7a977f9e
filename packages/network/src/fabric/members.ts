/** A member of a Fabric network: its own authorities and keys, and the card that the others get. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { type NetworkFolder, pathsOf, readJson, writeJson, writeWhole } from "../folder.ts";
import type { Member } from "../plan.ts";
import { nameOf, type Ports } from "./addresses.ts";
import { type Issued, issueCertificate } from "./certificates.ts";

/** Certificates in PEM, no secrets. */
export interface FabricCard {
  readonly name: string;
  /** MSP ID: how the channel calls the organisation. */
  readonly organisation: string;
  readonly authority: string;
  readonly tlsAuthority: string;
  /** Administers the organisation's nodes, and votes on the channel's configuration. */
  readonly admin: string;
  /** The notary's client. */
  readonly notary: string;
  readonly nodes: readonly FabricNodeCard[];
}

export interface FabricNodeCard {
  readonly name: string;
  readonly orderer: string;
  readonly ordererTls: string;
  readonly peer: string;
  readonly peerTls: string;
  /** In a trial, where all nodes share one machine. */
  readonly ports?: Ports;
}

/** A private key's path below the network's folder. */
export function keyPath(member: string, what: string): string {
  return `keys/${member}/${what}.key`;
}

export const hasKeys = (folder: string, member: string): boolean => existsSync(join(folder, keyPath(member, "admin")));

/** `county-court` is CountyCourtMSP. */
function mspIdOf(member: string): string {
  return `${member.replace(/(?:^|-)([a-z0-9])/g, (_, first: string) => first.toUpperCase())}MSP`;
}

/** Makes a member's authorities and keys, on its own machine. */
export async function createMember(folder: string, { name, nodes }: Member): Promise<FabricCard> {
  const organisation = mspIdOf(name);
  const keep = async (what: string, { key, certificate }: Issued): Promise<string> => {
    await writeWhole(join(folder, keyPath(name, what)), String(key.export({ type: "pkcs8", format: "pem" })), 0o600);
    return certificate;
  };
  const authority = issueCertificate({ organisation: name, name: `${name} ca` });
  const tlsAuthority = issueCertificate({ organisation: name, name: `${name} tls ca` });
  const member = (what: string, unit: string): Promise<string> =>
    keep(what, issueCertificate({ organisation: name, name: what, unit }, authority));
  const tls = (what: string, host: string): Promise<string> =>
    keep(what, issueCertificate({ organisation: name, name: host, hosts: [host, "localhost"] }, tlsAuthority));
  const cards = nodes.map(
    async (node): Promise<FabricNodeCard> => ({
      name: node.name,
      orderer: await member(`${node.name}-orderer`, "orderer"),
      ordererTls: await tls(`${node.name}-orderer-tls`, node.name),
      peer: await member(`${node.name}-peer`, "peer"),
      peerTls: await tls(`${node.name}-peer-tls`, nameOf("peer", node.name)),
    }),
  );
  const card: FabricCard = {
    name,
    organisation,
    authority: await keep("ca", authority),
    tlsAuthority: await keep("tls-ca", tlsAuthority),
    admin: await member("admin", "admin"),
    notary: await member("notary", "client"),
    nodes: await Promise.all(cards),
  };
  await writeJson(pathsOf(folder).card(name), card);
  return card;
}

/** @throws NOT_FOUND where a member has no card */
export async function openMembers({ path, plan }: NetworkFolder): Promise<FabricCard[]> {
  return Promise.all(
    plan.members.map(async ({ name }) => {
      const card = pathsOf(path).card(name);
      if (existsSync(card)) return readJson<FabricCard>(card);
      throw new AttestryError("NOT_FOUND", `${card} is missing: ${name} is in the plan and has no keys yet.`);
    }),
  );
}
