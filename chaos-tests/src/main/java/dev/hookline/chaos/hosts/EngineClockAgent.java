package dev.hookline.chaos.hosts;

import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * A Java agent that makes the embedded ClickHouse follow its {@link HostClock}. ClickHouse has its
 * own {@code clock_gettime}, which calls the kernel's vDSO through a function pointer and so
 * bypasses libfaketime. The agent redirects that pointer to libfaketime.
 */
public final class EngineClockAgent {

  private static final String FUNCTION = "clock_gettime";
  private static final int RTLD_LAZY = 1;

  /**
   * Keeps ClickHouse's native library loaded, because JNA unloads a library that is no longer
   * referenced.
   */
  private static NativeLibrary loaded;

  private EngineClockAgent() {}

  /**
   * Writes the agent's jar, and returns the {@code -javaagent} option for it. The jar has only a
   * manifest, so this class must be on the class path.
   */
  static String option(Path jar, Path engine) {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", EngineClockAgent.class.getName());
    try {
      Files.createDirectories(jar.getParent());
      new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + jar, e);
    }
    return "-javaagent:" + jar + "=" + engine;
  }

  /**
   * Loads ClickHouse's native library from the given path, and makes its pointer to the vDSO's
   * {@code clock_gettime} point to libfaketime's.
   */
  public static void premain(String engine) throws IOException {
    loaded = NativeLibrary.getInstance(engine);
    NativeLibrary process = NativeLibrary.getProcess();
    Pointer vdso =
        process.getFunction("dlopen").invokePointer(new Object[] {"linux-vdso.so.1", RTLD_LAZY});
    Pointer kernel = process.getFunction("dlsym").invokePointer(new Object[] {vdso, FUNCTION});
    Pointer fake = process.getFunction(FUNCTION);
    for (String mapping : Files.readAllLines(Path.of("/proc/self/maps"))) {
      if (mapping.contains(" rw-p ") && mapping.endsWith(loaded.getFile().getName())) {
        String[] range = mapping.split("[- ]", 3);
        long start = Long.parseUnsignedLong(range[0], 16);
        replace(new Pointer(start), Long.parseUnsignedLong(range[1], 16) - start, kernel, fake);
      }
    }
  }

  private static void replace(Pointer data, long bytes, Pointer old, Pointer replacement) {
    for (long offset = 0; offset < bytes; offset += Long.BYTES) {
      if (data.getLong(offset) == Pointer.nativeValue(old)) {
        data.setPointer(offset, replacement);
      }
    }
  }
}
