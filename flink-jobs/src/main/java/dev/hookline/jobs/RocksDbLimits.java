package dev.hookline.jobs;

import java.util.Collection;
import org.apache.flink.state.rocksdb.RocksDBOptionsFactory;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionOptionsUniversal;
import org.rocksdb.DBOptions;

/**
 * Sets the RocksDB limits that cannot be set in Flink's configuration, such as the maximum size of
 * the MANIFEST file.
 */
public final class RocksDbLimits implements RocksDBOptionsFactory {
  private static final long serialVersionUID = 1L;

  /**
   * The size at which RocksDB starts a new MANIFEST file. The MANIFEST grows with every flush, and
   * every checkpoint copies all of it, so the default of 1 GiB is far too large.
   *
   * <p>A new MANIFEST takes about 180 bytes per SST file. With more than about 180 files, it
   * exceeds this limit from the start, so RocksDB rewrites it at every flush. That is acceptable,
   * because every checkpoint copies the whole MANIFEST anyway.
   */
  private static final long MAX_MANIFEST_BYTES = 32 * 1024;

  /**
   * The number of level 0 files at which RocksDB slows down writes, which also delays checkpoints.
   * Every checkpoint adds one file, so the default of 20 is reached within half a minute, whereas a
   * compaction of a large state can take several minutes. The only cost of a higher limit is slower
   * lookups during that time.
   */
  private static final int MAX_LEVEL_0_FILES = 500;

  /**
   * With fewer sorted runs a lookup checks fewer filters, but each key is rewritten more often:
   * with 8, over twice as often after two days of checkpoints.
   */
  private static final int SORTED_RUNS = 16;

  /** The share of a write buffer for a Bloom filter, which spares a new key the search in it. */
  private static final double WRITE_BUFFER_FILTER_RATIO = 0.02;

  /**
   * The whole state is compacted once it has grown by this much, which frees the space of expired
   * identities.
   */
  private static final int MAX_GROWTH_PERCENT = 50;

  @Override
  public DBOptions createDBOptions(DBOptions options, Collection<AutoCloseable> handlesToClose) {
    return options.setMaxManifestFileSize(MAX_MANIFEST_BYTES);
  }

  @Override
  public ColumnFamilyOptions createColumnOptions(
      ColumnFamilyOptions options, Collection<AutoCloseable> handlesToClose) {
    CompactionOptionsUniversal tiers =
        new CompactionOptionsUniversal()
            .setSizeRatio(20)
            .setMinMergeWidth(4)
            .setMaxSizeAmplificationPercent(MAX_GROWTH_PERCENT);
    handlesToClose.add(tiers);
    return options
        .setCompactionOptionsUniversal(tiers)
        .setMemtableWholeKeyFiltering(true)
        .setMemtablePrefixBloomSizeRatio(WRITE_BUFFER_FILTER_RATIO)
        .setLevel0FileNumCompactionTrigger(SORTED_RUNS)
        .setLevel0SlowdownWritesTrigger(MAX_LEVEL_0_FILES)
        .setLevel0StopWritesTrigger(2 * MAX_LEVEL_0_FILES);
  }
}
