package gov.attestry.corda.flows;

import java.util.UUID;
import net.corda.core.serialization.CordaSerializable;

/** The newest anchor of a log that a node knows. */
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

  /** The size of the newest anchor; 0 if there is none. */
  public long getSize() {
    return size;
  }
}
