"""Checks the signature of a webhook."""

from __future__ import annotations

import base64
import hashlib
import hmac
import json
import time
from collections.abc import Iterable
from typing import Protocol, cast

from .errors import LedgerError
from .models import LedgerEvent

# How far the timestamp of a webhook may be from this machine's clock. It keeps an attacker from replaying an old webhook.
TOLERANCE_SECONDS = 300


class WebhookHeaders(Protocol):
    """The headers of a request, as a dictionary or as a web framework gives them."""

    def items(self) -> Iterable[tuple[str, str]]: ...


def verify_webhook(secret: str, headers: WebhookHeaders, body: bytes | str) -> LedgerEvent:
    """Checks the signature and the timestamp of a webhook, and returns its event.

    Pass the body exactly as it arrived. A request that fails the check raises a LedgerError with the code
    invalid_signature. An event can arrive twice, so ignore an id that you have seen.
    """
    if not isinstance(body, bytes | bytearray | str):
        raise TypeError("pass the body as it has arrived, as bytes or str, and not as parsed JSON")
    try:
        key = base64.b64decode(secret.removeprefix("whsec_"), validate=True)
    except ValueError:
        key = b""
    if not key:
        raise _refusal("the secret is not one of a webhook")
    given = {name.lower(): value for name, value in headers.items()}
    timestamp = given.get("webhook-timestamp", "")
    if not timestamp.isdecimal() or abs(time.time() - float(timestamp)) > TOLERANCE_SECONDS:
        raise _refusal("the webhook was not sent within five minutes of now")
    raw = _encode(body) if isinstance(body, str) else body
    signed = _encode(f"{given.get('webhook-id', '')}.{timestamp}.") + raw
    wanted = b"v1," + base64.b64encode(hmac.digest(key, signed, hashlib.sha256))
    if not any(hmac.compare_digest(_encode(signature), wanted) for signature in given.get("webhook-signature", "").split()):
        raise _refusal("no signature fits the body")
    return cast(LedgerEvent, json.loads(raw))


def _encode(text: str) -> bytes:
    return text.encode(errors="replace")


def _refusal(detail: str) -> LedgerError:
    return LedgerError({"code": "invalid_signature", "detail": detail})
