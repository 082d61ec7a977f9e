/** Warns when a key's pass goes to a new address. A pass names only a log, and any server can repeat a log's status. */
import { notarySource } from "@attestry/core/internal/judge";
import { passSeconds } from "@attestry/core/register";
import { matchOwnNotary } from "@attestry/platform/internal/own-notary";
import { loadPinStore } from "../settings/pin-store.ts";

/** Warns once for each address. Having verified a paper there does not count, since that sent no pass. */
export async function warnOfNewAddress(
  folder: string,
  server: string,
  origin: string,
  warn: (warning: string) => void,
): Promise<void> {
  const pins = loadPinStore(folder);
  const pin = pins.find(origin);
  if (pin === undefined || pin.source === notarySource(server) || pin.passAddresses?.includes(server)) return;
  if ((await matchOwnNotary(folder, server)) !== undefined) return;
  warn(
    `${server} is a new URL for the log ${origin}, which you know from ${pin.source ?? "elsewhere"}. ` +
      `It gets your key's pass, with which it can read as you at that log's server for ${passSeconds / 60} minutes. ` +
      "If the agency did not give you this URL, stop using it, and tell the agency.",
  );
  pins.addPassAddress(origin, server);
}
