/** A channel's configuration as a tree, and the update from one to another (`common/configtx.proto`). */
import { equalBytes } from "@attestry/core";
import { encodeProto, parseFabricBlock, parseProto } from "@attestry/core/fabric";

interface Versioned {
  /** Counts its changes; a group changes when it gains or loses a part. */
  readonly version: number;
  /** The policy that a change has to meet. */
  readonly changedBy: string;
}

/** `common.ConfigValue`, `common.ConfigPolicy` */
export interface Item extends Versioned {
  readonly content: Uint8Array;
}

export type Named<Part> = Readonly<Record<string, Part>>;

/** `common.ConfigGroup` */
export interface Group extends Versioned {
  readonly groups: Named<Group>;
  readonly values: Named<Item>;
  readonly policies: Named<Item>;
}

interface Parts {
  /** Undefined removes a group. */
  readonly groups?: Named<Group | undefined>;
  readonly values?: Named<Uint8Array>;
  readonly policies?: Named<Uint8Array>;
}

const fresh: Versioned = { version: 0, changedBy: "Admins" };

/** The administrators of the group may change each part. */
export function groupOf(parts: Parts): Group {
  return { ...withParts({ ...fresh, groups: {}, values: {}, policies: {} }, parts), ...fresh };
}

/** The group with these parts set, and with the versions that the orderers will give it. */
export function withParts(group: Group, { groups = {}, values = {}, policies = {} }: Parts): Group {
  const kept = Object.entries({ ...group.groups, ...groups }).filter(([, one]) => one !== undefined);
  const next = {
    ...group,
    groups: Object.fromEntries(kept) as Named<Group>,
    values: withItems(group.values, values),
    policies: withItems(group.policies, policies),
  };
  const namesIn = (one: Group): string => [one.groups, one.values, one.policies].map(Object.keys).join("|");
  return namesIn(next) === namesIn(group) ? next : { ...next, version: group.version + 1 };
}

function withItems(items: Named<Item>, contents: Named<Uint8Array>): Named<Item> {
  const changed = Object.entries(contents).map(([name, content]) => {
    const item = items[name];
    if (item === undefined) return [name, { ...fresh, content }];
    return [name, equalBytes(item.content, content) ? item : { ...item, version: item.version + 1, content }];
  });
  return { ...items, ...Object.fromEntries(changed) };
}

/** @param known what it has at the same version is only named, and all names are sorted: each member gets the same bytes */
export function encodeGroup(group: Group, known?: Group): Uint8Array {
  const list = <Part>(parts: Named<Part>, encode: (part: Part, name: string) => Uint8Array): Uint8Array[] => {
    const entries = Object.entries(parts);
    if (known !== undefined) entries.sort(([a], [b]) => (a < b ? -1 : 1));
    return entries.map(([name, part]) => encodeProto({ 1: name, 2: [encode(part, name)] }));
  };
  const items = (kind: "values" | "policies"): Uint8Array[] =>
    list(group[kind], ({ version, content, changedBy }, name) =>
      encodeProto(known?.[kind][name]?.version === version ? { 1: version } : { 1: version, 2: content, 3: changedBy }),
    );
  return encodeProto({
    1: group.version,
    2: list(group.groups, (one, name) => encodeGroup(one, known?.groups[name])),
    3: items("values"),
    4: items("policies"),
    5: known?.version === group.version ? undefined : group.changedBy,
  });
}

/** `common.ConfigUpdate`. It names the version of every part, so its signatures are invalid after any other change. */
export function encodeUpdate(channel: string, before: Group, after: Group): Uint8Array {
  return encodeProto({ 1: channel, 2: encodeGroup(before, before), 3: encodeGroup(after, before) });
}

/** The message that is so many fields deep in a node's answer. @throws UNAVAILABLE_LEDGER */
export function inside(bytes: Uint8Array, ...fields: readonly number[]): ReturnType<typeof parseProto> {
  const parse = (part: Uint8Array) => parseProto(part, "UNAVAILABLE_LEDGER");
  return fields.reduce((message, field) => parse(message.bytes(field)), parse(bytes));
}

/** @param block `common.Block` with a configuration @throws UNAVAILABLE_LEDGER */
export function readTree(block: Uint8Array): Group {
  const [envelope = new Uint8Array()] = parseFabricBlock(block, "UNAVAILABLE_LEDGER").transactions;
  return readGroup(inside(envelope, 1, 2, 1).bytes(2)); // payload, data, config, channel_group
}

function readGroup(bytes: Uint8Array): Group {
  const group = inside(bytes);
  const named = <Part>(field: number, read: (part: Uint8Array) => Part): Named<Part> =>
    Object.fromEntries(group.list(field).map((entry) => [inside(entry).text(1), read(inside(entry).bytes(2))]));
  return {
    version: group.number(1),
    changedBy: group.text(5),
    groups: named(2, readGroup),
    values: named(3, readItem),
    policies: named(4, readItem),
  };
}

function readItem(bytes: Uint8Array): Item {
  const item = inside(bytes);
  return { version: item.number(1), content: item.bytes(2), changedBy: item.text(3) };
}
