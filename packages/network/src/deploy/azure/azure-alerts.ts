/** Azure Monitor alerts that send mail when a machine is down, which nothing on that machine could report. */
import { apiVersions, resourceIdOf } from "./arm-resources.ts";

export const alertParameters: Readonly<Record<string, object>> = {
  alertMail: {
    type: "string",
    defaultValue: "",
    metadata: { description: "The address that gets a mail when a machine is down. Empty: nobody." },
  },
  alertWebhook: {
    type: "secureString",
    defaultValue: "",
    metadata: {
      description:
        "The HTTPS address to which the machines post their own alerts. Empty: a notary keeps its address, and nodes have none. To remove it, enter: none",
    },
  },
};

export function createAlertResources(machines: readonly string[]): object[] {
  const commonFields = { condition: "[not(empty(parameters('alertMail')))]", location: "global" };
  const actionGroupId = `[${resourceIdOf("Microsoft.Insights/actionGroups", "duty")}]`;
  const emailReceivers = [{ name: "duty", emailAddress: "[parameters('alertMail')]", useCommonAlertSchema: true }];
  const downCriterion = {
    metricName: "VmAvailabilityMetric",
    timeAggregation: "Average",
    operator: "LessThan",
    threshold: 1,
  };
  const alerts = machines.map((name) => {
    const machineId = `[${resourceIdOf("Microsoft.Compute/virtualMachines", name)}]`;
    return {
      type: "Microsoft.Insights/metricAlerts",
      apiVersion: apiVersions.alert,
      name: `${name}-is-down`,
      ...commonFields,
      dependsOn: [actionGroupId, machineId],
      properties: {
        enabled: true,
        severity: 1,
        scopes: [machineId],
        evaluationFrequency: "PT1M",
        windowSize: "PT5M",
        criteria: {
          "odata.type": "Microsoft.Azure.Monitor.SingleResourceMultipleMetricCriteria",
          allOf: [{ name: "down", criterionType: "StaticThresholdCriterion", ...downCriterion }],
        },
        actions: [{ actionGroupId }],
      },
    };
  });
  const properties = { groupShortName: "attestry", enabled: true, emailReceivers };
  return [
    {
      type: "Microsoft.Insights/actionGroups",
      apiVersion: apiVersions.receiver,
      name: "duty",
      ...commonFields,
      properties,
    },
    ...alerts,
  ];
}
