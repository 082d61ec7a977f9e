/**
 * A card is a member's public data: certificates and addresses. The cards in a member's folder form its network map.
 */

import { verify } from "node:crypto";
import { existsSync } from "node:fs";
import { AttestryError, decodeBase64, encodeBase64 } from "@attestry/core";
import { looseObject, v } from "@attestry/core/internal/schema";
import { checkFields, stringFields } from "../field-schemas.ts";
import { type NetworkFolder, networkPathsOf, readJson } from "../network-folder.ts";
import type { PlanMember } from "../network-plan.ts";
import { legalNameOf, parseCertificate } from "./corda-certificates.ts";
import { type NamedNode, nodeAddressOf, notaryNodeName, type Site, sites } from "./node-config.ts";
import { encodeNodeInfo } from "./node-info.ts";

/** Certificates and signatures are in base64. */
export interface CordaCard {
  readonly member: string;
  readonly authority: string;
  /** The member's nodes from the plan. The card of the member that runs Corda's notary lists the notary node last. */
  readonly nodes: readonly CordaNodeCard[];
}

export interface CordaNodeCard extends NamedNode {
  readonly certificate: string;
  /** The node's own signatures over the result of `encodeNodeDescription`. */
  readonly signatures: Readonly<Record<Site, string>>;
}

const nodeCardSchema = looseObject({
  name: v.string(),
  beside: v.optional(v.string()),
  port: v.number(),
  certificate: v.string(),
  signatures: looseObject(stringFields(...sites)),
});
const cardSchema = looseObject({ ...stringFields("member", "authority"), nodes: v.array(nodeCardSchema) });

export function encodeNodeDescription(
  authority: string,
  node: Omit<CordaNodeCard, "signatures">,
  site: Site,
): Uint8Array {
  return encodeNodeInfo(
    nodeAddressOf(node, site),
    [authority, node.certificate].map((certificate) => decodeBase64(certificate, "USAGE_FILE")),
  );
}

/** A network without cards has R3's test keys. */
export const hasCards = ({ path, plan }: NetworkFolder): boolean =>
  plan.members.some(({ name }) => existsSync(networkPathsOf(path).cardFile(name)));

/**
 * Returns the cards in the order of the plan.
 * @throws USAGE for a network without cards, USAGE_FILE
 */
export async function readCards(network: NetworkFolder): Promise<CordaCard[]> {
  const { path, plan } = network;
  if (hasCards(network))
    return Promise.all(plan.members.map(({ name }) => readJson(networkPathsOf(path).cardFile(name), cardSchema)));
  const message = `${path} was made by an earlier version, with test keys that are public. It runs on this machine as it is. For anything else make a new one: attestry network new`;
  throw new AttestryError("USAGE", message);
}

export const findNotaryNode = (cards: readonly CordaCard[]): CordaNodeCard | undefined =>
  cards.flatMap(({ nodes }) => nodes).find(({ name }) => name === notaryNodeName);

export function matchesMemberNodes({ nodes }: CordaCard, member: PlanMember): boolean {
  const names = nodes.map(({ name }) => name).filter((name) => name !== notaryNodeName);
  return (
    names.sort().join() ===
    member.nodes
      .map(({ name }) => name)
      .sort()
      .join()
  );
}

/**
 * Parses another member's card, and checks every signature in it.
 * @throws If the card is not that member's.
 */
export function parseCard(value: unknown, member: PlanMember): CordaCard {
  const { authority, nodes } = checkFields(value, cardSchema);
  const issuer = parseCertificate(authority);
  const parseNode = ({ name, certificate, port, signatures: { trial, machines } }: CordaNodeCard): CordaNodeCard => {
    const node = {
      name,
      ...(name === notaryNodeName && { beside: nodes[0]?.name }),
      port,
      certificate,
      signatures: { trial, machines },
    };
    const nodeCertificate = parseCertificate(certificate);
    const isSigned = (site: Site): boolean =>
      verify(
        null,
        encodeNodeDescription(authority, node, site),
        nodeCertificate.publicKey,
        decodeBase64(node.signatures[site], "USAGE_FILE"),
      );
    const isIssued =
      hasLegalName(nodeCertificate.subject, name) &&
      nodeCertificate.checkIssued(issuer) &&
      nodeCertificate.verify(issuer.publicKey);
    if (isIssued && Number.isInteger(port) && port > 1023 && port < 65_500 && sites.every(isSigned)) return node;
    throw new AttestryError("USAGE_FILE", `A node on the card of ${member.name} is not validly signed.`);
  };
  const card = { member: member.name, authority, nodes: nodes.map(parseNode) };
  const belongsToMember =
    issuer.ca && hasLegalName(issuer.subject, `${member.name} authority`) && matchesMemberNodes(card, member);
  if (belongsToMember) return card;
  throw new AttestryError("USAGE_FILE", `The card is not that of ${member.name}.`);
}

const hasLegalName = (subject: string, name: string): boolean =>
  subject.split("\n").reverse().join(", ") === legalNameOf(name);

/** `network.json`, as `PrepareNodes.java` reads it. */
export function formatNetworkMap(cards: readonly CordaCard[], site: Site): string {
  const nodes = cards.flatMap((card) =>
    card.nodes.map((node) => ({
      name: node.name,
      info: encodeBase64(encodeNodeDescription(card.authority, node, site)),
      signature: node.signatures[site],
    })),
  );
  const map = {
    authorities: cards.map(({ authority }) => authority),
    notary: findNotaryNode(cards)?.certificate,
    nodes,
  };
  return `${JSON.stringify(map, undefined, 2)}\n`;
}
