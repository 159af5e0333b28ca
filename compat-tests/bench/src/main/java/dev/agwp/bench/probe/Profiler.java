package dev.agwp.bench.probe;

import com.sun.tools.attach.AgentInitializationException;
import com.sun.tools.attach.AgentLoadException;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import dev.agwp.bench.measure.Contender;
import dev.agwp.bench.measure.Folders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** async-profiler in a server or worker: looks each millisecond of processor time where that goes, the JVM's own threads and the kernel included. */
final class Profiler {
  private static final String START = "start,event=cpu,interval=1ms";

  private final Path library;
  private final long pid;

  private Profiler(Path library, long pid) {
    this.library = library;
    this.pid = pid;
  }

  static Profiler of(long pid) throws IOException {
    Path library = Folders.TARGET.resolve("libasyncProfiler.so");
    try (InputStream packed = Profiler.class.getResourceAsStream("/" + platform() + "/" + library.getFileName())) {
      if (packed == null) {
        throw new Contender.NotOffered("async-profiler does not know this platform");
      }
      Files.copy(packed, library, StandardCopyOption.REPLACE_EXISTING);
    }
    return new Profiler(library, pid);
  }

  private static String platform() {
    if (System.getProperty("os.name").startsWith("Mac")) {
      return "macos";
    }
    return System.getProperty("os.arch").equals("aarch64") ? "linux-arm64" : "linux-x64";
  }

  void start() throws IOException {
    tell(START);
  }

  /** Leaves a line for each stack in this file: its frames, the outermost first, and how often it was seen. */
  void stop(Path stacks) throws IOException {
    tell("stop,collapsed,file=" + stacks);
  }

  private void tell(String command) throws IOException {
    try {
      VirtualMachine jvm = VirtualMachine.attach(Long.toString(pid));
      try {
        jvm.loadAgentPath(library.toString(), command);
      } finally {
        jvm.detach();
      }
    } catch (AttachNotSupportedException | AgentLoadException | AgentInitializationException refused) {
      throw new IOException("async-profiler did not " + command, refused);
    }
  }
}
