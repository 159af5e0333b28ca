package dev.agwp.compat.faults.cluster;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Has a JVM go by a wrong clock, with its libraries and the JDK: a process cannot be given another clock than its machine has. */
public final class ClockAgent implements ClassFileTransformer {
  private static final String WRONG = WrongClock.class.getName().replace('.', '/');
  private static final String MILLIS = "currentTimeMillis";
  private static final String INSTANT = "currentInstant";
  private static final Set<String> REPLACED =
      Set.of("java/lang/System.currentTimeMillis()J", "java/util/concurrent/locks/LockSupport.parkUntil(J)V");

  private ClockAgent() {}

  /** What a JVM needs to be given the agent: the classes of the JDK see no others. Not in the manifest, with which no archive of classes is used. */
  public static String bootClassPath() {
    return "-Xbootclasspath/a:" + Packed.JAR + File.pathSeparator + ClassReader.class.getProtectionDomain().getCodeSource().getLocation().getPath();
  }

  /** The option of a JVM whose clock is so far ahead of that of its machine, or behind. */
  public static String option(Duration ahead) {
    return "-javaagent:" + Packed.JAR + "=" + ahead.toMillis();
  }

  /** Called by the JVM before {@code main}. */
  public static void premain(String aheadMs, Instrumentation jvm) throws UnmodifiableClassException, ClassNotFoundException {
    Instant right = Instant.now();
    WrongClock.setAhead(Long.parseLong(aheadMs));
    jvm.addTransformer(new ClockAgent(), true);
    // Those that were there before; all others come by.
    jvm.retransformClasses(Date.class, Clock.class, Class.forName("java.time.Clock$SystemClock"));
    if (Math.abs(right.until(Instant.now(), ChronoUnit.MILLIS)) < Math.abs(Long.parseLong(aheadMs)) / 2) {
      throw new IllegalStateException("this JVM goes by the right clock all the same");
    }
  }

  @Override
  public byte[] transform(ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] bytes) {
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    if (WRONG.equals(name) || !text.contains(MILLIS) && !text.contains(INSTANT)) {
      return null;
    }
    ClassReader reader = new ClassReader(bytes);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(new InClass(writer), 0);
    return writer.toByteArray();
  }

  /** The agent as a jar, which lasts as long as this JVM. */
  private static final class Packed {
    private static final Path JAR = pack();

    private static Path pack() {
      try {
        Path jar = Files.createTempFile("clock-agent", ".jar");
        jar.toFile().deleteOnExit();
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", ClockAgent.class.getName());
        manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
        try (OutputStream file = Files.newOutputStream(jar); JarOutputStream entries = new JarOutputStream(file, manifest)) {
          for (Class<?> type : List.of(ClockAgent.class, InClass.class, InMethod.class, WrongClock.class)) {
            String name = type.getName().replace('.', '/') + ".class";
            entries.putNextEntry(new ZipEntry(name));
            try (InputStream bytes = type.getClassLoader().getResourceAsStream(name)) {
              bytes.transferTo(entries);
            }
          }
        }
        return jar;
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }

  private static final class InClass extends ClassVisitor {
    private InClass(ClassVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] exceptions) {
      return new InMethod(super.visitMethod(access, name, descriptor, signature, exceptions), name.equals(INSTANT));
    }
  }

  private static final class InMethod extends MethodVisitor {
    /** In the one that reads the clock to the nanosecond, past the other. */
    private final boolean givesInstant;

    private InMethod(MethodVisitor next, boolean givesInstant) {
      super(Opcodes.ASM9, next);
      this.givesInstant = givesInstant;
    }

    @Override
    public void visitMethodInsn(int code, String owner, String name, String descriptor, boolean isInterface) {
      super.visitMethodInsn(code, REPLACED.contains(owner + "." + name + descriptor) ? WRONG : owner, name, descriptor, isInterface);
    }

    @Override
    public void visitInsn(int code) {
      if (givesInstant && code == Opcodes.ARETURN) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, WRONG, "moved", "(Ljava/time/Instant;)Ljava/time/Instant;", false);
      }
      super.visitInsn(code);
    }
  }
}
