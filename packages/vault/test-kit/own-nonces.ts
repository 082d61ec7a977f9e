/**
 * Wraps the package pkcs11js to imitate a module that makes its own nonces for AES-GCM, as AWS CloudHSM does
 * ("Supported PKCS #11 mechanisms" in its guide). It ignores the caller's nonce, and writes its own into the caller's
 * buffer. With ATTESTRY_TEST_NONCES=refuses it accepts only a buffer of zeros, as newer versions do; with "loses" it
 * does not return the nonce.
 */
import { randomBytes } from "node:crypto";
import { createRequire } from "node:module";
import type { Cryptoki, Mechanism, Pkcs11Handle } from "../src/keys/pkcs11-binding.ts";
import { binding } from "./softhsm.ts";

const real = createRequire(import.meta.url)(binding ?? "pkcs11js") as { readonly PKCS11: new () => Cryptoki };

class OwnNonces extends real.PKCS11 {
  constructor() {
    super();
    const begin = this.C_EncryptInit.bind(this); // pkcs11js puts its methods on each object
    const encrypt = this.C_EncryptAsync.bind(this);
    let used = Buffer.alloc(0);
    let given = Buffer.alloc(0);
    this.C_EncryptInit = (session: Pkcs11Handle, { mechanism, parameter }: Mechanism, key: Pkcs11Handle): void => {
      const mode = process.env["ATTESTRY_TEST_NONCES"];
      const { iv, ...rest } = parameter as { readonly iv: Buffer<ArrayBuffer> };
      if (mode === "refuses" && iv.some((byte) => byte !== 0)) throw new Error("CKR_MECHANISM_PARAM_INVALID");
      used = Buffer.from(randomBytes(12));
      given = mode === "loses" ? Buffer.alloc(12) : iv;
      begin(session, { mechanism, parameter: { ...rest, iv: used } }, key);
    };
    this.C_EncryptAsync = async (session: Pkcs11Handle, data: Buffer, into: Buffer): Promise<Buffer> => {
      const sealed = await encrypt(session, data, into);
      used.copy(given);
      return sealed;
    };
  }
}

const standIn: object = { ...real, PKCS11: OwnNonces };

export { standIn as "module.exports" };
