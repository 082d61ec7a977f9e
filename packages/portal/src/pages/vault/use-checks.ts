/** Checks the displayed custody events one by one, and remembers the results so that each is checked only once. */
import {
  type CheckedEvent,
  type CustodyContext,
  type CustodyIssuers,
  checkCustodyEvent,
  type ReadEvent,
} from "@attestry/core";
import { useEffect, useRef, useState } from "preact/hooks";
import { notary } from "../../api.ts";
import { meetNotary } from "../../verify/first-contact.ts";
import { trustFrom } from "../../verify/trust.ts";
import { trustInput } from "../../verify/trust-store.ts";

export type Checks = ReadonlyMap<string, CheckedEvent>;

/**
 * An event's result, if it has been checked. The result depends on the previous event, so an event is checked again
 * once its missing predecessor is loaded.
 */
export function checkOf(checks: Checks, read: ReadEvent): CheckedEvent | undefined {
  return checks.get(keyOf(read));
}

function keyOf({ given, problem }: ReadEvent): string {
  return `${given.entryIndex} ${given.event} ${problem ?? ""}`;
}

/** @param issuers the notary's own keys, according to the notary */
export function useChecks(shown: readonly ReadEvent[], issuers: CustodyIssuers): Checks {
  const [checks, setChecks] = useState<Checks>(new Map());
  const done = useRef(new Set<string>());
  useEffect(() => {
    let wanted = true;
    const checkAll = async (): Promise<void> => {
      const open = shown.filter((read) => !done.current.has(keyOf(read)));
      if (open.length === 0) return;
      const context = await findMeans().catch(() => undefined); // harmless: reported
      for (const read of open) {
        if (!wanted) return;
        const unknown: CheckedEvent = { ...read, status: "unknown" };
        // harmless: reported
        const checked = context && (await checkCustodyEvent(read, issuers, context).catch(() => undefined));
        if (!wanted) return;
        if (checked !== undefined) done.current.add(keyOf(read)); // if the request failed, the event is retried later
        setChecks((last) => new Map([...last, [keyOf(read), checked ?? unknown]]));
      }
    };
    void checkAll();
    return () => {
      wanted = false;
    };
  }, [shown.map(keyOf).join("\n"), issuers.issuer]);
  return checks;
}

export async function findMeans(): Promise<CustodyContext> {
  await meetNotary(); // the notary's keys are pinned before they are used
  const { origin } = await notary.status();
  return { notary, origin, trust: trustFrom(trustInput()) };
}
