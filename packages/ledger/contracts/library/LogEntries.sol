// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

/// @title Reads a log's entry: a COSE_Sign1 (RFC 9052) whose payload is a file's hash. See docs/format/README.md.
/// @dev Give it only entries that are known to be in a log. It relies on the notary to have refused malformed ones.
library LogEntries {
    /// @notice `signer` is zero if the signed header names its key only by a chain of certificates.
    struct Statement {
        bytes32 fileHash;
        bytes32 signer;
        bool isRevocation;
    }

    /// @notice The entry has a map or an array of indefinite length, which only other makers' programs write.
    error UnreadableEntry();

    // The major types of CBOR (RFC 8949 §3.1).
    uint256 private constant UNSIGNED = 0;
    uint256 private constant BYTES = 2;
    uint256 private constant TEXT = 3;
    uint256 private constant ARRAY = 4;
    uint256 private constant MAP = 5;
    uint256 private constant TAG = 6;

    // The labels of the signed header that name a key (RFC 9052 §3.1) and a certificate (RFC 9360 §2).
    uint256 private constant KID = 4;
    uint256 private constant X5T = 34;

    function parse(bytes memory entry) internal pure returns (Statement memory statement) {
        // An entry begins with the tag 18 and the head of an array, of one byte each.
        (, uint256 headerLength, uint256 offset) = _readHead(entry, 2);
        // The unprotected header is always empty, and so takes one byte.
        statement.fileHash = _readHash(entry, offset + headerLength + 1);
        uint256 count;
        (, count, offset) = _readHead(entry, offset);
        bool hasCertificate;
        for (uint256 i = 0; i < count; i++) {
            (uint256 major, uint256 label,) = _readHead(entry, offset);
            uint256 value = _skip(entry, offset);
            if (major == UNSIGNED && label == X5T) {
                // The value is [algorithm, hash]. Beside it, a kid is a hint that nobody has checked.
                statement.signer = _readHash(entry, _skip(entry, _firstItem(entry, value)));
                hasCertificate = true;
            } else if (major == UNSIGNED && label == KID && !hasCertificate) {
                statement.signer = _readHash(entry, value);
            } else if (_isText(entry, offset, "attestry/relation")) {
                statement.isRevocation = _isText(entry, _firstItem(entry, value), "revokes");
            }
            offset = _skip(entry, value);
        }
    }

    /// @dev Reads the head of the item at `offset` (RFC 8949 §3). `next` is the offset after the head.
    function _readHead(bytes memory data, uint256 offset)
        private
        pure
        returns (uint256 major, uint256 argument, uint256 next)
    {
        uint256 first = uint8(data[offset]);
        (major, argument, next) = (first >> 5, first & 31, offset + 1);
        if (argument < 24) return (major, argument, next);
        if (argument > 27) revert UnreadableEntry();
        uint256 end = next + (1 << (argument - 24));
        for (argument = 0; next < end; next++) argument = (argument << 8) | uint8(data[next]);
    }

    /// @dev The offset after the item at `offset`, with all the items inside it.
    function _skip(bytes memory data, uint256 offset) private pure returns (uint256) {
        for (uint256 remaining = 1; remaining > 0; remaining--) {
            (uint256 major, uint256 argument, uint256 next) = _readHead(data, offset);
            offset = major == BYTES || major == TEXT ? next + argument : next;
            if (major == ARRAY) remaining += argument;
            else if (major == MAP) remaining += 2 * argument;
            else if (major == TAG) remaining += 1;
        }
        return offset;
    }

    function _firstItem(bytes memory data, uint256 array) private pure returns (uint256 offset) {
        (,, offset) = _readHead(data, array);
    }

    /// @dev Zero unless the item is a string of 32 bytes.
    function _readHash(bytes memory data, uint256 offset) private pure returns (bytes32 hash) {
        (uint256 major, uint256 length, uint256 start) = _readHead(data, offset);
        if (major != BYTES || length != 32 || start + 32 > data.length) return 0;
        assembly ("memory-safe") {
            hash := mload(add(add(data, 32), start))
        }
    }

    function _isText(bytes memory data, uint256 offset, bytes memory text) private pure returns (bool) {
        (uint256 major, uint256 length, uint256 start) = _readHead(data, offset);
        if (major != TEXT || length != text.length) return false;
        for (uint256 i = 0; i < length; i++) {
            if (data[start + i] != text[i]) return false;
        }
        return true;
    }
}
