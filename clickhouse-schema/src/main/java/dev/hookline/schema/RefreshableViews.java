package dev.hookline.schema;

import dev.hookline.schema.internal.SqlFiles;
import dev.hookline.schema.internal.View;
import java.util.List;
import java.util.stream.Stream;

/** Lists the refreshable materialized views, which ClickHouse recomputes on a schedule. */
public final class RefreshableViews {

  private RefreshableViews() {}

  /** Returns their names in dependency order. */
  public static List<String> names() {
    return SqlFiles.views().stream()
        .filter(view -> view.kind() == View.Kind.REFRESHABLE)
        .map(View::name)
        .toList();
  }

  /**
   * Returns the statements that refresh all of them now. Run them in order as {@link
   * MigrationSettings#WRITER}.
   */
  public static List<String> refresh(String database) {
    return names().stream()
        .map(view -> database + "." + view)
        .flatMap(view -> Stream.of("SYSTEM REFRESH VIEW " + view, "SYSTEM WAIT VIEW " + view))
        .toList();
  }
}
