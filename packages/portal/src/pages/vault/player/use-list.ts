/** The list of a recording's segments: the vault's, or one that the reader has. */

import type { VaultObject } from "@attestry/core/client";
import { useState } from "preact/hooks";
import { useRemote } from "../../../remote.ts";
import type { VaultContext } from "../context.ts";
import { listOf, readList, type SegmentList } from "./list.ts";

export interface KnownList {
  /** Whether it has been looked for. */
  readonly isKnown: boolean;
  readonly value: SegmentList | undefined;
  /** Uses the reader's own list; false if the file is not one. */
  give(proof: Uint8Array): boolean;
}

export function useList({ vault }: VaultContext, object: VaultObject, purpose: string): KnownList {
  const found = useRemote(async () => ({ list: await readList(vault, object, purpose) }), `${object.id} ${purpose}`);
  const [own, setOwn] = useState<SegmentList>();
  return {
    isKnown: found.value !== undefined || found.problem !== undefined,
    value: own ?? found.value?.list,
    give(proof) {
      const list = listOf(proof, object);
      if (list !== undefined) setOwn(list);
      return list !== undefined;
    },
  };
}
