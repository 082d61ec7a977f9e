/** The instrument that a stored scan was recorded as. */
import type { VaultObject } from "@attestry/core/client";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { requestNotary } from "../../notary-request.ts";
import { useShell } from "../../shell.ts";
import { useRemote } from "../../use-remote.ts";
import { recordHref } from "../registers/register-hrefs.ts";
import { isScan } from "./describe-object.ts";
import type { VaultContext } from "./vault-context.ts";

export interface Instrument {
  /** "Mortgage 2026-000002" */
  readonly title: string;
  readonly href: string;
}

const answerSchema = v.object({
  instrument: v.optional(v.object({ register: v.string(), number: v.string(), title: v.string() })),
});

/** Undefined until it is loaded, and for any other object. */
export function useInstrument(context: VaultContext, object: VaultObject | undefined): Instrument | undefined {
  const { language } = useShell();
  const id =
    object && isScan(object) && !object.paper?.isWithheld && context.hasGlobalPermission("object:read")
      ? object.id
      : undefined;
  return useRemote(async () => {
    if (id === undefined) return undefined;
    const response = await requestNotary(`/v1/objects/${id}/instrument?language=${language}`, {});
    const instrument = tryParseJson(await response.text(), answerSchema)?.instrument;
    if (instrument === undefined) return undefined;
    return {
      title: instrument.title,
      href: recordHref(instrument.register, instrument.number),
    };
  }, `${id} ${language}`).value;
}
