// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import {IAttestryAnchors} from "../interfaces/IAttestryAnchors.sol";
import {LogEntries} from "./LogEntries.sol";

/// @notice Shows that an entry is among the first `size` entries of a log. `readContractProof` of the JavaScript
/// library makes it from a proof file.
struct FileProof {
    bytes entry;
    uint64 index;
    uint64 size;
    bytes32[] path;
}

/// @title Was this file notarized, in a log that is anchored on this chain?
/// @notice A contract sees a revocation only if somebody presents it: see `isRevokedBy`. It cannot see that a file was
/// replaced, or that its signer's key was withdrawn. It also checks no signature: it relies on the notary, which admits
/// only entries that are properly signed.
library AttestryFiles {
    /// @notice Whether anybody whom the notary admits has notarized the file.
    /// @param originHash The SHA-256 of the log's origin. Fix it in your contract, since several logs share a chain.
    /// @param fileHash The SHA-256 of the file.
    function isAnchored(IAttestryAnchors anchors, bytes32 originHash, bytes32 fileHash, FileProof memory proof)
        internal
        view
        returns (bool isFound)
    {
        (isFound,) = _find(anchors, originHash, fileHash, proof, false);
    }

    /// @notice Whether this signer has notarized the file.
    /// @param signer The thumbprint of the signer's key, or the SHA-256 of its certificate if it signs with one.
    function isAnchoredBy(
        IAttestryAnchors anchors,
        bytes32 originHash,
        bytes32 fileHash,
        bytes32 signer,
        FileProof memory proof
    ) internal view returns (bool) {
        (bool isFound, bytes32 actualSigner) = _find(anchors, originHash, fileHash, proof, false);
        return isFound && signer != 0 && actualSigner == signer;
    }

    /// @notice Whether `revocation` shows that this signer has revoked an entry of the file. Store a yes, since the
    /// file's own proof stays valid. A no says nothing about the file.
    function isRevokedBy(
        IAttestryAnchors anchors,
        bytes32 originHash,
        bytes32 fileHash,
        bytes32 signer,
        FileProof memory revocation
    ) internal view returns (bool) {
        (bool isFound, bytes32 actualSigner) = _find(anchors, originHash, fileHash, revocation, true);
        return isFound && signer != 0 && actualSigner == signer;
    }

    function _find(
        IAttestryAnchors anchors,
        bytes32 originHash,
        bytes32 fileHash,
        FileProof memory proof,
        bool isRevocation
    ) private view returns (bool isFound, bytes32 signer) {
        bytes32 root = _rootOf(proof);
        if (root == 0 || root != anchors.rootAt(originHash, proof.size)) return (false, 0);
        LogEntries.Statement memory statement = LogEntries.parse(proof.entry);
        // A revocation has the hash of the file that it revokes.
        return (statement.fileHash == fileHash && statement.isRevocation == isRevocation, statement.signer);
    }

    /// @dev RFC 9162 §2.1.3.2. Zero if the path does not fit the index and the size.
    function _rootOf(FileProof memory proof) private pure returns (bytes32 hash) {
        if (proof.index >= proof.size) return 0;
        (uint64 index, uint64 last) = (proof.index, proof.size - 1);
        hash = sha256(abi.encodePacked(hex"00", proof.entry));
        for (uint256 i = 0; i < proof.path.length; i++) {
            if (last == 0) return 0;
            if (index & 1 == 1 || index == last) {
                hash = sha256(abi.encodePacked(hex"01", proof.path[i], hash));
                while (index & 1 == 0 && index != 0) (index, last) = (index >> 1, last >> 1);
            } else {
                hash = sha256(abi.encodePacked(hex"01", hash, proof.path[i]));
            }
            (index, last) = (index >> 1, last >> 1);
        }
        if (last != 0) return 0;
    }
}
