/** Guarding a database, as a new office's way to begin. */
import { createGuardClient } from "@attestry/core/client";
import type { WayToBegin } from "@attestry/portal/internal/extension";
import { words as en } from "../words/en/guard-links.ts";
import { words as es } from "../words/es/guard-links.ts";

export const wayToBegin: WayToBegin = {
  href: "/manual/guard",
  preview: "guard",
  words: { en: en.wayToBegin, es: es.wayToBegin },
  isTaken: async () => (await createGuardClient({ url: location.origin }).list()).length > 0,
};
