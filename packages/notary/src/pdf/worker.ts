/** The thread that renders certificates and extracts: see `printer.ts`. */
import { serveTasks } from "@attestry/files/internal/serve";
import { createCertificate } from "./certificate.ts";
import { createExtract } from "./extract.ts";
import { createPaper } from "./paper.ts";
import type { PrintRequest } from "./printer.ts";
import { createRecordCertificate } from "./record-certificate.ts";

serveTasks((request: PrintRequest) => {
  if ("original" in request) return createPaper(request);
  if ("types" in request) return createRecordCertificate(request);
  return "record" in request ? createExtract(request) : createCertificate(request);
});
