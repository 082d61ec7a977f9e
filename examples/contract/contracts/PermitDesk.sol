// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {
    AttestryFiles,
    AttestryRecords,
    FileProof,
    IAttestryAnchors,
    IAttestryRegister
} from "attestry/contracts/Attestry.sol";

/// @title Accepts the permits that one office has notarized, and tells who holds a parcel and what rests on it.
contract PermitDesk {
    using AttestryRecords for IAttestryRegister.Record;

    /// @notice The party's share is `parts / whole`. A freeze, restriction or reservation blocks the parcel.
    /// `rights` are those of every kind: mortgages, liens, leases and so on.
    struct Title {
        uint256 parts;
        uint256 whole;
        bool isBlocked;
        IAttestryRegister.Entry[] rights;
    }

    // Whom the contract trusts is fixed when it is deployed. A caller supplies only evidence.
    IAttestryAnchors public immutable anchors;
    bytes32 public immutable originHash;
    bytes32 public immutable office;
    IAttestryRegister public immutable land;

    /// @notice Whether the permit with this SHA-256 was accepted, and nobody has presented its revocation.
    mapping(bytes32 permit => bool) public isAccepted;
    mapping(bytes32 permit => bool) public isRevoked;

    event Accepted(bytes32 indexed permit);
    event Revoked(bytes32 indexed permit);

    error NotNotarized();
    error NotRevoked();
    error PermitRevoked();

    /// @param origin The name of the notary's log.
    /// @param office_ The thumbprint of the key that signs permits.
    constructor(IAttestryAnchors anchors_, string memory origin, bytes32 office_, IAttestryRegister land_) {
        (anchors, originHash, office, land) = (anchors_, sha256(bytes(origin)), office_, land_);
    }

    function accept(bytes32 permit, FileProof calldata proof) external {
        if (isRevoked[permit]) revert PermitRevoked();
        if (!AttestryFiles.isAnchoredBy(anchors, originHash, permit, office, proof)) revert NotNotarized();
        isAccepted[permit] = true;
        emit Accepted(permit);
    }

    /// @notice Anybody may present the office's revocation, before or after the permit was accepted. It is final.
    function revoke(bytes32 permit, FileProof calldata revocation) external {
        if (!AttestryFiles.isRevokedBy(anchors, originHash, permit, office, revocation)) revert NotRevoked();
        isRevoked[permit] = true;
        isAccepted[permit] = false;
        emit Revoked(permit);
    }

    /// @notice Reverts unless `encoded` is the current record.
    function titleOf(string calldata parcel, bytes32 party, bytes calldata encoded)
        external
        view
        returns (Title memory title)
    {
        bytes32 name = AttestryRecords.nameOf("land", parcel);
        IAttestryRegister.Record memory record =
            AttestryRecords.readCurrent(land, name, AttestryRecords.LAND_OPEN, encoded);
        (title.parts, title.whole) = record.shareOf(party);
        title.isBlocked = record.isBlocked();
        title.rights = record.allRights();
    }
}
