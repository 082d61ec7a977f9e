/**
 * The data that a chain's newcomer and its members exchange. Neither part holds a secret; both are untrusted, and
 * parsed strictly.
 */
import { anyObject, looseObject, v } from "@attestry/core/internal/schema";
import { checkFields, malformedFileError, stringMatching } from "../field-schemas.ts";
import type { JsonFields } from "../network-kind.ts";
import type { NetworkPlan, PlanMember } from "../network-plan.ts";
import type { EvmMemberCard } from "./evm-network.ts";

/** The data that a newcomer receives. */
export interface EvmInvitation {
  /** The genesis block, passed unchanged to the node's program. */
  readonly genesis: object;
  readonly contract: string;
  readonly cards: readonly EvmMemberCard[];
  /** Addresses of nodes to connect to. */
  readonly peers: readonly string[];
}

/** The data that a newcomer sends back to the members. */
export interface JoinRequest {
  readonly chainId: number;
  readonly card: EvmMemberCard;
}

const addressSchema = stringMatching(/^0x[0-9a-fA-F]{40}$/);
const nameSchema = stringMatching(/^[a-z][a-z0-9-]{0,45}$/);
const nodeSchema = looseObject({ name: nameSchema, validator: addressSchema, id: stringMatching(/^[0-9a-f]{128}$/) });
const cardSchema = looseObject({ name: nameSchema, account: addressSchema, nodes: v.array(nodeSchema) });
const peerSchema = stringMatching(/^enode:\/\/[0-9a-f]{128}@[0-9a-zA-Z.:[\]-]+(\?discport=\d+)?$/);
const invitationSchema = looseObject({
  genesis: anyObject,
  contract: addressSchema,
  cards: v.array(cardSchema),
  peers: v.array(peerSchema),
});

const namesOf = (items: readonly { readonly name: string }[]): string => items.map(({ name }) => name).join();

/**
 * @param members The plan's members before the newcomer joins.
 * @throws USAGE_FILE
 */
export function parseInvitation(fields: JsonFields, members: NetworkPlan["members"]): EvmInvitation {
  const parsedInvitation = checkFields(fields, invitationSchema);
  if (namesOf(parsedInvitation.cards) !== namesOf(members)) throw malformedFileError();
  return parsedInvitation;
}

/** @throws USAGE_FILE */
export function parseJoinRequest(fields: JsonFields, member: PlanMember): JoinRequest {
  const { chainId } = checkFields(fields, looseObject({ chainId: v.number() }));
  return { chainId, card: parseMemberCard(fields, member) };
}

/** Parses the field `card`, which must name this member and its nodes. @throws USAGE_FILE */
export function parseMemberCard(fields: JsonFields, member: PlanMember): EvmMemberCard {
  const { card } = checkFields(fields, looseObject({ card: cardSchema }));
  if (card.name !== member.name || namesOf(card.nodes) !== namesOf(member.nodes)) throw malformedFileError();
  return card;
}
