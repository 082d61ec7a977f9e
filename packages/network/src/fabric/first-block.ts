/**
 * The first block of a channel with BFT ordering, as Fabric 3.1's `configtxgen` makes it: every member orders and endorses,
 * and a majority decides about the channel.
 */
import { randomBytes } from "node:crypto";
import { concatBytes, encodeHex, sha256 } from "@attestry/core";
import { encodeProto, type ProtoField } from "@attestry/core/fabric";
import { addressOf } from "./addresses.ts";
import { encodeGroup, type Group, groupOf, type Named } from "./configuration.ts";
import type { FabricCard, FabricNodeCard } from "./members.ts";

/** `common.Block` */
export function makeFirstBlock(channel: string, members: readonly FabricCard[]): Uint8Array {
  const nonce = randomBytes(24);
  const seconds = encodeProto({ 1: Math.floor(Date.now() / 1000) });
  const config = 1; // common.HeaderType
  const channelHeader = encodeProto({ 1: config, 2: 1, 3: seconds, 4: channel, 5: encodeHex(sha256(nonce)) });
  const header = encodeProto({ 1: channelHeader, 2: encodeProto({ 2: nonce }) });
  const content = encodeProto({ 1: encodeProto({ 2: encodeGroup(channelGroup(members)) }) });
  const transaction = encodeProto({ 1: encodeProto({ 1: header, 2: content }) });
  const lastConfig = encodeProto({ 1: [new Uint8Array()] }); // itself: block 0
  const metadata = [encodeProto({ 1: lastConfig }), ...Array.from({ length: 4 }, () => new Uint8Array())];
  const blockHeader = encodeProto({ 3: sha256(transaction) });
  return encodeProto({ 1: blockHeader, 2: encodeProto({ 1: [transaction] }), 3: encodeProto({ 1: metadata }) });
}

/** `common.Capabilities` with one of them: the oldest version of Fabric that may take part. */
const capability = (name: string): Uint8Array => encodeProto({ 1: [encodeProto({ 1: name, 2: [new Uint8Array()] })] });

/** `common.ImplicitMetaPolicy`: how many of the organizations' own policies of that name have to hold. */
const among = (rule: "any" | "majority", name: string): Uint8Array =>
  encodeProto({ 1: 3, 2: encodeProto({ 1: name, 2: rule === "any" ? 0 : 2 }) });

const shared = {
  Readers: among("any", "Readers"),
  Writers: among("any", "Writers"),
  Admins: among("majority", "Admins"),
};

/** An orderer that signs blocks. */
export interface Consenter {
  readonly id: number;
  readonly address: string;
  readonly organisation: string;
  /** PEM */
  readonly certificate: string;
  /** `common.Consenter` */
  readonly bytes: Uint8Array;
}

export function consenterOf(id: number, { organisation }: FabricCard, node: FabricNodeCard): Consenter {
  const [host, port] = addressOf("orderer", node);
  const bytes = encodeProto({
    1: id,
    2: host,
    3: port,
    4: organisation,
    5: node.orderer,
    6: node.ordererTls,
    7: node.ordererTls,
  });
  return { id, address: `${host}:${port}`, organisation, certificate: node.orderer, bytes };
}

/** Orderers refuse a configuration whose policy for blocks does not name exactly them, in their order. */
export function orderingParts(consenters: readonly Consenter[]): Record<"values" | "policies", Named<Uint8Array>> {
  const identities = consenters.map((one) => principal(2, encodeProto({ 1: one.organisation, 2: one.certificate })));
  return {
    values: { Orderers: encodeProto({ 1: consenters.map(({ bytes }) => bytes) }) },
    policies: { BlockValidation: outOf(quorumOf(consenters.length), identities) },
  };
}

function channelGroup(members: readonly FabricCard[]): Group {
  const organisations = (make: (member: FabricCard) => Group): Named<Group> =>
    Object.fromEntries(members.map((member) => [member.organisation, make(member)]));
  const orderers = members.flatMap((member) => member.nodes.map((node) => ({ member, node })));
  const { values, policies } = orderingParts(orderers.map(({ member, node }, at) => consenterOf(at + 1, member, node)));
  const orderer = groupOf({
    groups: organisations((member) => organisationGroup(member, true)),
    values: {
      // Small blocks: a proof of an anchor holds its whole block.
      BatchSize: encodeProto({ 1: 10, 2: 512 * 1024, 3: 128 * 1024 }),
      BatchTimeout: encodeProto({ 1: "1s" }),
      Capabilities: capability("V2_0"),
      ConsensusType: encodeProto({ 1: "BFT", 2: smartBft() }),
      ...values,
    },
    policies: { ...shared, ...policies },
  });
  const application = groupOf({
    groups: organisations((member) => organisationGroup(member, false)),
    values: { Capabilities: capability("V2_5") },
    policies: {
      ...shared,
      Endorsement: among("majority", "Endorsement"),
      LifecycleEndorsement: among("majority", "Endorsement"),
    },
  });
  return groupOf({
    groups: { Application: application, Orderer: orderer },
    values: {
      BlockDataHashingStructure: encodeProto({ 1: 0xffffffff }),
      Capabilities: capability("V3_0"),
      HashingAlgorithm: encodeProto({ 1: "SHA256" }),
    },
    policies: shared,
  });
}

/** SmartBFT: ⌈(n + f + 1) / 2⌉ with f = ⌊(n − 1) / 3⌋. */
export function quorumOf(orderers: number): number {
  return Math.ceil((orderers + Math.floor((orderers - 1) / 3) + 1) / 2);
}

/** `smartbft.Options`, with the values of Fabric's sample configuration. */
function smartBft(): Uint8Array {
  const [maxBytes, requests, pool, heartbeats] = [10 * 1024 * 1024, 100, 400, 10];
  const times: Record<number, ProtoField> = {
    3: "50ms",
    6: "2s",
    7: "20s",
    8: "3m0s",
    10: "5s",
    11: "20s",
    12: "1m0s",
    14: "1s",
  };
  return encodeProto({ ...times, 1: requests, 2: maxBytes, 4: 200, 5: pool, 9: maxBytes, 13: heartbeats });
}

/** `msp.MSPRole.MSPRoleType` */
const role = { member: 0, admin: 1, client: 2, peer: 3 } as const;

/** `msp.MSPConfig` */
export function mspOf({ organisation, authority, tlsAuthority, revoked }: FabricCard): Uint8Array {
  const unit = (name: string): Uint8Array => encodeProto({ 1: authority, 2: name });
  const units = encodeProto({ 1: 1, 2: unit("client"), 3: unit("peer"), 4: unit("admin"), 5: unit("orderer") });
  const hashes = encodeProto({ 1: "SHA2", 2: "SHA256" });
  const msp = encodeProto({ 1: organisation, 2: [authority], 5: revoked, 8: hashes, 9: [tlsAuthority], 11: units });
  return encodeProto({ 2: msp });
}

export function organisationGroup(member: FabricCard, isOrdering: boolean): Group {
  const { organisation, nodes } = member;
  const anyOf = (...roles: readonly number[]): Uint8Array =>
    outOf(1, roles.map((one) => principal(0, encodeProto({ 1: organisation, 2: one })))); // biome-ignore format: one line
  const { admin, client, peer, member: anyone } = role;
  const endpoints = encodeProto({ 1: nodes.map((node) => addressOf("orderer", node).join(":")) });
  // Through them other organizations' peers find this one's, and have it endorse.
  const anchors = encodeProto({
    1: nodes.map((node) => addressOf("peer", node)).map(([host, port]) => encodeProto({ 1: host, 2: port })),
  });
  return groupOf({
    values: { MSP: mspOf(member), ...(isOrdering ? { Endpoints: endpoints } : { AnchorPeers: anchors }) },
    policies: isOrdering
      ? { Readers: anyOf(anyone), Writers: anyOf(anyone), Admins: anyOf(admin) }
      : {
          Readers: anyOf(admin, peer, client),
          Writers: anyOf(admin, client),
          Admins: anyOf(admin),
          Endorsement: anyOf(peer),
        },
  });
}

/** `msp.MSPPrincipal`. @param kind 0 a role, 2 one identity */
const principal = (kind: number, what: Uint8Array): Uint8Array => encodeProto({ 1: kind, 2: what });

/** `common.Policy` with a `SignaturePolicyEnvelope`: so many of those must have signed. */
function outOf(count: number, principals: readonly Uint8Array[]): Uint8Array {
  // Numbers from 0 on, which are written even if they are 0: the field is one of several.
  const signedBy = principals.map((_, at) =>
    concatBytes(Uint8Array.of(0x08), at < 128 ? Uint8Array.of(at) : Uint8Array.of((at % 128) + 128, at >> 7)),
  );
  const rule = encodeProto({ 2: encodeProto({ 1: count, 2: signedBy }) });
  return encodeProto({ 1: 1, 2: encodeProto({ 2: rule, 3: principals }) });
}
