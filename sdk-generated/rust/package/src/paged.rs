use std::fmt;
use std::pin::Pin;
use std::task::{Context, Poll};

use futures_core::stream::{BoxStream, Stream};
use futures_util::{StreamExt, TryStreamExt, stream};

use crate::Error;

/// The items of a list, or its pages, as a [`Stream`] that asks for a page only when it gets there. An error is the last thing that it gives.
#[must_use = "no page is asked for until the stream is polled"]
pub struct Paged<T>(BoxStream<'static, Result<T, Error>>);

impl<T: Send + 'static> Paged<T> {
    pub(crate) fn new(pages: impl Stream<Item = Result<T, Error>> + Send + 'static) -> Self {
        Self(pages.fuse().boxed())
    }

    pub(crate) fn items<I: Send + 'static>(self, of: fn(T) -> Vec<I>) -> Paged<I> {
        Paged::new(self.map_ok(move |page| stream::iter(of(page)).map(Ok)).try_flatten())
    }

    /// The next one, `None` after the last: as `TryStreamExt` has it, with no crate to add for it.
    ///
    /// # Errors
    ///
    /// Those of the call for a page.
    pub async fn try_next(&mut self) -> Result<Option<T>, Error> {
        self.0.next().await.transpose()
    }
}

impl<T> Stream for Paged<T> {
    type Item = Result<T, Error>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        self.0.as_mut().poll_next(context)
    }
}

impl<T> fmt::Debug for Paged<T> {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.debug_struct("Paged").finish_non_exhaustive()
    }
}
