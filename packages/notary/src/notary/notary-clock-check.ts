/** The check of a notary's clock, against the servers that it uses anyway: witnesses, ledgers' nodes, the shared database. */

import type { DataFolder } from "@attestry/platform/internal/data-folder";
import { isLoopback } from "@attestry/platform/internal/system";
import type { Logger } from "pino";
import { type ClockCheck, createClockCheck, createHttpClock, type OtherClock } from "../log/clock-check.ts";
import type { LogStore } from "../log/store/log-store.ts";
import { loadUnconfirmedTime, type UnconfirmedTime } from "../log/unconfirmed-time.ts";
import type { NotaryOptions } from "./notary.ts";

export async function createNotaryClockCheck(
  folder: DataFolder,
  store: LogStore,
  options: NotaryOptions,
  logger: Logger,
): Promise<ClockCheck & { readonly unconfirmedTime: UnconfirmedTime }> {
  const { witnesses = [], anchoring = [], database = "", clockIsRight: isConfirmedByOperator = false } = options;
  const readTime = store.shared?.readTime;
  const otherClocks: OtherClock[] = [
    // A witness is another party, also if it is reached through this machine. One with a pace gets no extra requests.
    ...witnesses
      .filter(({ intervalMs }) => intervalMs === undefined)
      .map(({ url }) => createHttpClock(`the witness at ${new URL(url).host}`, url)),
    ...anchoring.flatMap(({ name, url }) =>
      url === undefined ? [] : [{ ...createHttpClock(name, url), isLocal: isLocalUrl(url) }],
    ),
    ...(readTime === undefined ? [] : [{ name: "the database", read: readTime, isLocal: isLocalUrl(database) }]),
  ];
  const unconfirmedTime = loadUnconfirmedTime(folder.unconfirmedTime);
  const lastHeadTime = (await store.readHead())?.time;
  return {
    ...createClockCheck({
      otherClocks,
      path: folder.clock,
      isConfirmedByOperator,
      unconfirmedTime,
      lastHeadTime,
      logger,
    }),
    unconfirmedTime,
  };
}

/** An address without a host names a socket of this machine. */
function isLocalUrl(url: string): boolean {
  return isLoopback(URL.parse(url)?.hostname.replace(/^\[|\]$/g, "") || "localhost");
}
