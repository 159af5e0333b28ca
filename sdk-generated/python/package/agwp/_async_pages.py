"""What a list operation answers in asyncio."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, AsyncIterator, Awaitable, Callable, Generator, Generic, TypeVar, cast

from agwp._connection import Breaker

if TYPE_CHECKING:
    from agwp._message import Page

P = TypeVar("P", bound="Page")
T = TypeVar("T")


class AsyncPages(Generic[P, T]):
    """Awaited it is one page; ``async for`` gives the items of this page and of all after it, which are asked for on the way."""

    def __init__(self, run: Callable[..., Awaitable[Any]], first: Callable[[Any], P]) -> None:
        self._run = run
        self._first = first

    def __await__(self) -> Generator[Any, None, P]:
        return cast(Awaitable[P], self._run(self._first)).__await__()

    async def __aiter__(self) -> AsyncIterator[T]:
        # One for all pages: each is asked for under that of the first.
        breaker = Breaker()
        page: P = await self._run(self._first, breaker)
        # Not at the top, where making a client would wait for pydantic.
        from agwp._message import items_of, next_of

        while True:
            for item in items_of(page):
                yield item
            ask = next_of(page)
            if ask is None:
                return
            page = await self._asked(ask, breaker)

    def _asked(self, ask: Callable[[], Page], breaker: Breaker) -> Awaitable[P]:
        def work(_: object) -> Page:
            return ask()

        return self._run(work, breaker)
