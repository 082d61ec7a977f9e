/**
 * The data that a chain's newcomer and its members exchange. Neither part holds a secret; both are untrusted, and
 * parsed strictly.
 */
import { asList, asObject, match, wrong } from "../fields.ts";
import type { Fields } from "../kind.ts";
import type { Member, Plan } from "../plan.ts";
import type { MemberCard } from "./cards.ts";

/** The data that a newcomer receives. */
export interface Invitation {
  /** The genesis block, passed unchanged to the node's program. */
  readonly genesis: object;
  readonly contract: string;
  readonly cards: readonly MemberCard[];
  /** Addresses of nodes to connect to. */
  readonly peers: readonly string[];
}

/** The data that a newcomer sends back to the members. */
export interface JoinRequest {
  readonly chainId: number;
  readonly card: MemberCard;
}

/**
 * @param members The plan's members before the newcomer joins.
 * @throws USAGE_FILE
 */
export function readInvitation(fields: Fields, members: Plan["members"]): Invitation {
  const { genesis } = fields;
  const cards = asList(fields["cards"]).map(readCard);
  const peers = asList(fields["peers"]).map((peer) =>
    match(peer, /^enode:\/\/[0-9a-f]{128}@[0-9a-zA-Z.:[\]-]+(\?discport=\d+)?$/),
  );
  const known = cards.map(({ name }) => name).join();
  if (typeof genesis !== "object" || genesis === null || known !== members.map(({ name }) => name).join())
    throw wrong();
  return { genesis, contract: match(fields["contract"], address), cards, peers };
}

/** @throws USAGE_FILE */
export function readRequest(fields: Fields, member: Member): JoinRequest {
  const { chainId } = fields;
  const card = readCard(fields["card"]);
  const same = card.name === member.name && card.nodes.map(({ name }) => name).join() === member.nodes.map(({ name }) => name).join(); // biome-ignore format: one line
  if (typeof chainId !== "number" || !same) throw wrong();
  return { chainId, card };
}

const address = /^0x[0-9a-fA-F]{40}$/;
const name = /^[a-z][a-z0-9-]{0,45}$/;

function readCard(value: unknown): MemberCard {
  const card = asObject(value);
  const nodes = asList(card["nodes"]).map((item) => {
    const node = asObject(item);
    const id = match(node["id"], /^[0-9a-f]{128}$/);
    return { name: match(node["name"], name), validator: match(node["validator"], address), id };
  });
  return { name: match(card["name"], name), account: match(card["account"], address), nodes };
}
