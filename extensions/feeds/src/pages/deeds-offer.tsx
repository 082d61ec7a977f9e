/** A recorder's export needs a register of instruments, which a new office lacks. This leads to making one. */

import { listCounters, officeRegisters, useRemote } from "@attestry/portal/internal/app";
import type { VNode } from "preact";

export function DeedsOffer({ label }: { readonly label: string }): VNode | null {
  const { value: counters } = useRemote(() => listCounters(officeRegisters), "counters");
  if (counters?.length !== 0) return null;
  return (
    <li>
      <a href="/admin/registers?template=instruments">{label}</a>
    </li>
  );
}
