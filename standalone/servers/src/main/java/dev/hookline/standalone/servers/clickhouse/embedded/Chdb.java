package dev.hookline.standalone.servers.clickhouse.embedded;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import java.nio.file.Path;
import java.util.Map;

/** The functions of chdb.h. The library only exists for 64 bits, so {@code size_t} is a long. */
final class Chdb {
  private Chdb() {}

  /**
   * Loads the library and disables its signal handlers before the first connection. They would
   * replace the JVM's, which would then hang at the next NullPointerException or stack overflow.
   */
  static void load(Path library) {
    Map<String, Object> options = Map.of(Library.OPTION_STRING_ENCODING, "UTF-8");
    Native.register(Chdb.class, NativeLibrary.getInstance(library.toString(), options));
    chdb_set_signal_handlers_enabled(0);
  }

  static native void chdb_set_signal_handlers_enabled(int enabled);

  /** Returns a pointer to the connection, for {@code chdb_close_conn}. */
  static native Pointer chdb_connect(int argc, Pointer argv);

  static native void chdb_close_conn(Pointer connectionPointer);

  static native Pointer chdb_query_n(
      Pointer connection, byte[] query, long queryLength, byte[] format, long formatLength);

  /**
   * Fills {@code analysis}: struct_size (set by the caller), statement_count, flags, query_class.
   */
  static native int chdb_classify_query_n(
      Pointer connection,
      byte[] query,
      long queryLength,
      Pointer database,
      long databaseLength,
      Pointer analysis);

  static native Pointer chdb_stream_insert_n(
      Pointer connection, byte[] query, long queryLength, byte[] format, long formatLength);

  /** Copies the bytes; returns 0 for success. */
  static native int chdb_stream_append(Pointer stream, byte[] data, long length);

  static native Pointer chdb_stream_done(Pointer stream);

  static native void chdb_stream_cancel_insert(Pointer stream);

  static native Pointer chdb_stream_insert_error(Pointer stream);

  static native void chdb_destroy_insert_stream(Pointer stream);

  static native void chdb_destroy_query_result(Pointer result);

  static native Pointer chdb_result_buffer(Pointer result);

  static native long chdb_result_length(Pointer result);

  static native double chdb_result_elapsed(Pointer result);

  static native long chdb_result_rows_read(Pointer result);

  static native long chdb_result_storage_rows_read(Pointer result);

  static native long chdb_result_storage_bytes_read(Pointer result);

  static native long chdb_result_rows_written(Pointer result);

  static native long chdb_result_bytes_written(Pointer result);

  static native Pointer chdb_result_error(Pointer result);

  static native int chdb_shutdown();
}
