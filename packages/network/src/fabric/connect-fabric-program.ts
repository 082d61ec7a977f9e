/** Gives somebody's own program a client's identity on a Fabric channel, and a common connection profile. */
import { createPrivateKey, X509Certificate } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { AttestryError } from "@attestry/core";
import { type NetworkFolder, writeFileAtomic, writeJson } from "../network-folder.ts";
import type { ProgramConnection, ProgramOptions } from "../network-kind.ts";
import { ignoreInGit } from "../program-folder.ts";
import { defaultPorts, hostNameOf } from "./fabric-addresses.ts";
import { isIssuedBy, issueCertificate } from "./fabric-certificates.ts";
import { type FabricCard, readKey } from "./fabric-members.ts";
import { type FabricNode, listLocalNodes, loadFabricNetwork } from "./fabric-network.ts";

/** Implements `NetworkKind.connectProgram`. It needs no running node. @throws USAGE, NOT_FOUND, CONFLICT_EXISTS */
export async function connectFabricProgram(
  networkFolder: NetworkFolder,
  { folder, member: memberName }: ProgramOptions,
): Promise<ProgramConnection> {
  const network = await loadFabricNetwork(networkFolder);
  const localNodes = listLocalNodes(network);
  const member = localNodes.find((node) => memberName === undefined || node.member.name === memberName)?.member;
  if (member === undefined)
    throw new AttestryError("USAGE", `${network.path} has no keys of ${memberName ?? "any member"}.`);
  const identityFiles = await ensureIdentity(network.path, member, folder);
  const profileFile = join(folder, "connection.json");
  const nodes = localNodes.filter((node) => node.member === member);
  await writeJson(profileFile, createProfile(network.channel, member, nodes));
  return {
    account: `${member.organisation}, on the channel ${network.channel}`,
    files: [...identityFiles, profileFile],
  };
}

/** Keeps the identity that the folder already has, since a chaincode may know its client by the certificate. */
async function ensureIdentity(networkPath: string, member: FabricCard, folder: string): Promise<string[]> {
  const [keyFile, certificateFile] = [join(folder, "identity.key"), join(folder, "identity.pem")];
  if (existsSync(certificateFile)) {
    if (await isOwnIdentity(member, keyFile, certificateFile)) return [keyFile, certificateFile];
    const message = `${folder} has an identity that ${member.name} did not issue, or that has lost its key. Name another folder.`;
    throw new AttestryError("CONFLICT_EXISTS", message);
  }
  const authority = {
    certificate: member.authority,
    key: await readKey(networkPath, member.name, "ca"),
    name: { O: member.name, CN: `${member.name} ca` },
  };
  // The prefix keeps a program from being named like the member's administrator, notary or nodes.
  const subject = { organisation: member.name, name: `program ${basename(folder)}`.slice(0, 64), unit: "client" };
  const { certificate, key } = issueCertificate(subject, authority);
  await mkdir(folder, { recursive: true });
  await ignoreInGit(keyFile);
  await writeFileAtomic(keyFile, key.export({ type: "pkcs8", format: "pem" }), 0o600);
  await writeFileAtomic(certificateFile, certificate);
  return [keyFile, certificateFile];
}

async function isOwnIdentity({ authority }: FabricCard, keyFile: string, certificateFile: string): Promise<boolean> {
  if (!existsSync(keyFile)) return false;
  try {
    const certificate = new X509Certificate(await readFile(certificateFile));
    const hasKey = certificate.checkPrivateKey(createPrivateKey(await readFile(keyFile)));
    return hasKey && isIssuedBy(certificate, new X509Certificate(authority), "client");
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", `${certificateFile} or its key cannot be read.`, { cause });
  }
}

/** The profile lists only the member's own peers. A peer's gateway finds the other peers, and the orderers. */
function createProfile(channel: string, member: FabricCard, nodes: readonly FabricNode[]): object {
  const peerNames = nodes.map(({ name }) => hostNameOf("peer", name));
  const peers = nodes.map((node) => {
    const name = hostNameOf("peer", node.name);
    const grpcOptions = { "ssl-target-name-override": name, hostnameOverride: name };
    return [name, { url: `grpcs://${peerAddressOf(node)}`, tlsCACerts: { pem: member.tlsAuthority }, grpcOptions }];
  });
  return {
    name: `${channel}-${member.name}`,
    version: "1.0.0",
    client: { organization: member.name },
    organizations: { [member.name]: { mspid: member.organisation, peers: peerNames } },
    channels: { [channel]: { peers: Object.fromEntries(peerNames.map((name) => [name, {}])) } },
    peers: Object.fromEntries(peers),
  };
}

function peerAddressOf({ name, ports, rpc, host }: FabricNode): string {
  if (ports !== undefined) return `localhost:${ports.peer}`;
  if (rpc !== undefined) return `${new URL(rpc).hostname}:${new URL(rpc).port || defaultPorts.peer}`;
  const hostName = host ?? hostNameOf("peer", name);
  return `${hostName.includes(":") ? `[${hostName}]` : hostName}:${defaultPorts.peer}`;
}
