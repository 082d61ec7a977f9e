package gov.attestry.corda;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import net.corda.core.contracts.BelongsToContract;
import net.corda.core.contracts.LinearState;
import net.corda.core.contracts.UniqueIdentifier;
import net.corda.core.crypto.SecureHash;
import net.corda.core.identity.AbstractParty;

/**
 * A checkpoint that its log has signed. Each anchor of a log consumes the one before it. A log is its origin together
 * with its key, so whoever uses the origin with another key begins another chain, and blocks nobody.
 */
@BelongsToContract(AnchorContract.class)
public final class SignedAnchorState implements LinearState {
  private final String origin;
  private final byte[] logKey;
  private final long size;
  private final SecureHash root;

  public SignedAnchorState(String origin, byte[] logKey, long size, SecureHash root) {
    this.origin = origin;
    this.logKey = logKey;
    this.size = size;
    this.root = root;
  }

  /** The log's name, as its checkpoints have it. */
  public String getOrigin() {
    return origin;
  }

  /** P-256, as SubjectPublicKeyInfo. */
  public byte[] getLogKey() {
    return logKey;
  }

  /** Number of the log's entries. */
  public long getSize() {
    return size;
  }

  public SecureHash getRoot() {
    return root;
  }

  /** The same id for all anchors of a log. The size is the external part, so that vaults find an anchor by it. */
  @Override
  public UniqueIdentifier getLinearId() {
    return new UniqueIdentifier(Long.toString(size), idOf(origin, logKey));
  }

  public static UUID idOf(String origin, byte[] logKey) {
    ByteBuffer hash = ByteBuffer.wrap(SecureHash.sha256(SecureHash.sha256(logKey) + origin).getBytes());
    return new UUID(hash.getLong(), hash.getLong());
  }

  /** None: an anchor belongs to nobody. Its transaction has the signatures of those who vouch for it. */
  @Override
  public List<AbstractParty> getParticipants() {
    return Collections.emptyList();
  }
}
