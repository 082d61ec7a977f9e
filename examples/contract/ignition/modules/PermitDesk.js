// The same deployment as scripts/deploy.js, for Hardhat's Ignition. scripts/parameters.js prints its parameters.
import { buildModule } from "@nomicfoundation/hardhat-ignition/modules";

// biome-ignore lint/style/noDefaultExport: Ignition reads the default export
export default buildModule("Permits", (module) => {
  const parameters = ["anchors", "origin", "office", "land"].map((name) => module.getParameter(name));
  return { desk: module.contract("PermitDesk", parameters) };
});
