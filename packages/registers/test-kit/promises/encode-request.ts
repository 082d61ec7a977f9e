/** Writes a request as the step that a client sends. */
import { randomBytes } from "node:crypto";
import { encodeBase64Url } from "@attestry/core";
import type { RegisterValue } from "@attestry/core/client";
import { type Change, fieldDigest } from "@attestry/core/register";
import { idsOf, type Request, type TrueRecord } from "./model.ts";
import type { Party } from "./people.ts";

const toHolders = (owners: readonly Party[]) =>
  owners.map(({ party }) => ({ party, share: [1, owners.length] as const }));

function encodeMove({ move }: Request, { owners }: TrueRecord): Change[] {
  if (move === undefined) return [];
  return move.from.map(({ party }) => ({
    verb: "move",
    from: { party, joint: move.joint && 1 },
    to: { party: move.to.party, joint: move.joint === "both" ? 1 : undefined },
    share: [1, owners.length],
  }));
}

function encodeClosing({ closes, absorbs, successors = [] }: Request): Change[] {
  const opened = successors.map(
    ({ number, owners, entries, parcels }): Change => ({
      verb: "open",
      record: number,
      holders: toHolders(owners),
      entries: idsOf(entries),
      parcels: parcels.map((parcel) => ({ number: parcel })),
      fields: [], // without this member, the parties' names would not carry over
    }),
  );
  const absorbed: Change[] = absorbs
    ? [{ verb: "close", record: absorbs.number, version: absorbs.history.length }]
    : [];
  return closes ? [{ verb: "close" }, ...absorbed, ...opened] : [];
}

/** New entries come first, since an entry's id includes the position of its change. */
export function encodeRequest(request: Request, record: TrueRecord): { change: Change[]; values: RegisterValue[] } {
  const { owners = [], add = [], end = [], set = {}, ranks } = request;
  const fields = Object.entries(set).map(([field, value]) => ({ salt: randomBytes(16), field, value }));
  const parcels = owners.length > 0 ? [{ number: record.number }] : undefined;

  const change: Change[] = [
    ...add.map(({ kind, party }): Change => ({ verb: "add", kind, party: party?.party })),
    ...(record.state === "none" ? [{ verb: "open", holders: toHolders(owners), parcels } as const] : []),
    ...encodeMove(request, record),
    ...end.map(({ id }): Change => ({ verb: "end", entry: id })),
    ...fields.map(
      ({ salt, field, value }): Change => ({ verb: "set", field, digest: fieldDigest(salt, field, value) }),
    ),
    ...(ranks ? [{ verb: "set", ranks: idsOf(ranks) } as const] : []),
    ...encodeClosing(request),
  ];
  return { change, values: fields.map(({ salt, ...value }) => ({ ...value, salt: encodeBase64Url(salt) })) };
}
