package dev.hookline.status;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClickHouseProbeTest {
  @Test
  void aNearlyFullDiskIsAProblemButNoOutage() {
    assertThat(statusWithFreeBytes(10.1e9).warnings).isEmpty();

    Status nearlyFull = statusWithFreeBytes(9.9e9);
    assertThat(nearlyFull.warnings).singleElement().asString().contains("9.9 of 100.0 GB free");
    assertThat(nearlyFull.outages()).isEmpty();
  }

  private static Status statusWithFreeBytes(double free) {
    Status status = new Status();
    status.figures().put(Figure.DISK_FREE_BYTES, free);
    status.figures().put(Figure.DISK_SIZE_BYTES, 100e9);
    ClickHouseProbe.warnOfFullDisk(status);
    return status;
  }
}
