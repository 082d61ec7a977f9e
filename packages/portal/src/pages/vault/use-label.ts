/** An object's private label, for display. */
import type { ObjectLabel, VaultObject } from "@attestry/core/client";
import { useRemote } from "../../use-remote.ts";
import type { VaultContext } from "./vault-context.ts";

/** Undefined until the label has loaded, and for an erased object or a withheld paper. */
export function useLabel({ vault }: VaultContext, object: VaultObject | undefined): ObjectLabel | undefined {
  const id = object?.state === "whole" && !object.paper?.isWithheld ? object.id : undefined;
  return useRemote(async () => (id === undefined ? undefined : vault.label(id)), `${id}`).value;
}

/** Formats a duration as video players do: 0:07, 12:05, 1:02:03. */
export function formatMediaDuration(durationSeconds: number): string {
  const seconds = Math.round(durationSeconds);
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return parts
    .map((part) => String(part).padStart(2, "0"))
    .join(":")
    .replace(/^(00:)?0?/, "");
}
