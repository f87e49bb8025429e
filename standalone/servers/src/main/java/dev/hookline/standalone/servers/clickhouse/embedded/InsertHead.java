package dev.hookline.standalone.servers.clickhouse.embedded;

import java.util.Arrays;
import java.util.Optional;

/**
 * An INSERT statement without its rows.
 *
 * @param statement the text before FORMAT or VALUES
 * @param format the format of the rows; null if the statement has none
 * @param dataStart the position of the rows in the parsed text
 */
record InsertHead(byte[] statement, String format, int dataStart) {
  static final String VALUES = "Values";

  /** Empty if the text is not an INSERT, or an INSERT from a query. */
  static Optional<InsertHead> parse(byte[] text) {
    SqlLexer lexer = new SqlLexer(text, 0);
    lexer.next();
    if (!lexer.isWord("INSERT")) {
      return Optional.empty();
    }
    skipTarget(lexer);
    while (lexer.kind() != SqlLexer.Kind.END && lexer.kind() != SqlLexer.Kind.SEMICOLON) {
      if (lexer.isWord("SELECT") || lexer.isWord("WITH") || lexer.isWord("FROM")) {
        return Optional.empty(); // also in brackets: INSERT INTO t (SELECT 1)
      }
      if (lexer.depth() == 0 && lexer.isWord("VALUES")) {
        byte[] statement = Arrays.copyOf(text, lexer.start());
        return Optional.of(new InsertHead(statement, VALUES, lexer.end()));
      }
      if (lexer.depth() == 0 && lexer.isWord("FORMAT")) {
        byte[] statement = Arrays.copyOf(text, lexer.start());
        lexer.next();
        String format = lexer.token();
        return Optional.of(new InsertHead(statement, format, startOfRows(text, lexer.end())));
      }
      lexer.next();
    }
    return Optional.of(new InsertHead(Arrays.copyOf(text, lexer.start()), null, text.length));
  }

  /** Skips the names of table and columns, which may be called {@code format} or {@code values}. */
  private static void skipTarget(SqlLexer lexer) {
    lexer.next();
    if (lexer.isWord("INTO")) {
      lexer.next();
    }
    if (lexer.isWord("TABLE")) {
      lexer.next();
    }
    if (lexer.isWord("FUNCTION")) {
      lexer.next();
    }
    lexer.next();
    while (lexer.kind() == SqlLexer.Kind.DOT) {
      lexer.next();
      lexer.next();
    }
    while (lexer.depth() > 0 && lexer.kind() != SqlLexer.Kind.END && !startsQuery(lexer)) {
      lexer.next();
    }
  }

  private static boolean startsQuery(SqlLexer lexer) {
    return lexer.isWord("SELECT") || lexer.isWord("WITH");
  }

  /** Rows start after blanks and one optional line end, as in the engine's parser. */
  private static int startOfRows(byte[] text, int endOfFormat) {
    int length = text.length;
    int i = endOfFormat;
    while (i < length && (text[i] == ' ' || text[i] == '\t' || text[i] == '\f')) {
      i++;
    }
    if (i < length && text[i] == '\r') {
      i++;
    }
    if (i < length && text[i] == '\n') {
      i++;
    }
    return i;
  }
}
