/** The example runs on the module path too. A project on the class path needs no such file. */
module org.example {
  requires org.ackmark.quorum;
  requires org.ackmark.wal;
}
