// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

// All that your own contract needs, for `import {…} from "attestry/contracts/Attestry.sol"`.
// See docs/develop/contracts.md.

import {IAttestryAnchors} from "./interfaces/IAttestryAnchors.sol";
import {IAttestryRegister} from "./interfaces/IAttestryRegister.sol";
import {AttestryFiles, FileProof} from "./library/AttestryFiles.sol";
import {AttestryRecords} from "./library/AttestryRecords.sol";
