package gov.attestry.corda;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collections;
import java.util.List;
import java.util.UUID;
import net.corda.core.contracts.BelongsToContract;
import net.corda.core.contracts.LinearState;
import net.corda.core.contracts.UniqueIdentifier;
import net.corda.core.crypto.SecureHash;
import net.corda.core.identity.AbstractParty;

/** An anchor without its log's signature, as version 1 made them. Vaults still hold them; no new one is made, and none is consumed. */
@BelongsToContract(AnchorContract.class)
public final class AnchorState implements LinearState {
  private final String origin;
  private final long size;
  private final SecureHash root;

  public AnchorState(String origin, long size, SecureHash root) {
    this.origin = origin;
    this.size = size;
    this.root = root;
  }

  /** The log's name, as its checkpoints have it. */
  public String getOrigin() {
    return origin;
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
    return new UniqueIdentifier(Long.toString(size), idOf(origin));
  }

  public static UUID idOf(String origin) {
    return UUID.nameUUIDFromBytes(origin.getBytes(UTF_8));
  }

  /** None: an anchor belongs to nobody. Its transaction names those who signed it. */
  @Override
  public List<AbstractParty> getParticipants() {
    return Collections.emptyList();
  }
}
