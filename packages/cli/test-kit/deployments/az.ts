/**
 * Stands in for Azure's command line, with one subscription in `$AZURE_STATE`. It knows only the calls of `deploy.sh`, and
 * reads `--parameters` as `_process_parameters` in azure-cli 2.91 does. With `$AZURE_FAILS`, a deployment ends in that state.
 */
import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import type { Json } from "../program.ts";
import { evaluateResources } from "./arm-resources.ts";

const stateFile = process.env["AZURE_STATE"] ?? assert.fail("AZURE_STATE is not set");
const state: Json = existsSync(stateFile)
  ? JSON.parse(readFileSync(stateFile, "utf8"))
  : { cloud: "AzureCloud", isSignedIn: false, groups: {}, calls: [] };

const args = process.argv.slice(2);
const option = (name: string): string => args[args.indexOf(`--${name}`) + 1] ?? "";
const command = args.join(" ").replace(/ --.*/s, "");

function readParameters(template: Json): Json {
  const expand = (text: string): string =>
    text.startsWith("@") ? readFileSync(text.slice(1), "utf8").trimEnd() : text;
  const values: Json = {};
  for (const argument of args.slice(args.indexOf("--parameters") + 1)) {
    const [, name, text = ""] = /^(\w+)=(.*)$/s.exec(argument) ?? [];
    if (name !== undefined) values[name] = template.parameters[name].type === "int" ? Number(text) : expand(text);
    else for (const [key, { value }] of Object.entries<Json>(JSON.parse(expand(argument)))) values[key] = value;
  }
  for (const [name, parameter] of Object.entries<Json>(template.parameters))
    assert.ok(name in values || "defaultValue" in parameter, `Missing input parameters: ${name}`);
  return values;
}

function deploy(): Json {
  const template = JSON.parse(readFileSync(option("template-file"), "utf8"));
  const values = readParameters(template);
  const group = state.groups[option("resource-group")];
  const parameters = Object.entries<Json>(template.parameters).map(([name, { type, defaultValue }]) => [
    name,
    type.startsWith("secure") ? { type } : { type, value: values[name] ?? defaultValue },
  ]);
  const properties = {
    parameters: Object.fromEntries(parameters.filter(([, { value }]: Json) => !String(value).startsWith("["))),
    provisioningState: process.env["AZURE_FAILS"] ?? "Succeeded",
    timestamp: new Date().toISOString(),
    outputs: template.outputs,
  };
  // A deployment replaces the earlier one with the same name.
  const name = args.includes("--name") ? option("name") : "mainTemplate";
  const deployments = [...group.deployments.filter((other: Json) => other.name !== name), { name, properties }];
  Object.assign(group, { values, resources: evaluateResources(template, values), deployments });
  if (process.env["AZURE_FAILS"]) process.exitCode = 1;
  return { properties };
}

const listAddresses = (): Json[] =>
  Object.entries<Json>(state.groups).flatMap(([resourceGroup, { resources }]) =>
    resources
      .filter(({ type }: Json) => type.endsWith("publicIPAddresses"))
      .map(({ name, properties }: Json) => ({ name, resourceGroup, dnsSettings: properties.dnsSettings })),
  );

const answers: Record<string, () => unknown> = {
  "cloud show": () => state.cloud,
  "cloud set": () => void Object.assign(state, { cloud: option("name"), isSignedIn: false }),
  login: () => void Object.assign(state, { isSignedIn: true }),
  "account show": () => "A subscription",
  "network public-ip list": listAddresses,
  "group exists": () => option("name") in state.groups,
  "group create": () => void Object.assign(state.groups, { [option("name")]: { resources: [], deployments: [] } }),
  "group show": () => `/subscriptions/s/resourceGroups/${option("name")}`,
  "deployment group list": () => state.groups[option("resource-group")].deployments,
  "deployment group create": deploy,
  "vm run-command invoke": () => ({ value: [{ message: `ran on ${option("name")}: ${option("scripts")}` }] }),
  "storage account create": () => assert.match(option("name"), /^[a-z0-9]{3,24}$/),
  "storage container create": () => undefined,
  "storage blob upload": () => assert.ok(existsSync(option("file"))),
  "storage blob generate-sas": () => `https://${option("account-name")}.invalid/attestry.tgz?sig=1`,
};

assert.ok(state.isSignedIn || /^(cloud|login)/.test(command), "Please run 'az login' to setup account.");
const answer = (answers[command] ?? assert.fail(`az ${command} is not known`))();
state.calls.push(args);
writeFileSync(stateFile, JSON.stringify(state));
if (answer !== undefined && option("output") !== "none")
  console.log(typeof answer === "string" ? answer : JSON.stringify(answer));
