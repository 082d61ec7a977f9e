package gov.attestry.corda.flows;

import java.util.UUID;
import net.corda.core.serialization.CordaSerializable;

/** How far a node knows the anchors of a log. */
@CordaSerializable
public final class LogPosition {
  private final UUID log;
  private final long size;

  public LogPosition(UUID log, long size) {
    this.log = log;
    this.size = size;
  }

  public UUID getLog() {
    return log;
  }

  /** Of the newest anchor; 0 without any. */
  public long getSize() {
    return size;
  }
}
