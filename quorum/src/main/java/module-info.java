/**
 * A log and a key-value store on several replicas. Start with {@link
 * org.ackmark.quorum.log.QuorumWal}.
 *
 * <p>The exported packages are the API. The others may change in any release.
 */
module org.ackmark.quorum {
  requires transitive org.ackmark.wal;
  requires com.fasterxml.jackson.annotation;
  requires io.netty.buffer;
  requires io.netty.codec;
  requires io.netty.common;
  requires io.netty.handler;
  requires io.netty.transport;
  requires io.netty.transport.classes.epoll;
  requires java.naming;
  requires tools.jackson.core;
  requires tools.jackson.databind;

  exports org.ackmark.quorum;
  exports org.ackmark.quorum.check;
  exports org.ackmark.quorum.log;
  exports org.ackmark.quorum.net;
  exports org.ackmark.quorum.register;
  exports org.ackmark.quorum.sim;
  exports org.ackmark.quorum.tcp;

  // Histories are read and written as JSON.
  opens org.ackmark.quorum.check to
      tools.jackson.databind;
}
