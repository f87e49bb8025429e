package dev.hookline.maintenance.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Backups of which the newest supersedes all others, because its database had made or restored
 * them. A location has several histories after a new database has made backups without a restore,
 * or if two installations write to it.
 *
 * @param backups oldest first
 */
record BackupHistory(List<Backup> backups) {

  /**
   * Groups backups into histories, and returns the one with the newest backup first.
   *
   * @param all oldest first
   * @param superseded reads the names that a backup supersedes; called once for each history
   */
  static List<BackupHistory> of(List<Backup> all, Function<Backup, Set<String>> superseded) {
    List<BackupHistory> histories = new ArrayList<>();
    List<Backup> remaining = new ArrayList<>(all);
    while (!remaining.isEmpty()) {
      Backup newest = remaining.get(remaining.size() - 1);
      Set<String> names = remaining.size() == 1 ? Set.of() : superseded.apply(newest);
      List<Backup> members =
          remaining.stream()
              .filter(backup -> backup.equals(newest) || names.contains(backup.name()))
              .toList();
      remaining.removeAll(Set.copyOf(members));
      histories.add(new BackupHistory(members));
    }
    return histories;
  }

  Backup oldest() {
    return backups.get(0);
  }

  Backup newest() {
    return backups.get(backups.size() - 1);
  }
}
