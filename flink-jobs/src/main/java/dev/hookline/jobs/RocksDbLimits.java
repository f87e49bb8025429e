package dev.hookline.jobs;

import java.util.Collection;
import org.apache.flink.state.rocksdb.RocksDBOptionsFactory;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;

/** Sets the limits of RocksDB for which Flink has no setting. */
public final class RocksDbLimits implements RocksDBOptionsFactory {
  private static final long serialVersionUID = 1L;

  /**
   * The MANIFEST logs each flush, and each checkpoint copies all of it. By default RocksDB starts a
   * new one only at 1 GiB. A new MANIFEST starts with about 180 bytes for each SST file, so above
   * 180 files RocksDB rewrites it at each flush. That is as many bytes as each checkpoint copies
   * anyway.
   */
  private static final long MAX_MANIFEST_BYTES = 32 * 1024;

  /**
   * Each checkpoint adds a file to level 0, and waits while that level is full. RocksDB's default
   * of 20 files is reached within half a minute, but the compactions of a large state can take
   * several minutes. More files only make lookups slower for that time.
   */
  private static final int MAX_LEVEL_0_FILES = 500;

  @Override
  public DBOptions createDBOptions(DBOptions options, Collection<AutoCloseable> handlesToClose) {
    return options.setMaxManifestFileSize(MAX_MANIFEST_BYTES);
  }

  @Override
  public ColumnFamilyOptions createColumnOptions(
      ColumnFamilyOptions options, Collection<AutoCloseable> handlesToClose) {
    return options
        .setLevel0SlowdownWritesTrigger(MAX_LEVEL_0_FILES)
        .setLevel0StopWritesTrigger(2 * MAX_LEVEL_0_FILES);
  }
}
