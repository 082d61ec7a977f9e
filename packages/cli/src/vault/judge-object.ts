/** Whether the registration of a stored file is genuine and in force, decided as `attestry verify` decides it. */
import { decodeHex } from "@attestry/core";
import type { VaultObject } from "@attestry/core/client";
import { withinRate } from "@attestry/core/client/judge";
import { dataFolder } from "../settings/cli-settings.ts";
import { loadPinStore } from "../settings/pin-store.ts";
import { reachPinnedLog } from "../trust/served-proof.ts";
import { buildReport, type FileReport, judgeExhibit } from "../verify/judge-exhibit.ts";
import type { VaultOptions } from "./vault-options.ts";

/** It judges the object's own entry, since another record may have the same content. @throws as `reachPinnedLog` */
export async function judgeObject({ entryIndex, hash }: VaultObject, options: VaultOptions): Promise<FileReport> {
  const log = await reachPinnedLog(options);
  const proof = await withinRate(() => log.notary.proofFile(entryIndex));

  const context = { pins: loadPinStore(dataFolder(options.data)), reach: async () => log, isNotaryNamed: true };
  const judgement = await judgeExhibit({ proof, digest: decodeHex(hash), isOfEntry: true }, context);
  return buildReport(judgement, context, {});
}
