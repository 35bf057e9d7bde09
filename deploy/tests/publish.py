"""Forwards local ports to a container, as Docker does for published ports: publish.py CONTAINER LOCAL_PORT:PORT ..."""

import asyncio
import contextlib
import functools
import sys


async def copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with contextlib.closing(writer):
        while data := await reader.read(1 << 16):
            writer.write(data)


async def forward(port: str, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    responses, requests = await asyncio.open_connection(sys.argv[1], port)
    await asyncio.gather(copy(reader, requests), copy(responses, writer), return_exceptions=True)


async def main() -> None:
    for local, port in (pair.split(":") for pair in sys.argv[2:]):
        await asyncio.start_server(functools.partial(forward, port), "127.0.0.1", local)
    print("ready", flush=True)
    await asyncio.Event().wait()


asyncio.run(main())
