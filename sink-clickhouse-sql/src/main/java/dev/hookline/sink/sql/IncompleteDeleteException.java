package dev.hookline.sink.sql;

/** Thrown for a delete that lacks a value without which its row would remain in the table. */
final class IncompleteDeleteException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  IncompleteDeleteException(String message) {
    super(message);
  }
}
