/** How the county presents itself on pages, papers and mails. */
import { readFileSync } from "node:fs";
import type { ServerOptions } from "@attestry/server";

export const countyTimeZone = "America/Denver";

export const countyAgency: NonNullable<ServerOptions["agency"]> = {
  name: "Larkspur County",
  phone: "(605) 555-0100",
  email: "records@larkspur.example.gov",
  website: "https://larkspur.example.gov",
  // Drawn by `samples/make-seal.ts`.
  seal: { type: "image/png", bytes: readFileSync(new URL("../../samples/seal.png", import.meta.url)) },
};
