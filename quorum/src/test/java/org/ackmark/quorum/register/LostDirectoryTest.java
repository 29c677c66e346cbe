package org.ackmark.quorum.register;

import static org.ackmark.quorum.register.Cities.ALICE;
import static org.ackmark.quorum.register.Cities.ATHENS;
import static org.ackmark.quorum.register.Cities.BOB;
import static org.ackmark.quorum.register.Cities.BYZANTIUM;
import static org.ackmark.quorum.register.Cities.CAROL;
import static org.ackmark.quorum.register.Cities.CYRENE;
import static org.ackmark.quorum.register.Cities.DELPHI;
import static org.ackmark.quorum.register.Cities.THREE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.MessageTooLargeException;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.WireOut;
import org.ackmark.quorum.sim.MessageHook;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Batch;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Change;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.ackmark.wal.store.Versioned;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica on an empty, outdated or foreign directory hides no acknowledged write. */
class LostDirectoryTest {
  private static final RegisterOptions ABD = RegisterOptions.abd(THREE, Quorum.majority(3));
  private static final Bytes KEY = Bytes.utf8("title");

  private final Cities cities = Cities.three();

  @AfterEach
  void close() {
    cities.close();
  }

  private SimDisk empty(NodeId replica) {
    return cities.exchange(replica, new SimDisk("empty"));
  }

  /** Leaves the value on athens and byzantium only. */
  private RegisterStore writeWithoutCyrene(String value) {
    RegisterStore store = cities.client(ALICE, ABD);
    cities.separate(ALICE, CYRENE);
    cities.put(store, "title", value);
    cities.heal();
    return store;
  }

  /** Lets the coordinator notice what is wrong, and mend it. */
  private void use(RegisterStore store) {
    store.readAsync(Bytes.utf8("other"));
    cities.cluster.runFor(Duration.ofSeconds(3));
  }

  private void assertRefused(RegisterStore store, String reason) {
    String message = cities.awaitFailure(store.readAsync(KEY)).getMessage();
    assertTrue(message.contains(reason), message);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotReadAnAcknowledgedKeyAsAbsent(boolean byNewCoordinator) {
    RegisterStore writer = writeWithoutCyrene("value");
    empty(BYZANTIUM);
    cities.node(ATHENS).crash(CrashClass.POWER);
    RegisterStore store = byNewCoordinator ? cities.newcomer(BOB, ABD) : writer;
    assertRefused(store, "byzantium does not count: it has lost its directory");
    cities.node(ATHENS).start();
    use(store);
    assertEquals(Map.of(), cities.await(store.checkReplicas()));
    cities.node(ATHENS).crash(CrashClass.POWER);
    assertEquals("value", cities.get(store, "title"));
  }

  @Test
  void shouldFillInEveryPageAndTombstoneThoughCoordinatorsAndTheReplicaCrash() throws Exception {
    RegisterStore store = cities.client(ALICE, ABD);
    String value = "v".repeat(100_000);
    for (int i = 0; i < 40; i++) {
      cities.separate(ALICE, i % 2 == 0 ? ATHENS : CYRENE);
      cities.put(store, "k" + i, value + i);
      cities.heal();
    }
    cities.await(store.writeAsync(Batch.delete(Bytes.utf8("k7"))));
    cities.settle();
    List<Change> before = registersOf(BYZANTIUM);
    empty(BYZANTIUM);
    store.readAsync(KEY);
    cities.cluster.runFor(Duration.ofMillis(30));
    cities.node(ALICE).crash(CrashClass.POWER);
    cities.node(BYZANTIUM).crash(CrashClass.POWER);
    cities.node(BYZANTIUM).start();
    int halfway = registersOf(BYZANTIUM).size();
    assertTrue(halfway > 0 && halfway < 40, "registers=" + halfway);

    int[] pages = new int[1];
    cities
        .cluster
        .network()
        .hook(envelope -> {
          pages[0] += envelope.message() instanceof Upkeep.Fill ? 1 : 0;
          return MessageHook.Fate.TRAVELS;
        });
    cities.newcomer(BOB, ABD).readAsync(KEY);
    use(cities.newcomer(CAROL, ABD));
    assertEquals(before, registersOf(BYZANTIUM));
    assertTrue(pages[0] <= 16, "two copied it all: pages=" + pages[0]);
  }

  private List<Change> registersOf(NodeId replica) throws IOException {
    return cities.store(replica).export(Bytes.utf8("k"), 100);
  }

  @Test
  void shouldNotCountADirectoryThatReturnsAfterItsReplacementTookWrites() {
    RegisterStore store = writeWithoutCyrene("old");
    SimDisk unmounted = empty(BYZANTIUM);
    use(store);
    cities.separate(ALICE, CYRENE);
    cities.put(store, "title", "new");
    cities.exchange(BYZANTIUM, unmounted);
    RegisterStore reader = cities.newcomer(BOB, ABD);
    cities.separate(BOB, ATHENS);
    assertRefused(reader, "byzantium does not count");
    cities.heal();
    use(reader);
    assertEquals("new", cities.copy(BYZANTIUM, "title"));
  }

  /**
   * Byzantium acknowledges, is lost, and is filled before the write reaches athens. If its answer
   * still counted, the write would be complete with one copy.
   */
  @Test
  void shouldNotCompleteAWriteWithTheAnswerOfADirectoryThatWasLostSince() {
    RegisterStore writer =
        cities.client(
            ALICE, ABD.withTimeout(Duration.ofMinutes(1)).withRetry(Duration.ofSeconds(5)));
    RegisterStore filler = cities.client(BOB, ABD);
    cities.stores(MessageHook.Fate.VANISHES, ATHENS, CYRENE);
    CompletionStage<Boolean> write = writer.putAsync(KEY, Bytes.utf8("value"));
    cities.settle();
    assertEquals("value", cities.copy(BYZANTIUM, "title"));
    empty(BYZANTIUM);
    use(filler);
    cities.stores(MessageHook.Fate.VANISHES, CYRENE);
    cities.await(write);
    assertEquals("value", cities.copy(BYZANTIUM, "title"));
  }

  /** The write is logged after the news of the loss, so the page for the replacement lacks it. */
  @Test
  void shouldNotAcknowledgeUnderAnIdentityThatChangedWhileTheWriteWasLogged() {
    cities.client(ALICE, ABD);
    Identity before = cities.identity(ATHENS).orElseThrow();
    Roster.Seat replacement = new Roster.Seat(BYZANTIUM.number(), 2, 7);
    Roster news = before.roster().merged(new Roster(Set.of(), Set.of(replacement), false, 2));
    RegisterReplica athens = new RegisterReplica(cities.store(ATHENS));
    Message write = new RegisterMessage.Store(KEY, new Tag(1), Optional.of(KEY));
    CompletableFuture<Message> reply = new CompletableFuture<>();
    athens.handle(BOB, new Upkeep.Enrol(before.directory(), ATHENS.number(), news), _ -> {});
    athens.handle(
        ALICE, new RegisterMessage.Addressed(before.stamp(), Level.SYNCED, write), reply::complete);
    assertInstanceOf(Upkeep.Described.class, cities.await(reply));
  }

  @Test
  void shouldNotFillFromTooFewReplicasUnlessTheOperatorAcceptsTheLoss() throws Exception {
    RegisterStore store = writeWithoutCyrene("value");
    empty(BYZANTIUM);
    empty(CYRENE);
    assertRefused(store, "see RegisterReplica.acceptLoss");
    assertThrows(
        IllegalArgumentException.class, () -> RegisterReplica.acceptLoss(cities.store(ATHENS)));
    cities.exchange(CYRENE, acceptingLoss());
    use(store);
    assertEquals(Map.of(), cities.await(store.checkReplicas()));
    assertEquals("value", cities.copy(BYZANTIUM, "title"));
    assertFalse(cities.identity(CYRENE).orElseThrow().acceptsLoss());
  }

  private static SimDisk acceptingLoss() throws IOException, InterruptedException {
    SimDisk prepared = new SimDisk("prepared");
    try (LogStore replacement = open(prepared)) {
      RegisterReplica.acceptLoss(replacement);
    }
    return prepared;
  }

  private static LogStore open(SimDisk disk) throws IOException {
    return LogStore.open(disk, LogOpener.of(WalOptions.of(Variant.SYNC)), StoreOptions.MANUAL);
  }

  @Test
  void shouldNotReplaceTheOnlyCopyOfAWriteAndCountItWhenItIsMountedAgain() {
    RegisterStore store =
        cities.client(
            ALICE, RegisterOptions.lww(THREE, new Quorum(3, 3, 1, Level.SYNCED), ReadRepair.NONE));
    cities.separate(ALICE, ATHENS, CYRENE);
    cities.put(store, "title", "value");
    cities.heal();
    SimDisk unmounted = empty(BYZANTIUM);
    assertRefused(store, "mount that directory");
    cities.exchange(BYZANTIUM, unmounted);
    assertEquals("value", cities.get(store, "title"));
  }

  @Test
  void shouldNeitherCountNorChangeTheDirectoryOfAnotherSet() {
    SimDisk foreign;
    try (Cities others = Cities.three()) {
      RegisterStore theirs = others.client(ALICE, ABD);
      others.put(theirs, "title", "first");
      others.put(theirs, "title", "foreign");
      foreign = others.exchange(BYZANTIUM, new SimDisk("empty"));
    }
    writeWithoutCyrene("value");
    cities.exchange(BYZANTIUM, foreign);
    Optional<Identity> before = cities.identity(BYZANTIUM);
    cities.withFallback(DELPHI, THREE);
    for (NodeId far : List.of(ATHENS, CYRENE)) { // so that the foreign one answers first
      cities.cluster.network().slow(far, BOB, Duration.ofMillis(150).toNanos());
    }
    RegisterStore store =
        cities.newcomer(BOB, ABD.withHandoff(Handoff.strict(Duration.ofMillis(5), DELPHI)));
    assertEquals("value", cities.get(store, "title"));
    cities.put(store, "title", "next");
    use(store);
    assertEquals(
        Map.of(BYZANTIUM, "its directory belongs to another set of registers"),
        cities.await(store.checkReplicas()));
    assertEquals("foreign", cities.copy(BYZANTIUM, "title"));
    assertEquals(before, cities.identity(BYZANTIUM));
  }

  @Test
  void shouldNotCountTheDirectoryOfAnotherNodeOrOfOtherMembers() {
    RegisterStore store = writeWithoutCyrene("value");
    assertRefused(
        cities.newcomer(BOB, RegisterOptions.abd(List.of(ATHENS, CYRENE), Quorum.majority(2))),
        "belongs to the replicas numbered [0, 1, 2], not [0, 2]");
    cities.exchange(CYRENE, cities.exchange(BYZANTIUM, empty(CYRENE)));
    assertRefused(store, "byzantium does not count: its directory belongs to node=2");
  }

  @Test
  void shouldNotTakeAReplicaThatStartsLateForALostOne() {
    cities.node(CYRENE).crash(CrashClass.POWER);
    RegisterStore store = cities.newcomer(ALICE, ABD);
    cities.put(store, "title", "value");
    cities.node(CYRENE).start();
    cities.node(ATHENS).crash(CrashClass.POWER);
    assertEquals("value", cities.get(store, "title"));
  }

  @Test
  void shouldNotSplitTheSetWhenCoordinatorsFoundItAtOnce() {
    RegisterStore alice = cities.newcomer(ALICE, ABD);
    RegisterStore bob = cities.newcomer(BOB, ABD);
    cities.separate(ALICE, CYRENE);
    cities.separate(BOB, ATHENS);
    cities.await(alice.putAsync(KEY, KEY).thenCombine(bob.putAsync(KEY, KEY), Boolean::logicalAnd));
    cities.heal();
    assertEquals(Map.of(), cities.await(cities.client(CAROL, ABD).checkReplicas()));
  }

  @Test
  void shouldNotFoundANewSetFromEmptyDirectoriesWhileTheIntactOneIsSlow() {
    writeWithoutCyrene("value");
    List.of(BYZANTIUM, CYRENE).forEach(this::empty);
    RegisterStore store = cities.newcomer(BOB, ABD);
    cities.cluster.network().slow(ATHENS, BOB, Duration.ofMillis(400).toNanos());
    assertRefused(store, "it has lost its directory");
  }

  @Test
  void shouldNotFoundANewSetFromReplacementsWhileTheSurvivorIsDown() throws Exception {
    writeWithoutCyrene("value");
    cities.node(ATHENS).crash(CrashClass.POWER);
    empty(BYZANTIUM);
    cities.exchange(CYRENE, acceptingLoss());
    RegisterStore store = cities.newcomer(BOB, ABD);
    assertRefused(store, "athens does not count: it has not answered yet");
    cities.node(ATHENS).start();
    assertEquals("value", cities.get(store, "title"));
  }

  @Test
  void shouldNotKeepToASetThatWasFoundedByMistake() {
    writeWithoutCyrene("value");
    cities.node(CYRENE).crash(CrashClass.POWER);
    SimDisk athens = empty(ATHENS);
    SimDisk byzantium = empty(BYZANTIUM);
    RegisterStore store = cities.client(BOB, ABD);
    cities.exchange(ATHENS, athens);
    cities.exchange(BYZANTIUM, byzantium);
    assertEquals("value", cities.get(store, "title"));
  }

  @Test
  void shouldNotFillByItsOwnQuorumWhenAnotherCoordinatorWritesFewerCopies() {
    RegisterStore majority = cities.client(ALICE, ABD);
    cities.client(BOB, RegisterOptions.abd(THREE, new Quorum(3, 3, 1, Level.SYNCED)));
    empty(BYZANTIUM);
    assertTrue(cities.await(majority.checkReplicas()).get(BYZANTIUM).contains("acceptLoss"));
  }

  @Test
  void shouldNotCallReplicasSoundThatNoOperationHasAsked() {
    RegisterStore idle = writeWithoutCyrene("value");
    empty(BYZANTIUM);
    assertEquals(Map.of(), cities.await(idle.checkReplicas()));
    assertEquals("value", cities.copy(BYZANTIUM, "title"));
    cities.node(CYRENE).crash(CrashClass.POWER);
    assertEquals(Map.of(CYRENE, "it does not answer"), cities.await(idle.checkReplicas()));
  }

  @Test
  void shouldKeepTheRegistersOfStoresThatAreReleasedForOtherMembers() throws Exception {
    writeWithoutCyrene("value");
    for (NodeId node : List.of(ATHENS, CYRENE)) {
      SimDisk disk = empty(node);
      try (LogStore stopped = open(disk)) {
        RegisterReplica.forgetIdentity(stopped);
      }
      cities.exchange(node, disk);
    }
    RegisterOptions two = RegisterOptions.abd(List.of(ATHENS, CYRENE), Quorum.majority(2));
    assertEquals("value", cities.get(cities.newcomer(BOB, two), "title"));
  }

  @Test
  void shouldNotDropTheFirstCallsOfABusyCoordinator() {
    cities.client(ALICE, ABD);
    RegisterStore store = cities.newcomer(BOB, ABD);
    List<CompletionStage<Versioned>> reads =
        Stream.generate(() -> store.readAsync(KEY)).limit(10_001).toList();
    assertEquals(Versioned.ABSENT, cities.await(reads.getFirst()));
  }

  @Test
  void shouldFillInARegisterThatOnlyJustFitsIntoAMessage() {
    String value = "v".repeat(1000);
    writeWithoutCyrene(value);
    empty(BYZANTIUM);
    RegisterStore store =
        cities.client(
            BOB,
            host -> {
              Network narrow =
                  (from, to, request, listener) -> {
                    WireOut size = WireOut.counting();
                    new RegisterCodec().write(request, size);
                    if (size.bytes() > 1040) {
                      throw new MessageTooLargeException(size.bytes(), 1040);
                    }
                    host.network().send(from, to, request, listener);
                  };
              return new Cities.Started(
                  new RegisterStore(BOB, 1, ABD, narrow, host.timer()), () -> {});
            });
    assertEquals(Map.of(), cities.await(store.checkReplicas()));
    assertEquals(value, cities.copy(BYZANTIUM, "title"));
  }

  @Test
  void shouldRefuseTheKeyOfTheIdentity() {
    RegisterStore store = cities.newcomer(ALICE, ABD);
    assertThrows(IllegalArgumentException.class, () -> store.putAsync(Identity.KEY, KEY));
  }
}
