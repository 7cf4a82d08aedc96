"""The equipment side of a host link: SEMI E5 items over HSMS-SS (SEMI E37.1).

L maps to list, A to str, B to bytes and BOOLEAN to bool. Numbers decode to int or float, and arrays to tuples.
To send a number, wrap it in U1, U4 or F4. None represents an empty body."""
import asyncio
import contextlib
import struct
import sys
from collections.abc import Callable
from typing import Any

Item = Any
LARGEST_MESSAGE = 1 << 20
DEEPEST_LIST = 16
T5_S = 0.2
T7_S, T8_S = 10, 5
NUMBERS = {0o30: "q", 0o31: "b", 0o32: "h", 0o34: "i", 0o40: "d", 0o44: "f", 0o50: "Q", 0o51: "B", 0o52: "H", 0o54: "I"}


class U1(int):
    code = 0o51


class U4(int):
    code = 0o54


class F4(float):
    code = 0o44


class BadItem(Exception):
    """The message body is not a valid item."""


def encode(item: Item) -> bytes:
    if item is None:
        return b""
    if isinstance(item, list):
        return head(0, len(item)) + b"".join(map(encode, item))
    if isinstance(item, bool):
        return head(0o11, 1) + bytes([item])
    code, body = (0o10, item) if isinstance(item, bytes) else (0o20, item.encode()) if isinstance(item, str) \
        else (item.code, struct.pack(">" + NUMBERS[item.code], item))
    return head(code, len(body)) + body


def head(code: int, length: int) -> bytes:
    size = max(1, (length.bit_length() + 7) // 8)
    return bytes([code << 2 | size]) + length.to_bytes(size, "big")


def decode(text: bytes) -> Item:
    if not text:
        return None
    item, end = decode_at(text, 0, 0)
    if end != len(text):
        raise BadItem
    return item


def decode_at(text: bytes, at: int, depth: int) -> tuple[Item, int]:
    """Returns the item at offset `at`, and its end offset."""
    if at >= len(text) or not text[at] & 3 or depth > DEEPEST_LIST:
        raise BadItem
    code, begin = text[at] >> 2, at + 1 + (text[at] & 3)
    length = int.from_bytes(text[at + 1:begin], "big")
    if length > len(text) - begin:
        raise BadItem
    if code == 0:
        items = []
        for _ in range(length):
            item, begin = decode_at(text, begin, depth + 1)
            items.append(item)
        return items, begin
    return value_of(code, text[begin:begin + length]), begin + length


def value_of(code: int, body: bytes) -> Item:
    if code == 0o10:
        return body
    if code == 0o20:
        return body.decode(errors="replace")
    if code == 0o11:
        return any(body)
    if code not in NUMBERS or len(body) % struct.calcsize(NUMBERS[code]):
        raise BadItem
    numbers = struct.unpack(f">{len(body) // struct.calcsize(NUMBERS[code])}{NUMBERS[code]}", body)
    return numbers[0] if len(numbers) == 1 else numbers


class NoSuchStream(Exception):
    """S9F3"""


class NoSuchFunction(Exception):
    """S9F5"""


class Aborted(Exception):
    """SxF0: the transaction is aborted."""


class Link:
    """Serves one host at a time, and refuses a second one. `answer` gives the reply's item, or raises one of the above."""

    def __init__(self, device: int, answer: Callable[[int, int, Item], Item]):
        self.device, self.answer = device, answer
        self.host: asyncio.StreamWriter | None = None
        self.last_system = 0

    async def listen(self, port: int) -> int:
        """Returns the port; 0 chooses a free one."""
        self.server = await asyncio.start_server(self.serve, "127.0.0.1", port)
        return int(self.server.sockets[0].getsockname()[1])

    async def connect(self, port: int) -> None:
        """Acts as the active side of HSMS, and reconnects whenever the connection closes. Never returns."""
        while True:
            with contextlib.suppress(OSError):
                reader, host = await asyncio.open_connection("127.0.0.1", port)
                self.write(host, 0xFFFF, 0, 0, 1, 0)  # Select.req
                await self.serve(reader, host)
            await asyncio.sleep(T5_S)

    def send(self, stream: int, function: int, item: Item, wants_reply: bool = False) -> None:
        """Sends a message, or drops it if no host is connected."""
        if self.host:
            self.last_system += 1
            self.write(self.host, self.device, stream | wants_reply << 7, function, 0, self.last_system, encode(item))

    @staticmethod
    def write(host: asyncio.StreamWriter, session: int, two: int, three: int, kind: int, system: int, text: bytes = b"") -> None:
        host.write(struct.pack(">IHBBBBI", 10 + len(text), session, two, three, 0, kind, system) + text)

    async def serve(self, reader: asyncio.StreamReader, host: asyncio.StreamWriter) -> None:
        with contextlib.suppress(OSError, EOFError, TimeoutError, asyncio.TimeoutError):
            while self.take(*await self.read(reader, host), host):
                await host.drain()
        if self.host is host:
            self.host = None
        host.close()

    async def read(self, reader: asyncio.StreamReader, host: asyncio.StreamWriter) -> tuple[bytes, bytes]:
        """Reads a message header and body. Applies the timeouts for selection (T7) and for a partial message (T8)."""
        size = await asyncio.wait_for(reader.readexactly(4), None if self.host is host else T7_S)
        length = int.from_bytes(size, "big")
        if not 10 <= length <= LARGEST_MESSAGE:
            raise EOFError
        message = await asyncio.wait_for(reader.readexactly(length), T8_S)
        return message[:10], message[10:]

    def take(self, header: bytes, text: bytes, host: asyncio.StreamWriter) -> bool:
        """Handles a message. Returns False if the connection should close."""
        _, _, three, presentation, kind, system = struct.unpack(">HBBBBI", header)
        if presentation:
            self.write(host, 0xFFFF, presentation, 2, 7, system)
        elif kind == 1:  # Select.req
            status = 3 if self.host not in (None, host) else 1 if self.host else 0
            self.host = self.host or host
            self.write(host, 0xFFFF, 0, status, 2, system)
            return status < 3
        elif kind == 2 and three == 0:  # Select.rsp
            self.host = host
            print("connected", flush=True)
        elif kind == 5:  # Linktest.req
            self.write(host, 0xFFFF, 0, 0, 6, system)
        elif kind == 0 and self.host is not host:
            self.write(host, 0xFFFF, 0, 4, 7, system)
            return False
        elif kind == 0 and three % 2:
            self.reply(header, text, host)
        elif kind not in (0, 6, 7, 9):
            self.write(host, 0xFFFF, kind, 1, 7, system)
        return kind != 9  # Separate.req

    def reply(self, header: bytes, text: bytes, host: asyncio.StreamWriter) -> None:
        session, two, function, _, _, system = struct.unpack(">HBBBBI", header)
        stream, wants_reply = two & 0x7F, two >> 7
        if session != self.device:
            return self.send(9, 1, header)
        try:
            said = function + 1, encode(self.answer(stream, function, decode(text)))
        except Aborted:
            said = 0, b""
        except NoSuchStream:
            return self.send(9, 3, header)
        except NoSuchFunction:
            return self.send(9, 5, header)
        except (BadItem, AttributeError, LookupError, TypeError, ValueError) as fault:  # the body does not conform to SEMI E5
            print(f"S{stream}F{function} {text.hex()}: {fault!r}", file=sys.stderr, flush=True)
            return self.send(9, 7, header)
        if wants_reply:
            self.write(host, self.device, stream, said[0], 0, system, said[1])
        return None
