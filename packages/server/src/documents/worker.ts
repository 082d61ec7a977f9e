/** The thread that renders certificates and extracts: see `printer.ts`. */
import { serve } from "@attestry/files/internal/serve";
import { createCertificate } from "./certificate.ts";
import { createExtract } from "./extract.ts";
import type { PrintOrder } from "./printer.ts";
import { createRecordCertificate } from "./record-certificate.ts";

serve((order: PrintOrder) => {
  if ("types" in order) return createRecordCertificate(order);
  return "record" in order ? createExtract(order) : createCertificate(order);
});
