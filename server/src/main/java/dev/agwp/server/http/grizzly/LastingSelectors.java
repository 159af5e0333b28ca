package dev.agwp.server.http.grizzly;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.Set;
import org.glassfish.grizzly.nio.DefaultSelectorHandler;
import org.glassfish.grizzly.nio.SelectorRunner;

/**
 * Keeps each selector for as long as the server listens. Grizzly replaces one that is woken a thousand times in a row with nothing to read, for a
 * fault of old kernels. But so it is woken when a thousand waiting calls are answered, and the one it drops stays in memory with all its connections.
 */
class LastingSelectors extends DefaultSelectorHandler {
  @Override
  public Set<SelectionKey> select(SelectorRunner runner) throws IOException {
    Selector selector = runner.getSelector();
    if (runner.getPostponedTasks().isEmpty()) {
      selector.select(selectTimeout);
    } else {
      selector.selectNow();
    }
    return selector.selectedKeys();
  }
}
