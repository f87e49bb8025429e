package dev.hookline.standalone.servers.clickhouse.embedded;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * The position of the FORMAT clause in a statement that reads.
 *
 * @param text the statement
 * @param end the position after its last token
 * @param formatStart the position of the FORMAT clause; {@code end} if there is none
 * @param format the format in that clause; null if there is none
 * @param intoOutfile whether the statement writes to a file on the server
 */
record ReadShape(byte[] text, int end, int formatStart, String format, boolean intoOutfile) {

  static ReadShape of(byte[] text) {
    SqlLexer lexer = new SqlLexer(text, 0);
    int end = 0;
    int formatStart = -1;
    String format = null;
    int keywordStart = -1; // of the word FORMAT before this token
    String candidate = null; // the word after FORMAT
    boolean outfile = false;
    boolean afterInto = false;
    do {
      lexer.next();
      boolean top = lexer.depth() == 0;
      // Only SETTINGS may follow the clause. Elsewhere FORMAT is a name.
      if (candidate != null && (ends(lexer) || lexer.isWord("SETTINGS"))) {
        format = candidate;
      }
      candidate = null;
      if (keywordStart >= 0 && format == null && lexer.kind() == SqlLexer.Kind.WORD) {
        candidate = lexer.token();
        formatStart = keywordStart;
      }
      keywordStart = top && lexer.isWord("FORMAT") ? lexer.start() : -1;
      outfile |= top && afterInto && lexer.isWord("OUTFILE");
      afterInto = lexer.isWord("INTO");
      end = ends(lexer) ? end : lexer.end();
    } while (!ends(lexer));
    return new ReadShape(text, end, format == null ? end : formatStart, format, outfile);
  }

  /** The statement with its result written to a file. */
  byte[] intoFile(Path file, String defaultFormat) {
    String outfile = "\nINTO OUTFILE " + EngineSession.quoted(file.toString()) + " ";
    ByteArrayOutputStream whole = new ByteArrayOutputStream(end + outfile.length() + 64);
    whole.write(text, 0, formatStart);
    whole.writeBytes(outfile.getBytes(StandardCharsets.UTF_8));
    if (format == null) {
      whole.writeBytes(("FORMAT " + defaultFormat).getBytes(StandardCharsets.UTF_8));
    } else {
      whole.write(text, formatStart, end - formatStart);
    }
    return whole.toByteArray();
  }

  private static boolean ends(SqlLexer lexer) {
    return lexer.kind() == SqlLexer.Kind.END || lexer.kind() == SqlLexer.Kind.SEMICOLON;
  }
}
