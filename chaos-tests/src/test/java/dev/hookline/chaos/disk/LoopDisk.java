package dev.hookline.chaos.disk;

import static dev.hookline.standalone.system.RunningStack.await;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.jna.NativeLibrary;
import com.sun.jna.ptr.IntByReference;
import dev.hookline.config.DurableFile;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.system.RunningStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * An ext4 file system on a loop device, on which a power cut can be simulated. It needs the right
 * to mount.
 */
final class LoopDisk implements AutoCloseable {

  /**
   * The ioctl from Linux's ext4.h that shuts a file system down. With the flag below, it writes
   * neither data nor journal.
   */
  private static final long EXT4_IOC_SHUTDOWN = 0x8004587DL;

  private static final int EXT4_GOING_FLAGS_NOLOGFLUSH = 2;
  private static final String MOUNT = "mount -o loop disk.img disk";

  final Path root;
  private final Path work;
  private final Thread onExit = new Thread(() -> shell("umount --lazy disk"), "unmount");

  /** Creates and mounts a disk in a directory. Skips the test if this user cannot. */
  LoopDisk(Path work) throws IOException {
    this.work = work;
    root = Files.createDirectories(work.resolve("disk"));
    CommandOutput mounted = shell("mkfs.ext4 -q -m 0 disk.img 3G && " + MOUNT);
    assumeTrue(mounted.exitCode() == 0, "no loop disk can be mounted here: " + mounted.text());
    Runtime.getRuntime().addShutdownHook(onExit); // a mount outlives its process
  }

  /**
   * Freezes the processes and their descendants, discards what is not on the disk, kills the
   * processes, and mounts the disk again.
   *
   * @param partlyWrittenBack whether to first sync every second recently changed file, as the
   *     kernel's writeback might have
   */
  void cutPower(List<ProcessHandle> parents, boolean partlyWrittenBack) throws IOException {
    List<ProcessHandle> processes =
        parents.stream()
            .flatMap(parent -> Stream.concat(Stream.of(parent), parent.descendants()))
            .toList();
    freeze(processes);
    if (partlyWrittenBack) {
      syncEverySecondRecentFile();
    }
    shutDown();
    processes.forEach(ProcessHandle::destroyForcibly);
    await("the processes to release the disk").until(() -> shell("umount disk").exitCode() == 0);
    CommandOutput mounted = shell(MOUNT);
    assertThat(mounted.exitCode()).as(mounted.text()).isZero();
  }

  /** Sends SIGSTOP. */
  void freeze(List<ProcessHandle> processes) {
    shell("kill -STOP" + processes.stream().map(process -> " " + process.pid()).collect(joining()));
  }

  private void syncEverySecondRecentFile() throws IOException {
    List<String> files =
        shell("find disk -type f -newermt '-5 seconds' 2>/dev/null").text().lines().toList();
    for (int i = 0; i < files.size(); i += 2) {
      if (Files.isRegularFile(work.resolve(files.get(i)))) {
        DurableFile.sync(work.resolve(files.get(i)));
      }
    }
  }

  private void shutDown() throws IOException {
    // Make sure that the disk is mounted, because the ioctl would otherwise shut down the machine's
    // own file system.
    assertThat(Files.getAttribute(root, "unix:dev"))
        .isNotEqualTo(Files.getAttribute(work, "unix:dev"));
    NativeLibrary libc = NativeLibrary.getInstance("c");
    int descriptor = libc.getFunction("open").invokeInt(new Object[] {root.toString(), 0});
    IntByReference flags = new IntByReference(EXT4_GOING_FLAGS_NOLOGFLUSH);
    int result =
        libc.getFunction("ioctl").invokeInt(new Object[] {descriptor, EXT4_IOC_SHUTDOWN, flags});
    libc.getFunction("close").invokeInt(new Object[] {descriptor});
    assertThat(result).as("the result of the shutdown").isZero();
  }

  /** Fills all free space. A failing fallocate keeps the blocks that it has allocated. */
  void fill() {
    shell("fallocate --length 3G disk/filler; cat /dev/zero >>disk/filler-rest");
  }

  /** Frees the space again. */
  void empty() {
    shell("rm disk/filler disk/filler-rest");
  }

  private CommandOutput shell(String script) {
    return CommandOutput.of(
        work, RunningStack.TIMEOUT, List.of("sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; " + script));
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(onExit);
    shell("umount --lazy disk");
  }
}
