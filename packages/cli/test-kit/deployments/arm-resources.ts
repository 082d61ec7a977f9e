/** What an Azure template asks for, with all of its expressions evaluated. */
import type { Json } from "../program.ts";
import { createEvaluator } from "./arm-expression.ts";

/** The private address that the stand-in gives a network interface: its static one, or one that no template would guess. */
export function privateAddressOf(resources: readonly Json[], name: string): string {
  const interfaces = resources.filter(({ type }) => type.endsWith("/networkInterfaces"));
  const index = interfaces.findIndex((one) => one.name === name);
  return interfaces[index].properties.ipConfigurations[0].properties.privateIPAddress ?? `192.0.2.${index}`;
}

/** A parameter that has neither a value nor a default gets its own name. The resource group is in `group-region`. */
export function evaluateResources(template: Json, values: Readonly<Record<string, Json>> = {}): Json[] {
  const required = Object.keys(template.parameters).filter((name) => !("defaultValue" in template.parameters[name]));
  const join = (...parts: readonly string[]): string => parts.join("/");
  const evaluate = createEvaluator(
    template,
    { ...Object.fromEntries(required.map((name) => [name, name])), ...values },
    {
      base64: btoa,
      guid: join,
      subscriptionResourceId: join,
      environment: () => ({ authentication: {}, suffixes: {} }),
      subscription: () => ({ tenantId: "tenant" }),
      resourceGroup: () => ({ id: "/subscriptions/s/resourceGroups/g", location: "group-region" }),
      reference(id: string) {
        const [, name] = id.split("/networkInterfaces/");
        if (name !== undefined)
          return {
            ipConfigurations: [{ properties: { privateIPAddress: privateAddressOf(template.resources, name) } }],
          };
        return {
          vaultUri: id,
          clientId: id,
          principalId: id,
          ipAddress: id,
          fullyQualifiedDomainName: id,
          primaryEndpoints: { blob: id },
        };
      },
    },
  );
  // A nested template has parameters of its own.
  return JSON.parse(
    JSON.stringify(template.resources, (key, value) => (key === "template" ? JSON.stringify(value) : evaluate(value))),
  );
}
