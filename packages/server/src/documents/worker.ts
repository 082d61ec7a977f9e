/** The thread that renders certificates and extracts: see `printer.ts`. */
import { serve } from "@attestry/files/internal/serve";
import { createBirthCertificate } from "./birth-certificate.ts";
import { createCertificate } from "./certificate.ts";
import { createExtract } from "./extract.ts";
import type { PrintOrder } from "./printer.ts";

serve((order: PrintOrder) => {
  if ("certifier" in order) return createBirthCertificate(order);
  return "record" in order ? createExtract(order) : createCertificate(order);
});
