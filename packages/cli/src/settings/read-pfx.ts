/** Reads a PKCS #12 file (.pfx, .p12), as Windows exports it. */
import { Socket } from "node:net";
import { createSecureContext, TLSSocket } from "node:tls";
import { AttestryError } from "@attestry/core";
import { readBytes, readText } from "./cli-settings.ts";

/** @throws USAGE_FILE */
export function readPfxPassword(file: string | undefined): string | undefined {
  return file && readText(file).replace(/[\r\n]+$/, "");
}

/** @throws USAGE, USAGE_FILE */
export function readPfx(path: string, passphrase = ""): { cert: string; pfx: Buffer; passphrase: string } {
  const pfx = readBytes(path);
  try {
    // Only a socket tells which certificate a context has. This one never connects.
    const socket = new TLSSocket(new Socket(), { secureContext: createSecureContext({ pfx, passphrase }) });
    const cert = String(socket.getX509Certificate());
    socket.destroy();
    return { cert, pfx, passphrase };
  } catch (cause) {
    const hint = /mac verify/i.test(String(cause))
      ? "its password is missing or wrong. Name the file that has it: --tls-password-file"
      : "export it again, with its private key and the encryption AES256-SHA256";
    throw new AttestryError("USAGE", `${path} cannot be opened: ${hint}.`, { cause });
  }
}
