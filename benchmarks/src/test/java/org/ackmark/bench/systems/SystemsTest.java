package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.judge.systems.MeasuredSetting;
import org.ackmark.results.judge.systems.MeasuredSystems;
import org.ackmark.results.judge.watch.FileFamily.Blocks;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemsTest {
  private static final Path PAGE = Path.of("docs/system-files.md");

  @TempDir private Path folder;

  /** The reader refuses unknown variants, missing sources and any number of defaults but one. */
  @Test
  void shouldReadEverySystemThatComesWithTheProgram() {
    List<StorageSystem> all = Systems.embedded().all();
    assertEquals(28, all.size());
    assertEquals(
        List.of(),
        all.stream()
            .flatMap(StorageSystem::names)
            .map(String::toLowerCase)
            .sorted()
            .filter(name -> all.stream().filter(each -> isCalled(each, name)).count() != 1)
            .toList(),
        "names that mean two systems");
  }

  private static boolean isCalled(StorageSystem system, String name) {
    return system.names().anyMatch(name::equalsIgnoreCase);
  }

  @Test
  void shouldDeriveTheGuaranteeFromTheLosses() {
    assertEquals(Guarantee.NOTHING, new LossByCrash("1s", "1s", "1s").guarantee());
    assertEquals(Guarantee.PROCESS_CRASH, new LossByCrash("none", "writeback", "all").guarantee());
    assertEquals(Guarantee.OS_CRASH, new LossByCrash("none", "none", "1s").guarantee());
    assertEquals(Guarantee.POWER_LOSS, new LossByCrash("none", "none", "none").guarantee());
  }

  @Test
  void shouldSayWhatIsUnverifiedAndBundleNothingThatIs() throws IOException {
    assertEquals(
        List.of(),
        Systems.embedded().all().stream()
            .flatMap(system -> system.settings().stream())
            .filter(setting -> setting.evidence() == Evidence.UNVERIFIED)
            .toList());
    Path file =
        file(example().replace("variant: group", "variant: group\n    evidence: unverified"));
    StorageSystem ledger = Systems.embedded().with(file).named("ledger").orElseThrow();
    String text = new ExplainText(false).system(ledger, List.of()).render(TableStyle.plain());
    assertTrue(text.contains("UNVERIFIED"), text);
  }

  @Test
  void shouldShowWhatIsMeasuredOfASettingBesideItsText() {
    StorageSystem sqlite = Systems.embedded().named("sqlite").orElseThrow();
    List<MeasuredSetting> measured =
        MeasuredSystems.in(List.of(BundledResults.FOLDER)).settings(List.of());
    String text =
        new ExplainText(false)
            .settings(SettingChoice.parse("synchronous=off", sqlite), measured)
            .render(TableStyle.plain());
    assertTrue(text.contains("with journal_mode = WAL, synchronous = OFF, lost when"), text);
  }

  @Test
  void shouldNotShowTheTestOfASaferSettingBesideAnUnsafeOne() {
    StorageSystem queue = Systems.embedded().named("chronicle-queue").orElseThrow();
    DurabilitySetting unsafe =
        SettingChoice.parse("syncMode=SYNC", queue).selected().settings().getFirst();

    assertTrue(queue.isTestOf("syncMode = SYNC", unsafe));
    assertFalse(
        queue.isTestOf("syncMode = SYNC, ExcerptAppender.sync() = after each group", unsafe));
  }

  @Test
  void shouldNotRefuseAParameterWithoutTheNameOfItsClass() {
    StorageSystem rocks = Systems.embedded().named("rocksdb").orElseThrow();

    assertEquals(
        SettingChoice.parse("WriteOptions.sync=true", rocks).selected().settings(),
        SettingChoice.parse("sync=true", rocks).selected().settings());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kafka | linger.ms = 5
          kafka | 3 fsync for each commit
          activemq | ActiveMQ Classic is another product
          redis | aof-load-corrupt-tail-max-size
          etcd | p99 below 25 ms
          h2 | 2.5.252 misses commits after sync()
          sqlite | the last commit; the files may be damaged beyond repair
          """)
  void shouldNotLoseAFactThatWasOnceWrong(String name, String fact) {
    StorageSystem system = Systems.embedded().named(name).orElseThrow();
    String text = new ExplainText(false).system(system, List.of()).render(TableStyle.plain());
    assertTrue(text.replaceAll("\\s+", " ").contains(fact), text);
  }

  @ParameterizedTest
  @CsvSource({"bookkeeper, GROWING", "pulsar, GROWING", "rabbitmq, GROWING", "etcd, RESERVED"})
  void shouldNotTakeAHoleForReservedBlocks(String name, Blocks use) {
    assertEquals(use, Systems.embedded().named(name).orElseThrow().writes().file());
  }

  /** Only a link is not wrapped. */
  @Test
  void shouldFitInto80Columns() {
    TableStyle narrow = TableStyle.plain().withWidth(80);
    List<StorageSystem> all = Systems.embedded().all();
    List<String> texts = new ArrayList<>(List.of(new ExplainText(false).list(all).render(narrow)));
    for (StorageSystem system : all) {
      texts.add(new ExplainText(false).system(system, List.of()).render(narrow));
      for (DurabilitySetting each : system.settings()) {
        SettingChoice one = SettingChoice.parse(each.title(), system);
        texts.add(new ExplainText(false).settings(one, List.of()).render(narrow));
      }
    }
    assertEquals(
        List.of(),
        texts.stream()
            .flatMap(String::lines)
            .filter(line -> line.length() > 80 && !line.startsWith("  https://"))
            .distinct()
            .toList());
  }

  @Test
  void shouldReadTheExampleOfThePage() throws IOException {
    Systems systems = Systems.embedded().with(file(example()));
    assertEquals(29, systems.all().size());
    StorageSystem ledger = systems.named("LEDGERD").orElseThrow();
    assertEquals(
        List.of("flush = interval", "flush_interval = 1s"),
        SettingChoice.parse("flush=interval", ledger).one().lines());
  }

  @Test
  void shouldPutASystemOfAKnownNameInItsPlace() throws IOException {
    Systems systems =
        Systems.embedded().with(file(example().replace("name: Ledger", "name: postgresql")));
    assertEquals(28, systems.all().size());
    assertEquals(
        "flush", systems.named("PostgreSQL").orElseThrow().usual().names().toList().getFirst());
  }

  /** Each case changes one line of the page's example, and expects that line's number. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "variant: group | variant: grup      | 15:14: 'variant' can't be 'grup'; did you mean"
            + " 'group'?",
        "variant: group | variant: async     | 15:5: log variant 'async' is not equivalent to this"
            + " setting, because its sync policy or guarantee differs",
        "variant: group | kind: group        | 15:5: unknown key 'kind'",
        "variant: group | note: fast         | 10:5: a setting needs either 'variant'",
        "default: true  | default: false     | 9:3: no setting is the default; add 'default: true'",
        "policy: interval | default: true    | 17:5: key 'policy' is missing",
        "os: 1s,        | os: ,              | 'os' has no value",
        "size: 4KiB     | size: 4            | 7:18: 'size' needs a unit",
        "slo: p99<5ms   | slo: p98<5ms       | 8:19: 'slo' has unsupported statistic 'p98'; only"
            + " p50, p90, p95, p99, p99.9, max are supported",
        "systems:       | system:            | 1:1: unknown key 'system'; did you mean 'systems'?",
      })
  void shouldSayWhatIsWrongAndWhere(String right, String wrong, String sentence)
      throws IOException {
    String text = example();
    assertTrue(text.contains(right), right);
    Path file = file(text.replaceFirst(Pattern.quote(right), Matcher.quoteReplacement(wrong)));
    UsageException e = assertThrows(UsageException.class, () -> Systems.embedded().with(file));
    assertTrue(e.getMessage().startsWith(file.toString()), e.getMessage());
    assertTrue(e.getMessage().contains(sentence), e.getMessage());
  }

  @Test
  void shouldNameEveryKeyOnThePage() throws IOException {
    String page = Files.readString(PAGE);
    List<String> missing =
        Stream.concat(Systems.SYSTEM_KEYS.stream(), SettingReader.KEYS.stream())
            .filter(key -> !page.contains("`" + key) && !page.contains("." + key + "`"))
            .toList();
    assertEquals(List.of(), missing);
  }

  private static String example() throws IOException {
    Matcher yaml =
        Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL).matcher(Files.readString(PAGE));
    assertTrue(yaml.find(), "no example in " + PAGE);
    return yaml.group(1);
  }

  private Path file(String text) throws IOException {
    return Files.writeString(folder.resolve("systems.yaml"), text);
  }
}
