/**
 * A file system that loses power, for tests of code that stores something. Start with {@link
 * org.ackmark.powerloss.PowerLossFileSystem}.
 */
module org.ackmark.powerloss {
  requires transitive org.ackmark.wal;

  exports org.ackmark.powerloss;
}
