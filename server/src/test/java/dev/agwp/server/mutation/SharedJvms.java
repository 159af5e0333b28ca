package dev.agwp.server.mutation;

import java.util.HashMap;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import org.pitest.boot.HotSwapAgent;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.classpath.CodeSource;
import org.pitest.mutationtest.build.MutationGrouper;
import org.pitest.mutationtest.build.MutationGrouperFactory;
import org.pitest.mutationtest.commandline.OptionsParser;
import org.pitest.mutationtest.commandline.ParseResult;
import org.pitest.mutationtest.commandline.PluginFilter;
import org.pitest.mutationtest.config.PluginServices;
import org.pitest.mutationtest.config.SettingsFactory;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.environment.EnvironmentResetPlugin;
import org.pitest.mutationtest.environment.ResetEnvironment;
import org.pitest.mutationtest.execute.CatchNewClassLoadersTransformer;
import org.pitest.mutationtest.tooling.EntryPoint;

/**
 * Has one JVM try the changes of many classes. PIT would start one for each, whose first server takes as long as fifty tests do. So the class that
 * was changed last is put back as it was, which PIT has no need to do.
 */
public final class SharedJvms implements MutationGrouperFactory, EnvironmentResetPlugin {
  private static final int CHANGES_OF_A_JVM_MAX = 100;

  /** Null while all classes are as they were built. */
  private static volatile ClassName changed;

  /** The command line of PIT, which has no option for this. */
  public static void main(String[] args) {
    PluginServices plugins = PluginServices.makeForContextLoader();
    ParseResult parsed = new OptionsParser(new PluginFilter(plugins)).parse(args);
    parsed.getErrorMessage().ifPresent(error -> {
      throw new IllegalArgumentException(error);
    });
    SettingsFactory settings = new SettingsFactory(parsed.getOptions(), plugins) {
      @Override
      public MutationGrouperFactory getMutationGrouper() {
        return new SharedJvms();
      }
    };
    new EntryPoint().execute(null, parsed.getOptions(), settings, new HashMap<>()).getError().ifPresent(error -> {
      throw new IllegalStateException(error);
    });
  }

  @Override
  public MutationGrouper makeFactory(Properties properties, CodeSource code, int threads, int unitSize) {
    return (classes, changes) -> {
      List<MutationDetails> all = List.copyOf(changes);
      long tested = all.stream().filter(change -> !change.getTestsInOrder().isEmpty()).count();
      int jvms = Math.min(all.size(), threads * (int) (1 + tested / (threads * CHANGES_OF_A_JVM_MAX)));
      return IntStream.range(0, jvms).mapToObj(jvm -> IntStream.iterate(jvm, i -> i < all.size(), i -> i + jvms).mapToObj(all::get).toList())
          .toList();
    };
  }

  @Override
  public ResetEnvironment make() {
    return next -> {
      if (!next.getDetails().getClassName().equals(changed)) {
        putBack();
      }
      changed = next.getDetails().getClassName();
    };
  }

  /** Whether a class was changed. */
  static boolean putBack() {
    ClassName name = changed;
    if (name == null) {
      return false;
    }
    changed = null;
    ClassLoader loader = SharedJvms.class.getClassLoader();
    byte[] original = new ClassloaderByteArraySource(loader).getBytes(name.asJavaName()).orElseThrow();
    // Else it would hand in the change again.
    CatchNewClassLoadersTransformer.setMutant(name.asInternalName(), original);
    try {
      if (!HotSwapAgent.hotSwap(Class.forName(name.asJavaName(), false, loader), original)) {
        throw new IllegalStateException(name + " could not be put back");
      }
      return true;
    } catch (ClassNotFoundException gone) {
      throw new IllegalStateException(gone);
    }
  }

  @Override
  public String description() {
    return "The changes of many classes in one JVM";
  }
}
