// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @title What other contracts read from `AttestryAnchors`, which stores the root hashes of logs.
/// @notice `originHash` is the SHA-256 (not Keccak) of the log's origin in UTF-8.
interface IAttestryAnchors {
    event Anchored(bytes32 indexed originHash, uint64 indexed size, bytes32 root, address writer);

    /// @notice The root hash of the log's first `size` entries, or zero if that size was not anchored.
    function rootAt(bytes32 originHash, uint64 size) external view returns (bytes32);

    /// @notice The log's newest anchor, or zeros if it has none.
    function latest(bytes32 originHash) external view returns (uint64 size, bytes32 root);
}
