package dev.agwp.bench.probe;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LibrariesTest {
  private final Libraries libraries = Libraries.ofServer();

  @Test
  void a_sample_is_the_deepest_librarys_whatever_the_jdk_does_for_it() {
    libraries.add("java/lang/Thread.run;org/glassfish/jersey/Server.apply;org/apache/ibatis/Session.select;java/lang/String.hashCode 3");
    libraries.add("java/lang/Thread.run;org/glassfish/grizzly/Filter.write;java/nio/Socket.write;__write;do_syscall_64_[k] 5");

    assertThat(libraries.shares()).containsEntry("MyBatis", 37.5).containsEntry("Grizzly", 62.5).containsEntry("Jersey", 0.0);
    assertThat(libraries.samples()).isEqualTo(8);
  }

  @Test
  void threads_without_java_are_the_jvms() {
    libraries.add("start_thread;Thread::call_run;CompileBroker::compiler_thread_loop;C2Compiler::compile_method 1");
    libraries.add("java/lang/Thread.run;java/util/concurrent/ThreadPoolExecutor.getTask 1");

    assertThat(libraries.shares()).containsEntry("the JVM: garbage, compiler", 50.0).containsEntry("the JDK alone", 50.0);
  }
}
