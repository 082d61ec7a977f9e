/** Checks that the notary's keys are those of the monitored log. */
import { followKeys, namesKeys } from "../../log-keys/follow-keys.ts";
import { generationsOf, keysFingerprint } from "../../log-keys/key-history.ts";
import { isInUse } from "../../log-keys/pins.ts";
import { acceptsLog, type Policy } from "../../tlog/tlog-policy.ts";
import type { Trust } from "../../trust/trust-file.ts";
import { followPin, keysToPin, type LogKeys, sameKeys, showsPin } from "../known-logs.ts";
import { MonitorAlarm, type MonitorState, type Observations } from "./monitor-types.ts";
import { parseHead } from "./served-log.ts";

type LastSeen = Pick<MonitorState, "keys" | "checkpoint">;

interface KeyExpectations {
  readonly state?: LastSeen | undefined;
  readonly trust?: Trust | undefined;
  readonly policy?: Policy | undefined;
}

/** Checks the keys that the notary shows, and returns those to store in the monitor's state. @throws Alarm */
export function checkKeys(
  reportedKeys: LogKeys,
  { state, trust, policy }: KeyExpectations,
  observations: Pick<Observations, "findings" | "notCovered">,
): LogKeys {
  const { origin } = reportedKeys;
  if (state !== undefined) checkKeyChange(state, reportedKeys, trust);
  if (trust !== undefined && !trustsKeys(followKeys(trust, reportedKeys), reportedKeys))
    throw new MonitorAlarm(
      "keys",
      `The trust file does not name the keys that the notary shows for the log ${origin}.`,
    );
  const uncompromised = generationsOf(reportedKeys).filter(({ stolenSince }) => stolenSince === undefined);
  if (
    policy !== undefined &&
    !acceptsLog(
      policy,
      uncompromised.flatMap(({ verifierKeys }) => verifierKeys),
    )
  )
    throw new MonitorAlarm("keys", `The policy does not name the keys that the notary shows for the log ${origin}.`);
  if (trust === undefined && (policy?.logs.length ?? 0) === 0)
    observations.notCovered.push(
      "Whose log this is: its keys are those seen at first contact, and no trust file confirms them.",
    );
  if (state !== undefined && !sameKeys(state.keys, reportedKeys)) {
    const confirmation = showsPin(followPin(state.keys, reportedKeys), reportedKeys)
      ? "The old keys signed the new ones"
      : "The trust file names the new ones";
    const message = `The log's keys were replaced. ${confirmation}; their fingerprint is ${keysFingerprint(reportedKeys)}.`;
    observations.findings.push({
      level: "notice",
      kind: "key_change",
      message,
      index: reportedKeys.earlierKeys?.at(-1)?.lastSize,
    });
  }
  return keysToPin(reportedKeys);
}

function checkKeyChange({ keys, checkpoint }: LastSeen, reportedKeys: LogKeys, trust: Trust | undefined): void {
  const { origin } = keys;
  const lastSize = reportedKeys.earlierKeys?.find((generation) => sameKeys(keys, { ...generation, origin }))?.lastSize;
  const { size } = parseHead(checkpoint);
  if (lastSize !== undefined && size > lastSize)
    throw new MonitorAlarm(
      "fork",
      `The log's old keys ended at size ${lastSize}, yet they signed a checkpoint of size ${size}.`,
      [checkpoint],
    );
  const updatedPin = followPin(keys, reportedKeys);
  if (showsPin(updatedPin, reportedKeys)) return;
  if (generationsOf(keys).some((generation) => sameKeys(reportedKeys, { ...generation, origin })))
    throw new MonitorAlarm(
      "keys",
      "The notary shows keys that were replaced. It runs on an old copy, or someone else has those keys.",
    );
  if (trust !== undefined && trustsKeys(trust, reportedKeys)) return;
  const problem =
    updatedPin.stolenSince === undefined
      ? "The notary shows other keys than before, and the old ones did not sign them."
      : `The log's keys may have been stolen since ${updatedPin.stolenSince}, so their signature does not confirm the new ones.`;
  const hint = "Get a new trust file from the agency through another channel, and monitor with that.";
  throw new MonitorAlarm("keys", `${problem} Their fingerprint is ${keysFingerprint(reportedKeys)}. ${hint}`);
}

function trustsKeys({ logs }: Trust, reportedKeys: LogKeys): boolean {
  return logs.some((log) => log.origin === reportedKeys.origin && isInUse(log) && namesKeys(log, reportedKeys));
}
