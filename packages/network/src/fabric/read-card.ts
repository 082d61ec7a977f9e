/** Parses an untrusted member card. */

import { X509Certificate } from "node:crypto";
import { anyObject, type Schema, v } from "@attestry/core/internal/schema";
import { checkFields, matching, wrong } from "../fields.ts";
import type { Member } from "../plan.ts";
import { type Ports, portNames } from "./addresses.ts";
import { isIssuedBy } from "./certificates.ts";
import { type FabricCard, mspIdOf } from "./members.ts";

/** Matches exactly one PEM block and nothing else, since the text is copied into scripts and settings. */
const pem = (label: string): Schema<string> =>
  matching(new RegExp(`^-----BEGIN ${label}-----\n[A-Za-z0-9+/=\n]{1,8000}-----END ${label}-----\n$`));

/**
 * Checks that each certificate has the right role and was issued by the right one of the member's two authorities (for
 * identities and for TLS).
 * @throws USAGE_FILE
 */
export function readCard(value: unknown, { name, nodes: planned }: Member, isTrial: boolean): FabricCard {
  const card = checkFields(value, anyObject);
  const issued = (given: unknown, authority: unknown, unit?: string): string => {
    const certificate = checkFields(given, pem("CERTIFICATE"));
    if (isIssuedBy(new X509Certificate(certificate), new X509Certificate(String(authority)), unit)) return certificate;
    throw wrong();
  };
  const authority = issued(card["authority"], card["authority"]);
  const tlsAuthority = issued(card["tlsAuthority"], card["tlsAuthority"]);
  const given = checkFields(card["nodes"], v.array(anyObject));
  if (card["name"] !== name || planned.length === 0 || given.length !== planned.length) throw wrong();
  const nodes = planned.map((one) => {
    const node = checkFields(
      given.find((other) => other["name"] === one.name),
      anyObject,
    );
    return {
      name: one.name,
      orderer: issued(node["orderer"], authority, "orderer"),
      ordererTls: issued(node["ordererTls"], tlsAuthority),
      peer: issued(node["peer"], authority, "peer"),
      peerTls: issued(node["peerTls"], tlsAuthority),
      ...(isTrial && { ports: readPorts(node["ports"]) }),
    };
  });
  const revoked = checkFields(card["revoked"] ?? [], v.array(pem("X509 CRL")));
  const [admin, notary] = [issued(card["admin"], authority, "admin"), issued(card["notary"], authority, "client")];
  return {
    name,
    organisation: mspIdOf(name),
    authority,
    tlsAuthority,
    admin,
    notary,
    nodes,
    ...(revoked.length > 0 && { revoked }),
  };
}

function readPorts(value: unknown): Ports {
  const ports = checkFields(value, anyObject);
  const port = matching(/^[1-9]\d{3,4}$/);
  return Object.fromEntries(portNames.map((name) => [name, Number(checkFields(String(ports[name]), port))])) as Ports;
}
