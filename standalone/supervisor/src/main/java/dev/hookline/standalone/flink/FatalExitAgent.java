package dev.hookline.standalone.flink;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.invoke.MethodHandles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * A Java agent that lets a Flink process exit after a fatal error, so that its supervisor restarts
 * it. Flink 2.2 first calls {@code System.setSecurityManager(null)}, which always throws on Java
 * 25, and so leaves a process that neither works nor ends. The agent removes that one call.
 *
 * <p>The agent's jar has only this class, so it may use nothing but the JDK.
 */
public final class FatalExitAgent {
  private static final String PACKAGE = "org.apache.flink.core.security";

  private FatalExitAgent() {}

  /** Writes the jar for {@code -javaagent}. */
  static void writeJar(Path jar) throws IOException {
    String name = FatalExitAgent.class.getName();
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", name);
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      out.putNextEntry(new JarEntry(fileOf(name)));
      out.write(bytesOf(name));
    }
  }

  /** Defines the corrected class, before Flink can load the original. */
  public static void premain(String options) throws IOException, ReflectiveOperationException {
    ClassFile classFile = ClassFile.of();
    byte[] corrected =
        classFile.transformClass(
            classFile.parse(bytesOf(PACKAGE + ".FlinkSecurityManager")),
            ClassTransform.transformingMethodBodies(
                method -> method.methodName().equalsString("forceProcessExit"),
                FatalExitAgent::skipSetSecurityManager));
    Class<?> ofSamePackage = Class.forName(PACKAGE + ".UserSystemExitException");
    MethodHandles.privateLookupIn(ofSamePackage, MethodHandles.lookup()).defineClass(corrected);
  }

  private static void skipSetSecurityManager(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeInstruction call
        && call.name().equalsString("setSecurityManager")) {
      code.pop();
    } else {
      code.with(element);
    }
  }

  private static byte[] bytesOf(String className) throws IOException {
    try (InputStream in = FatalExitAgent.class.getResourceAsStream("/" + fileOf(className))) {
      return in.readAllBytes();
    }
  }

  private static String fileOf(String className) {
    return className.replace('.', '/') + ".class";
  }
}
