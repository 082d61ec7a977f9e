// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Base64} from "@openzeppelin/contracts/utils/Base64.sol";
import {P256} from "@openzeppelin/contracts/utils/cryptography/P256.sol";
import {Approval, Sent} from "./Records.sol";

/// @title Signatures over a step, by plain P-256 keys and by passkeys.
library Approvals {
    uint256 private constant ONES = 0x0101010101010101010101010101010101010101010101010101010101010101;

    /// @notice RFC 9679: SHA-256 of the COSE key {1: 2, -1: 1, -2: x, -3: y}.
    function partyOf(Approval calldata approval) internal view returns (bytes32 party) {
        (bytes32 x, bytes32 y) = (approval.x, approval.y);
        assembly ("memory-safe") {
            let key := mload(0x40) // scratch memory, so the free pointer is not moved
            mstore(key, shl(192, 0xa401022001215820))
            mstore(add(key, 8), x)
            mstore(add(key, 40), shl(232, 0x225820))
            mstore(add(key, 43), y)
            if iszero(staticcall(gas(), 2, key, 75, 0, 32)) { revert(0, 0) }
            party := mload(0)
        }
    }

    /// @notice The hash that a plain key signs to approve a step.
    function messageOf(bytes32 step) internal pure returns (bytes32) {
        (bytes32 high, bytes32 low) = (_hex(uint256(step) >> 128), _hex(uint256(step) & type(uint128).max));
        return sha256(abi.encodePacked("attestry register approval\nsha-256 ", high, low, "\n"));
    }

    function isGood(Approval calldata approval, bytes32 message) internal view returns (bool) {
        return P256.verify(message, approval.r, approval.s, approval.x, approval.y);
    }

    /// @notice The hash that a passkey signs for a step; zero unless a verified user signed on the register's origin.
    /// @dev Web Authentication §7.2, with the client data put together as browsers do (§5.8.1.1).
    function passkeyMessage(bytes32 step, bytes calldata device, Sent calldata sent) internal pure returns (bytes32) {
        if (!_isByPerson(device) || keccak256(abi.encode(sent.host, sent.page)) != sent.pageHash) return 0;
        bytes memory challenge = bytes(Base64.encodeURL(abi.encodePacked(step)));
        bytes memory start = abi.encodePacked('{"type":"webauthn.get","challenge":"', challenge, '","origin":"');
        bytes32 client = sha256(abi.encodePacked(start, sent.page, '"', device[5:]));
        return sha256(abi.encodePacked(sent.host, device[:5], client));
    }

    /// @dev Web Authentication §6.1: a person was present and verified; §5.8.1: the page was not in a cross-origin
    /// frame.
    function _isByPerson(bytes calldata device) private pure returns (bool) {
        if (device.length < 6 || uint8(device[0]) & 5 != 5) return false;
        return device.length == 6 || bytes20(device[5:]) == ',"crossOrigin":false';
    }

    /// @dev The hexadecimal digits of 16 bytes. The value is spread in halves until every four bits have a byte of
    /// their own.
    function _hex(uint256 value) private pure returns (bytes32) {
        value = (value | (value << 64)) & 0x0000000000000000ffffffffffffffff0000000000000000ffffffffffffffff;
        value = (value | (value << 32)) & 0x00000000ffffffff00000000ffffffff00000000ffffffff00000000ffffffff;
        value = (value | (value << 16)) & 0x0000ffff0000ffff0000ffff0000ffff0000ffff0000ffff0000ffff0000ffff;
        value = (value | (value << 8)) & (0xff * (ONES & 0x00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff00ff));
        value = (value | (value << 4)) & (0x0f * ONES);
        // In ASCII, "a" is 39 after ":", the character after "9"
        return bytes32(value + 0x30 * ONES + (((value + 6 * ONES) >> 4) & ONES) * 39);
    }
}
