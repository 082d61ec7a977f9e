// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {
    AttestryFiles,
    AttestryRecords,
    FileProof,
    IAttestryAnchors,
    IAttestryRegister
} from "attestry/contracts/Attestry.sol";

/// @title Accepts the permits that one office has notarized, and tells who holds a parcel.
contract PermitDesk {
    using AttestryRecords for IAttestryRegister.Record;

    // Whom the contract trusts is fixed when it is deployed. A caller supplies only evidence.
    IAttestryAnchors public immutable anchors;
    bytes32 public immutable originHash;
    bytes32 public immutable office;
    IAttestryRegister public immutable land;

    /// @notice Whether the permit with this SHA-256 was accepted. It stays so if the office revokes the permit.
    mapping(bytes32 permit => bool) public isAccepted;

    event Accepted(bytes32 indexed permit);

    error NotNotarized();

    /// @param origin The name of the notary's log.
    /// @param office_ The thumbprint of the key that signs permits.
    constructor(IAttestryAnchors anchors_, string memory origin, bytes32 office_, IAttestryRegister land_) {
        (anchors, originHash, office, land) = (anchors_, sha256(bytes(origin)), office_, land_);
    }

    function accept(bytes32 permit, FileProof calldata proof) external {
        if (!AttestryFiles.isAnchoredBy(anchors, originHash, permit, office, proof)) revert NotNotarized();
        isAccepted[permit] = true;
        emit Accepted(permit);
    }

    /// @notice The party's share of the parcel is `parts / whole`. Reverts unless `encoded` is the current record.
    function titleOf(string calldata parcel, bytes32 party, bytes calldata encoded)
        external
        view
        returns (uint256 parts, uint256 whole, uint256 mortgages)
    {
        bytes32 name = AttestryRecords.nameOf("land", parcel);
        IAttestryRegister.Record memory record =
            AttestryRecords.readCurrent(land, name, AttestryRecords.LAND_OPEN, encoded);
        (parts, whole) = record.shareOf(party);
        mortgages = record.rightsOf(AttestryRecords.LAND_MORTGAGE).length;
    }
}
