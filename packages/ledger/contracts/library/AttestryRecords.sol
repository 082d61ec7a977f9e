// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IAttestryRegister} from "../interfaces/IAttestryRegister.sol";

/// @title Who holds this record now, and what rests on it?
/// @notice The chain has only a hash of each version, so the caller supplies the record: `ledger.encoded` of its JSON.
library AttestryRecords {
    /// @notice The register's contract has no such record.
    error UnknownRecord();
    /// @notice The bytes are those of another record than the one that was asked for.
    error OtherRecord();
    /// @notice The record has changed since this version. Read it from the notary again.
    error OutdatedRecord(uint256 version);
    /// @notice The record is in another state. A parcel that was divided, for example, is closed.
    error WrongState(uint256 state);

    /// @notice The state `open`, and the kind of entry `mortgage`, in the rules of the template for land.
    uint256 internal constant LAND_OPEN = 1;
    uint256 internal constant LAND_MORTGAGE = 0;

    uint256 private constant ANY_KIND = type(uint256).max;

    /// @notice A record's name on the chain, such as `nameOf("land", "4711")`. Write the number as the register does.
    function nameOf(string memory register, string memory number) internal pure returns (bytes32) {
        return sha256(abi.encodePacked("register:", register, "/", number));
    }

    /// @notice Decodes the record. Reverts unless it is the newest version of `name`, and in that state.
    /// @param state Its position in the rule file's `states`, from 1. A closed record may still list its last holders.
    function readCurrent(IAttestryRegister register, bytes32 name, uint256 state, bytes memory encoded)
        internal
        view
        returns (IAttestryRegister.Record memory record)
    {
        record = abi.decode(encoded, (IAttestryRegister.Record));
        if (record.name != name) revert OtherRecord();
        if (register.rootAt(name, record.version) != sha256(encoded)) revert UnknownRecord();
        if (register.rootAt(name, record.version + 1) != 0) revert OutdatedRecord(record.version);
        if (record.state != state) revert WrongState(record.state);
    }

    /// @notice The party's share is `parts / whole`. `parts` is 0 if the party holds nothing.
    function shareOf(IAttestryRegister.Record memory record, bytes32 party)
        internal
        pure
        returns (uint256 parts, uint256 whole)
    {
        for (uint256 i = 0; i < record.holders.length; i++) {
            if (record.holders[i].party == party) return (record.holders[i].parts, record.whole);
        }
        return (0, record.whole);
    }

    /// @notice All rights that have not expired. A record is clear only if there are none, and it is not blocked.
    function allRights(IAttestryRegister.Record memory record) internal view returns (IAttestryRegister.Entry[] memory) {
        return rightsOf(record, ANY_KIND);
    }

    /// @notice The rights of one kind that have not expired, such as mortgages.
    /// @param kind Its position in the rule file's `entries`, from 0.
    function rightsOf(IAttestryRegister.Record memory record, uint256 kind)
        internal
        view
        returns (IAttestryRegister.Entry[] memory rights)
    {
        rights = new IAttestryRegister.Entry[](record.rights.length);
        uint256 count = 0;
        for (uint256 i = 0; i < record.rights.length; i++) {
            IAttestryRegister.Entry memory right = record.rights[i];
            if ((kind == ANY_KIND || right.kind == kind) && _isInForce(right)) rights[count++] = right;
        }
        assembly ("memory-safe") {
            mstore(rights, count)
        }
    }

    /// @notice Whether an entry that blocks steps is in force, such as a court's freeze.
    function isBlocked(IAttestryRegister.Record memory record) internal view returns (bool) {
        for (uint256 i = 0; i < record.stops.length; i++) {
            if (_isInForce(record.stops[i])) return true;
        }
        return false;
    }

    function _isInForce(IAttestryRegister.Entry memory entry) private view returns (bool) {
        return entry.until == 0 || entry.until > block.timestamp;
    }
}
