/** A server's certificate as an agency's own CA issues it. */
import { KeyObject } from "node:crypto";
import { issue, pem } from "../../core/test-kit/certificates.ts";

/** One PEM file with the certificate, the issuing CA and the key, but without the root. It is also valid for localhost. */
export async function issueAgencyCertificate(host: string): Promise<string> {
  const times = { notBefore: Math.floor(Date.now() / 1000) - 3600 };
  const root = await issue({ subject: "CN=Root", ca: {}, ...times });
  const issuing = await issue({ subject: "CN=Issuing CA", by: root, ca: {}, ...times });
  const names = [host, "localhost"].map((value) => ({ type: "dns", value }) as const);
  const own = await issue({ subject: `CN=${host}`, by: issuing, names, ...times });
  return pem(own.der, issuing.der) + KeyObject.from(own.keys.privateKey).export({ type: "pkcs8", format: "pem" });
}
