// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.37;

import {Comparison} from "./Comparison.sol";
import {StepContext, Entry, Record} from "./Records.sol";

/// @title Who has to approve a step, and whether all have.
abstract contract Needs is Comparison {
    /// @dev Approvals stay valid this long after the deadline for collecting them.
    uint256 private constant LONGEST_WAIT = 365 days;

    // The codes of a rule's required approvers. From 16: an office, by its bit; plus 64 if one person may not fill two
    // such needs. From 128: the holder of an entry of that kind.
    uint256 private constant LOSERS = 1;
    uint256 private constant OWNER = 2;
    uint256 private constant TAKER = 3;
    uint256 private constant HOLDER = 4;
    uint256 private constant APPLICANT = 5;
    uint256 private constant ORDER = 6;

    function _checkNeeds(StepContext memory context) internal view {
        bool isStopped = _isStopped(context);
        bool isMissing = isStopped || !_hasSigned(context, context.change.applicant);
        for (uint256 need = 0; need < 8 && !isMissing; need++) {
            uint256 words = (context.rule >> (128 + 16 * need)) & 0xffff;
            if (words == 0) break;
            isMissing = !_isMet(context, words & 0xff, need) && !_isMet(context, words >> 8, need);
        }
        if (block.timestamp > context.change.lapse + (isMissing ? 0 : LONGEST_WAIT)) revert Refused("LAPSED");
        if (isMissing) revert Refused(isStopped ? bytes32("RESTRICTED") : bytes32("APPROVALS"));
    }

    function _isMet(StepContext memory context, uint256 word, uint256 need) private view returns (bool) {
        if (word == 0) return false;
        if (word == LOSERS) return !context.hasLosers || context.isOrdered;
        if (word == OWNER) return _haveOwnersSigned(context);
        if (word == TAKER) return !context.hasTakers;
        if (word == HOLDER) return _haveEndedSigned(context);
        if (word == APPLICANT) return _hasSigned(context, context.change.applicant);
        if (word == ORDER) return context.isOrdered;
        if (word >= 128) return _hasHolderSigned(context, word - 128);
        for (uint256 i = 0; i < context.signers.length; i++) {
            if ((context.offices[i] >> (word & 63)) & 1 == 0) continue;
            if (word < 64 || (context.places[i] == need + 2 && !_isConcerned(context, context.signers[i]))) return true;
        }
        return false;
    }

    function _haveOwnersSigned(StepContext memory context) private pure returns (bool) {
        for (uint256 i = 0; i < context.before.length; i++) {
            for (uint256 k = 0; k < context.before[i].holders.length; k++) {
                if (!_hasSigned(context, context.before[i].holders[k].party)) return false;
            }
        }
        return true;
    }

    /// @dev Whether the step ends at least one entry, and the holders of all that it ends have signed. False if one of
    /// them has no holder.
    function _haveEndedSigned(StepContext memory context) private view returns (bool hasAny) {
        for (uint256 i = 0; i < 2 * context.before.length; i++) {
            Entry[] memory entries = _entries(context.before[i / 2], i % 2 == 0);
            for (uint256 k = 0; k < entries.length; k++) {
                if (!_isEnded(context, i / 2, entries[k], i % 2 == 0)) continue;
                if (entries[k].party == 0 || !_hasSigned(context, entries[k].party)) return false;
                hasAny = true;
            }
        }
    }

    /// @dev The applicant, and the holder of an entry that the step ends, cannot approve it as an officer.
    function _isConcerned(StepContext memory context, bytes32 party) private view returns (bool) {
        if (party == context.change.applicant) return true;
        for (uint256 i = 0; i < 2 * context.before.length; i++) {
            Entry[] memory entries = _entries(context.before[i / 2], i % 2 == 0);
            for (uint256 k = 0; k < entries.length; k++) {
                if (entries[k].party == party && _isEnded(context, i / 2, entries[k], i % 2 == 0)) return true;
            }
        }
        return false;
    }

    /// @dev Whether the holder of an entry of that kind has signed. Entries that the step adds do not count, except on
    /// a new record, which has no earlier parties.
    function _hasHolderSigned(StepContext memory context, uint256 kind) private view returns (bool) {
        bool isNew = context.before.length == 0;
        for (uint256 i = 0; i < (isNew ? 2 : 2 * context.before.length); i++) {
            Record memory record = isNew ? context.change.later[0] : context.before[i / 2];
            Entry[] memory entries = _entries(record, i % 2 == 0);
            for (uint256 k = 0; k < entries.length; k++) {
                bool counts = entries[k].kind == kind && _counts(context, entries[k], i % 2 == 0);
                if (counts && entries[k].party != 0 && _hasSigned(context, entries[k].party)) return true;
            }
        }
        return false;
    }

    function _isEnded(StepContext memory context, uint256 i, Entry memory entry, bool isRight) private view returns (bool) {
        if (!_counts(context, entry, isRight)) return false;
        Record[] memory later = context.change.later;
        uint256 existing = context.before.length;
        for (uint256 j = i; j < later.length; j = j < existing ? existing : j + 1) {
            Entry[] memory entries = _entries(later[j], isRight);
            if (_find(entries, entry.id) == entries.length) return true;
        }
        return false;
    }

    /// @dev Whether an entry blocks the step, and neither its holder nor a court has waived it.
    function _isStopped(StepContext memory context) private view returns (bool) {
        for (uint256 i = 0; i < 2 * context.before.length; i++) {
            Entry[] memory entries = _entries(context.before[i / 2], i % 2 == 0);
            for (uint256 k = 0; k < entries.length; k++) {
                Entry memory entry = entries[k];
                uint256 kind = kinds[entry.kind];
                if ((kind & STOPS_ALL == 0 && (kind >> context.change.step) & 1 == 0) || !_counts(context, entry, i % 2 == 0)) continue;
                if (context.isOrdered && _includes(context.lifts, entry.id)) continue;
                if (kind & UNLESS_ORDER != 0) {
                    if (!context.isOrdered) return true;
                } else if (!_isEnded(context, i / 2, entry, i % 2 == 0)) {
                    if (kind & UNLESS_HOLDER == 0 || entry.party == 0 || !_hasSigned(context, entry.party)) return true;
                }
            }
        }
        return false;
    }
}
