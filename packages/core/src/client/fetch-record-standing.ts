/** Asks what has become of a record. Only a register's papers need this, so it is imported on demand. */
import { v } from "../json/json-schema.ts";
import type { RecordStanding } from "./api-types.ts";
import { createSend } from "./http.ts";
import { getJson } from "./json-requests.ts";
import type { NotaryClientOptions } from "./notary-client.ts";

/** As `ConnectedNotary.findRecordStanding`. */
export async function fetchRecordStanding(
  options: NotaryClientOptions,
  register: string,
  record: string,
  entry?: number,
): Promise<RecordStanding> {
  const send = createSend(options);
  const headers = (await options.viewer?.()) ?? {};
  const path = `/v1/registers/${encodeURIComponent(register)}/records/${encodeURIComponent(record)}/standing${entry ? `?entry=${entry}` : ""}`;
  const ending = v.optional(v.object({ reason: v.string() }));
  const instrumentsChanged = v.optional(v.object({ instruments: v.optional(v.array(v.object({}))) }));
  const members = { record: v.literal(record), ended: ending, disputed: ending, instrumentsChanged };
  return getJson<RecordStanding>((exchange) => send({ ...exchange, headers }), path, members);
}
