/** The thread that renders one certificate or extract: see `printer.ts`. */
import { parentPort, workerData } from "node:worker_threads";
import { isAttestryError } from "@attestry/core";
import { createBirthCertificate } from "./birth-certificate.ts";
import { createCertificate } from "./certificate.ts";
import { createExtract } from "./extract.ts";
import type { PrinterAnswer, PrintOrder } from "./printer.ts";

async function answer(): Promise<PrinterAnswer> {
  try {
    const order = workerData as PrintOrder;
    if ("certifier" in order) return { pdf: await createBirthCertificate(order) };
    return { pdf: await ("record" in order ? createExtract(order) : createCertificate(order)) };
  } catch (error) {
    if (isAttestryError(error)) return { code: error.code, message: error.message };
    throw error;
  }
}

parentPort?.postMessage(await answer());
