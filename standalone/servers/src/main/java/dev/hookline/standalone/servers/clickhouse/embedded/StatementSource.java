package dev.hookline.standalone.servers.clickhouse.embedded;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * The statement of a request, and the rows that an INSERT brings. The statement is in {@code
 * ?query=}, in the body, or starts in one and continues in the other. Binary rows may follow it
 * directly.
 *
 * @param statement the text; for an INSERT with rows up to FORMAT or VALUES
 * @param rowFormat the format of the rows; null if there are none
 * @param rows without compression; empty if there are none
 */
record StatementSource(byte[] statement, String rowFormat, InputStream rows) {
  /** The limit for a statement without its rows. */
  static final int MAX_STATEMENT_BYTES = 1 << 20;

  static StatementSource read(RequestParameters parameters, InputStream body)
      throws EngineException, IOException {
    byte[] query = parameters.query().getBytes(StandardCharsets.UTF_8);
    Optional<InsertHead> head = InsertHead.parse(query);
    if (head.isPresent() && head.get().format() != null) {
      return insert(head.get(), query, body);
    }
    byte[] start = query.length == 0 ? query : join(query, new byte[] {'\n'});
    byte[] more = body.readNBytes(Math.max(0, MAX_STATEMENT_BYTES + 1 - start.length));
    if (head.isPresent() && more.length > 0 && !continuesInsert(more)) {
      String format = parameters.defaultFormat().orElse(InsertHead.VALUES);
      return insert(new InsertHead(query, format, 0), more, body);
    }
    byte[] text = join(start, more);
    head = InsertHead.parse(text);
    if (head.isPresent() && head.get().format() != null) {
      if (head.get().format().equals(InsertHead.VALUES)) {
        requireOneStatement(text, head.get().dataStart());
      }
      return insert(head.get(), text, body);
    }
    if (text.length > MAX_STATEMENT_BYTES) {
      throw new EngineException(
          EngineException.QUERY_IS_TOO_LARGE,
          "QUERY_IS_TOO_LARGE",
          "The statement is over the limit of " + MAX_STATEMENT_BYTES + " bytes");
    }
    return new StatementSource(text, null, InputStream.nullInputStream());
  }

  boolean hasRows() {
    return rowFormat != null;
  }

  /** Whether the body of {@code ?query=INSERT INTO t} starts with a clause and not with rows. */
  private static boolean continuesInsert(byte[] more) {
    SqlLexer lexer = new SqlLexer(more, 0);
    lexer.next();
    return lexer.isWord("VALUES")
        || lexer.isWord("FORMAT")
        || lexer.isWord("SELECT")
        || lexer.isWord("WITH")
        || lexer.isWord("SETTINGS");
  }

  /** The engine would ignore a statement after VALUES (…) and report success. */
  private static void requireOneStatement(byte[] text, int start) throws EngineException {
    SqlLexer lexer = new SqlLexer(text, start);
    while (lexer.next() != SqlLexer.Kind.END) {
      if (lexer.kind() == SqlLexer.Kind.SEMICOLON && lexer.next() != SqlLexer.Kind.END) {
        throw EngineException.multiStatement();
      }
    }
  }

  private static StatementSource insert(InsertHead head, byte[] text, InputStream body) {
    InputStream start =
        new ByteArrayInputStream(text, head.dataStart(), text.length - head.dataStart());
    return new StatementSource(
        head.statement(), head.format(), new SequenceInputStream(start, body));
  }

  private static byte[] join(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }
}
