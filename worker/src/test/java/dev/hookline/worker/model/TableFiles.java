package dev.hookline.worker.model;

import dev.hookline.worker.model.Order.Field;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;

/**
 * The files of the typed table {@code orders}, and of the derived table {@code totals} and the
 * rollup {@code daily} over it.
 *
 * @param exists whether the typed table has a file
 * @param centsColumn the name of the amount in the typed table
 * @param summedColumn the name under which the derived table reads it
 */
record TableFiles(
    boolean exists,
    Set<Field> fields,
    boolean hasRefunds,
    String centsColumn,
    String summedColumn) {
  static final TableFiles FIRST =
      new TableFiles(
          true, Set.of(Field.CUSTOMER, Field.CENTS, Field.STREET), true, "cents", "cents");

  /**
   * A toggle adds what is absent, and removes what is present. Any edit puts a removed file back.
   */
  enum Edit {
    TOGGLE_PHONE,
    TOGGLE_STREET,
    TOGGLE_REFUNDS,
    TOGGLE_FILE,
    RENAME_IN_BOTH_FILES,
    RENAME_IN_TYPED_TABLE
  }

  TableFiles after(Edit edit) {
    String renamed = centsColumn.equals("cents") ? "amount" : "cents";
    return switch (edit) {
      case TOGGLE_PHONE -> toggle(Field.PHONE);
      case TOGGLE_STREET -> toggle(Field.STREET);
      case TOGGLE_REFUNDS -> new TableFiles(true, fields, !hasRefunds, centsColumn, centsColumn);
      case TOGGLE_FILE -> new TableFiles(!exists, fields, hasRefunds, centsColumn, summedColumn);
      case RENAME_IN_BOTH_FILES -> new TableFiles(true, fields, hasRefunds, renamed, renamed);
      case RENAME_IN_TYPED_TABLE -> new TableFiles(true, fields, hasRefunds, renamed, summedColumn);
    };
  }

  private TableFiles toggle(Field field) {
    Set<Field> changed = EnumSet.copyOf(fields);
    if (!changed.remove(field)) {
      changed.add(field);
    }
    return new TableFiles(true, changed, hasRefunds, centsColumn, centsColumn);
  }

  boolean includes(Order order) {
    return hasRefunds || order.type().equals("paid");
  }

  boolean shows(Field field) {
    return exists && fields.contains(field);
  }

  boolean canComputeTotals() {
    return exists && centsColumn.equals(summedColumn);
  }

  String column(Field field) {
    return switch (field) {
      case CUSTOMER -> "customer";
      case CENTS -> centsColumn;
      case PHONE -> "phone";
      case STREET -> "street";
    };
  }

  void writeTo(Path folder) throws IOException {
    String orders =
        """
        source: custom-shop
        types: [%s]
        key: [customer]
        columns:
          customer: {path: email, type: String}
          %s: {path: cents, type: Int64}
        """
                .formatted(hasRefunds ? "paid, refunded" : "paid", centsColumn)
            + (shows(Field.PHONE) ? "  phone: {path: phone, type: Int64}\n" : "")
            + (shows(Field.STREET) ? "  street: {path: street, type: String}\n" : "");
    Files.createDirectories(folder);
    Files.deleteIfExists(folder.resolve("orders.yaml"));
    if (exists) {
      Files.writeString(folder.resolve("orders.yaml"), orders);
    }
    Files.writeString(
        folder.resolve("daily.yaml"),
        "{from: orders, window: 1d, groupBy: customer, columns: {events: count(), total: sum(%s)}}"
            .formatted(summedColumn));
    // The test stands in for the schedule, so that no timely refresh hides a fault.
    Files.writeString(
        folder.resolve("totals.sql"),
        """
        -- every: 999d
        SELECT org, customer, count() AS events, sum(%s) AS total FROM hookline_own.orders GROUP BY org, customer
        """
            .formatted(summedColumn));
  }
}
