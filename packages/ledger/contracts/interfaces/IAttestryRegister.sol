// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @title What other contracts read from `AttestryRegister`, which stores one hash for each version of a record.
interface IAttestryRegister {
    /// @notice `party` is the thumbprint of the holder's key. The holder's share is `parts / Record.whole`.
    struct Holder {
        bytes32 party;
        uint256 parts;
    }

    /// @notice A right, such as a mortgage, or an entry that blocks steps, such as a freeze. `kind` is its position
    /// in the rule file's `entries`, from 0. `amount` has the currency's three letters above its low 64 bits.
    /// `until` is in seconds of Unix time, and 0 if the entry does not expire.
    struct Entry {
        bytes32 party;
        uint256 id;
        uint256 kind;
        uint256 rank;
        uint256 amount;
        uint256 until;
    }

    /// @notice `state` is its position in the rule file's `states`, from 1. docs/format/register.md explains each member.
    struct Record {
        bytes32 name;
        uint256 version;
        bytes32 made;
        bytes32 steps;
        uint256 state;
        uint256 whole;
        Holder[] holders;
        Entry[] rights;
        Entry[] stops;
    }

    event Taken(bytes32 indexed name, uint256 version, bytes32 step, bytes32 head);

    /// @notice The SHA-256 of the ABI encoding of that version's `Record`, or zero if there is no such version.
    function rootAt(bytes32 name, uint256 version) external view returns (bytes32);
}
