/** A source with its device, and the error that currently stops it from recording. */
import type { Device } from "@attestry/agent";
import type { SourceSettings } from "./settings.ts";

export interface Running extends SourceSettings {
  readonly device: Device;
  trouble: string | undefined;
}
