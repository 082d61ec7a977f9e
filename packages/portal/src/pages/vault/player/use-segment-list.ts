/** A recording's segment list: from the vault, or from a proof file that the user supplies. */

import type { VaultObject } from "@attestry/core/client";
import { useState } from "preact/hooks";
import { useRemote } from "../../../use-remote.ts";
import { parseSegmentList, readSegmentList, type SegmentList } from "../segment-list.ts";
import type { VaultContext } from "../vault-context.ts";

export interface SegmentListState {
  /** Whether the search for the list has finished. */
  readonly isLoaded: boolean;
  readonly value: SegmentList | undefined;
  /** Uses the list in the user's own proof file; false if the file has no such list. */
  loadFromProof(proof: Uint8Array): boolean;
}

export function useSegmentList({ vault }: VaultContext, object: VaultObject, purpose: string): SegmentListState {
  const remote = useRemote(
    async () => ({ list: await readSegmentList(vault, object, purpose) }),
    `${object.id} ${purpose}`,
  );
  const [suppliedList, setSuppliedList] = useState<SegmentList>();
  return {
    isLoaded: remote.value !== undefined || remote.problem !== undefined,
    value: suppliedList ?? remote.value?.list,
    loadFromProof(proof) {
      const list = parseSegmentList(proof, object);
      if (list !== undefined) setSuppliedList(list);
      return list !== undefined;
    },
  };
}
