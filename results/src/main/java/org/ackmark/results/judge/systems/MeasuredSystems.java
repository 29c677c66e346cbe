package org.ackmark.results.judge.systems;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.SchemaVersion;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.JsonReader;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.Redactor;

/**
 * Reads and writes the saved results of {@code ackmark systems}. Each measurement has its own file,
 * which is replaced atomically. Immutable.
 *
 * @param losses the results of power-loss tests
 * @param faults the losses after faults of the disk
 * @param unreadable the files that can't be read, with the reason
 */
public record MeasuredSystems(
    List<SettingLoss> losses,
    List<SettingLoss> faults,
    List<SettingCost> costs,
    Map<Path, String> unreadable) {
  private static final String LOSS = "loss-";
  private static final String FAULT = "fault-";
  private static final String COST = "cost-";
  private static final JsonReader READER = new JsonReader(SchemaVersion.CURRENT);

  public MeasuredSystems {
    losses = List.copyOf(losses);
    faults = List.copyOf(faults);
    costs = List.copyOf(costs);
    unreadable = Map.copyOf(unreadable);
  }

  /**
   * Reads the directories, which need not exist. If several hold the same measurement, the first
   * wins.
   */
  public static MeasuredSystems in(List<Path> folders) {
    Map<String, SettingLoss> losses = new LinkedHashMap<>();
    Map<String, SettingCost> costs = new LinkedHashMap<>();
    Map<Path, String> unreadable = new LinkedHashMap<>();
    for (Path folder : folders) {
      for (Path file : RunDirectory.entries(folder, MeasuredSystems::isMeasurement)) {
        String name = file.getFileName().toString();
        try {
          if (name.startsWith(LOSS) || name.startsWith(FAULT)) {
            losses.putIfAbsent(name, READER.object(file, SettingLoss.class));
          } else {
            costs.putIfAbsent(name, READER.object(file, SettingCost.class));
          }
        } catch (ResultsException e) {
          unreadable.put(file, e.problem());
        }
      }
    }
    return new MeasuredSystems(
        losses.values().stream().filter(each -> each.fault() == null).toList(),
        losses.values().stream().filter(each -> each.fault() != null).toList(),
        new ArrayList<>(costs.values()),
        unreadable);
  }

  private static boolean isMeasurement(Path file) {
    String name = file.getFileName().toString();
    return name.endsWith(".json")
        && Stream.of(LOSS, FAULT, COST).anyMatch(name::startsWith)
        && Files.isRegularFile(file);
  }

  /** Returns the file of the losses after a fault, or after power cuts if {@code fault} is null. */
  public static Path lossFile(
      Path folder, String system, String setting, String fileSystem, CrashClass fault) {
    String kind = fault == null ? LOSS : FAULT + fault.label() + "-";
    return folder.resolve(kind + plain(system + " " + setting + " " + fileSystem) + ".json");
  }

  public static Path costFile(Path folder, String system, String setting) {
    return folder.resolve(COST + plain(system + " " + setting) + ".json");
  }

  private static String plain(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("-$", "");
  }

  /** Replaces the file atomically. It is synced when this returns. */
  public static void write(Path folder, SettingLoss loss, Redactor redactor) {
    replace(
        lossFile(folder, loss.system(), loss.setting(), loss.fileSystem(), loss.fault()),
        loss,
        redactor);
  }

  public static void write(Path folder, SettingCost cost) {
    replace(costFile(folder, cost.system(), cost.setting()), cost, Redactor.standard());
  }

  private static void replace(Path file, Object value, Redactor redactor) {
    Path folder = file.toAbsolutePath().getParent();
    String text = JsonText.pretty(value, redactor.hiding(folder, "out"));
    DurableFile.replace(file, text);
  }

  /** Returns the losses after a fault, or after power cuts if {@code fault} is null. */
  public Optional<SettingLoss> loss(
      String system, String setting, String fileSystem, CrashClass fault) {
    return after(fault).stream()
        .filter(each -> each.system().equals(system) && each.setting().equals(setting))
        .filter(each -> each.fileSystem().equals(fileSystem))
        .findFirst();
  }

  /** Returns all losses after a fault, or after power cuts if {@code fault} is null. */
  public List<SettingLoss> after(CrashClass fault) {
    return fault == null ? losses : faults.stream().filter(each -> each.fault() == fault).toList();
  }

  /** Returns the measurements by setting: first those named in {@code order}, then the others. */
  public List<MeasuredSetting> settings(List<String> order) {
    Map<String, MeasuredSetting> settings = new LinkedHashMap<>();
    order.forEach(title -> settings.put(title, null));
    Stream.concat(losses.stream(), faults.stream())
        .forEach(it -> settings.computeIfAbsent(it.title(), _ -> of(it.system(), it.setting())));
    costs.forEach(it -> settings.computeIfAbsent(it.title(), _ -> of(it.system(), it.setting())));
    return settings.values().stream().filter(Objects::nonNull).toList();
  }

  private MeasuredSetting of(String system, String setting) {
    String title = system + " " + setting;
    List<SettingLoss> tested =
        Stream.concat(losses.stream(), faults.stream())
            .filter(it -> it.title().equals(title))
            .toList();
    return new MeasuredSetting(
        system,
        setting,
        costs.stream().filter(each -> each.title().equals(title)).toList(),
        tested.stream().filter(each -> each.fault() == null).toList(),
        tested.stream().filter(each -> each.fault() != null).toList());
  }
}
