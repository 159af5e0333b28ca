package dev.agwp.sdk;

import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Every item of a list. Each iteration begins anew, asks for a page when its first item is needed, and throws {@link AgwpException} there
 * when that fails.
 */
@NullMarked
public final class Items<T> implements Iterable<T> {
  private final Iterable<T> pages;

  private Items(Iterable<T> pages) {
    this.pages = pages;
  }

  static <P, T> Items<T> of(Transport transport, Call<P> first, Function<P, List<T>> items, String next, String parameter) {
    return new Items<>(() -> new Iterator<T>() {
      private @Nullable Call<P> call = first;
      private Iterator<T> ofPage = Collections.emptyIterator();

      @Override
      public boolean hasNext() {
        // A search may answer an empty page that is not the last.
        while (!ofPage.hasNext() && call != null) {
          P page = transport.carry(call);
          call = call.after(page, next, parameter);
          ofPage = items.apply(page).iterator();
        }
        return ofPage.hasNext();
      }

      @Override
      public T next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        return ofPage.next();
      }
    });
  }

  @Override
  public Iterator<T> iterator() {
    return pages.iterator();
  }

  /** The items in their order; a stream that ends early asks for no more pages. */
  public Stream<T> stream() {
    return StreamSupport.stream(Spliterators.spliteratorUnknownSize(iterator(), Spliterator.ORDERED | Spliterator.NONNULL), false);
  }
}
