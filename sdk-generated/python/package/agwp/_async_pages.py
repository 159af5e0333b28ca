"""What a list operation answers in asyncio."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, AsyncIterator, Awaitable, Callable, Generator, Generic, TypeVar, cast

if TYPE_CHECKING:
    from agwp._message import Page

P = TypeVar("P", bound="Page")
T = TypeVar("T")


class AsyncPages(Generic[P, T]):
    """Awaited it is one page; ``async for`` gives the items of this page and of all after it, which are asked for on the way."""

    def __init__(self, run: Callable[[Callable[[Any], Any]], Awaitable[Any]], first: Callable[[Any], P]) -> None:
        self._run = run
        self._first = first

    def __await__(self) -> Generator[Any, None, P]:
        return cast(Awaitable[P], self._run(self._first)).__await__()

    async def __aiter__(self) -> AsyncIterator[T]:
        page = await self
        # Not at the top, where making a client would wait for pydantic.
        from agwp._message import items_of, next_of

        while True:
            for item in items_of(page):
                yield item
            ask = next_of(page)
            if ask is None:
                return
            page = await self._asked(ask)

    def _asked(self, ask: Callable[[], Page]) -> Awaitable[P]:
        return self._run(lambda _: ask())
