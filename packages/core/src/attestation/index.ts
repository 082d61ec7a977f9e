/** `@attestry/core/evidence`: the formats of hardware evidence, for programs that obtain it. */

export { parseSnpReport, type SnpReport } from "./amd/snp-report.ts";
export { type Appraisal, isBootRegister } from "./appraisal.ts";
export { acceptCode } from "./attestation-policy.ts";
export { parseHclReport } from "./azure/hcl-report.ts";
export { collateralParts } from "./intel/collateral-parts.ts";
export { parseQuote } from "./intel/dcap-quote.ts";
export { machineOf } from "./intel/pck-certificate.ts";
export { appraiseEither, findMissingEssentialPart, needsCollateral, withCollateral } from "./later-collateral.ts";
export { parseManufacturerChain } from "./manufacturer-chain.ts";
