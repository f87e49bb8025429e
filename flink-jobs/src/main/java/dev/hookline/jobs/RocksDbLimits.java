package dev.hookline.jobs;

import java.util.Collection;
import org.apache.flink.state.rocksdb.RocksDBOptionsFactory;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;

/** Sets the RocksDB limits for which Flink has no configuration option. */
public final class RocksDbLimits implements RocksDBOptionsFactory {
  private static final long serialVersionUID = 1L;

  /**
   * The size at which RocksDB starts a new MANIFEST file. The MANIFEST grows with every flush, and
   * every checkpoint copies all of it, so the default of 1 GiB is far too large.
   *
   * <p>A new MANIFEST takes about 180 bytes per SST file, so with more than 180 files RocksDB
   * rewrites it at every flush. That is acceptable, because every checkpoint copies the same number
   * of bytes anyway.
   */
  private static final long MAX_MANIFEST_BYTES = 32 * 1024;

  /**
   * The number of level 0 files at which RocksDB slows down writes, which also delays checkpoints.
   * Every checkpoint adds one file, so the default of 20 is reached within half a minute, whereas a
   * compaction of a large state can take several minutes. The only cost of a higher limit is slower
   * lookups during that time.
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
