"""Sends single requests to one node."""

from __future__ import annotations

import http.client
import os
import ssl
import threading
import time
from collections.abc import Mapping
from dataclasses import dataclass
from urllib.parse import urlsplit

MAX_IDLE_CONNECTIONS = 64
# A node or a proxy closes a connection that has been idle for long.
MAX_IDLE_SECONDS = 30.0


@dataclass(frozen=True)
class Response:
    """A response with its whole body."""

    status: int
    headers: http.client.HTTPMessage
    body: bytes


class Node:
    """Keeps the connections to one node. It follows no redirect, which could send the API key to another host."""

    def __init__(self, url: str, tls: ssl.SSLContext | None) -> None:
        parts = urlsplit(url)
        self._host = parts.hostname or ""
        self._port = parts.port or (443 if parts.scheme == "https" else 80)
        self._prefix = parts.path
        self._tls = tls if parts.scheme == "https" else None
        self._lock = threading.Lock()
        self._idle: list[tuple[http.client.HTTPConnection, float]] = []
        self._process = os.getpid()

    def send(self, method: str, path: str, headers: Mapping[str, str], body: bytes | None, timeout: float) -> Response:
        """Raises OSError or HTTPException unless the whole response has come within the timeout."""
        deadline = time.monotonic() + timeout
        connection = self._take()
        try:
            connection.timeout = _left(deadline)
            if connection.sock is None:
                connection.connect()
            socket = connection.sock
            socket.settimeout(_left(deadline))
            connection.request(method, self._prefix + path, body, headers)
            socket.settimeout(_left(deadline))
            with connection.getresponse() as response:
                chunks = []
                while not response.isclosed() and response.length != 0:
                    socket.settimeout(_left(deadline))
                    chunks.append(response.read1(1 << 16))
                if response.length:
                    raise http.client.IncompleteRead(b"", response.length)
        except BaseException:
            connection.close()
            self.close()  # The other connections have probably ended too.
            raise
        self._keep(connection)
        return Response(response.status, response.headers, b"".join(chunks))

    def close(self) -> None:
        """Closes the idle connections."""
        with self._lock:
            idle, self._idle = self._idle, []
        for connection, _ in idle:
            connection.close()

    def _take(self) -> http.client.HTTPConnection:
        if self._process != os.getpid():  # A forked process must not share its parent's connections.
            self._process = os.getpid()
            self._lock = threading.Lock()
            self.close()
        with self._lock:
            while self._idle:
                connection, since = self._idle.pop()
                if time.monotonic() - since < MAX_IDLE_SECONDS:
                    return connection
                connection.close()
        if self._tls is None:
            return http.client.HTTPConnection(self._host, self._port)
        return http.client.HTTPSConnection(self._host, self._port, context=self._tls)

    def _keep(self, connection: http.client.HTTPConnection) -> None:
        with self._lock:
            if len(self._idle) < MAX_IDLE_CONNECTIONS:
                self._idle.append((connection, time.monotonic()))
                return
        connection.close()


def _left(deadline: float) -> float:
    left = deadline - time.monotonic()
    if left <= 0:
        raise TimeoutError("timed out")
    return left
