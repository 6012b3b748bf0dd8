"""A second verifier of snapshots: python3 verify.py DIR [SALT_FILE...]

It shares no code with Coffer and needs the standard library only. It checks files, entries,
tree, openings and balances, with the exit codes of `coffer verify`. It checks no signature
and no pin: compare the root that it prints with a checkpoint that you trust.
"""
import base64
import collections
import hashlib
import hmac
import json
import pathlib
import struct
import sys

TREE, CHAIN, ACCOUNTS, DAMAGED = 3, 4, 5, 7
Entry = collections.namedtuple("Entry", "magic index time salt length kind prev commit chain")


def need(claim, code, what):
    if not claim:
        print("refused:", what)
        sys.exit(code)


def sha(*parts):
    return hashlib.sha256(b"".join(parts)).digest()


def mac(key, message):
    return hmac.digest(key, message, "sha256")


def merkle(leaves):
    """RFC 6962, section 2.1."""
    if len(leaves) < 2:
        return sha(b"\0", leaves[0]) if leaves else sha()
    split = 1 << (len(leaves) - 1).bit_length() - 1
    return sha(b"\1", merkle(leaves[:split]), merkle(leaves[split:]))


def root(leaves):
    return base64.b64encode(merkle(leaves)).decode()


def read_manifest(folder):
    manifest = collections.defaultdict(list)
    for line in (folder / "manifest").read_text("utf-8").split("\n\n")[0].split("\n"):
        name, *words = line.split(" ")
        manifest[name].append(words)
    for path, length, digest in manifest["file"]:
        content = (folder / path).read_bytes()
        need((len(content), sha(content).hex()) == (int(length), digest), DAMAGED, path)
    return manifest


def read_tiles(folder, size, prefix):
    """Yields the items of all tiles, each of which follows its length in `prefix` bytes."""
    for first in range(0, size, 256):
        *high, low = (group.zfill(3) for group in f"{first // 256:,}".split(","))
        partial = f".p/{size - first}" if size - first < 256 else ""
        tile = folder.joinpath(*("x" + group for group in high), low + partial).read_bytes()
        while tile:
            end = prefix + int.from_bytes(tile[:prefix], "big")
            need(end <= len(tile), DAMAGED, f"tile of entry {first}")
            yield tile[prefix:end]
            tile = tile[end:]


def follow_chain(manifest, entries, openings, salts):
    """Yields the kind and the payload of each entry, None for an erased one."""
    prev, time, salt = sha(b"vnx/genesis/v1\n", manifest["ledger"][0][0].encode(), b"\n"), 0, None
    for index, (raw, opening) in enumerate(zip(entries, openings)):
        entry = Entry(*struct.unpack(f">4sQQ4sB{raw[24]}s32s32s32s", raw))
        need((entry.magic, entry.index, entry.prev) == (b"vnx1", index, prev), CHAIN, f"link {index}")
        need(entry.time > time and salt in (None, entry.salt), CHAIN, f"time or salt {index}")
        need(not opening or sha(b"vnx/payload/v1\n", opening) == entry.commit, CHAIN, f"opening {index}")
        need(entry.salt not in salts or mac(salts[entry.salt], raw[:-32]) == entry.chain, CHAIN, f"keyed hash {index}")
        payload = json.loads(opening[16:]) if opening else None
        prev, time, salt = entry.chain, entry.time, entry.salt
        if entry.kind == b"salt-rotate":
            salt = payload and bytes.fromhex(payload["saltId"])
        yield entry.kind, payload
    need(prev.hex() == manifest["head"][0][0], CHAIN, "head")


def balance_leaves(key, balances):
    leaves = []
    for (currency, account), amount in sorted(balances.items()):
        if amount:
            line = {"account": account, "amount": amount if abs(amount) < 2**53 else str(amount), "currency": currency}
            blind = mac(key, f"{currency}\0{account}".encode())[:16]
            leaves.append(blind + json.dumps(line, separators=(",", ":"), ensure_ascii=False).encode())
    return leaves


def read_balances(folder, manifest, key):
    lines = (folder / "balances.jsonl").read_bytes().splitlines()
    balances = collections.Counter({(b["currency"], b["account"]): int(b["amount"]) for b in map(json.loads, lines)})
    leaves = balance_leaves(key, balances)
    need([leaf[16:] for leaf in leaves] == lines, ACCOUNTS, "lines of balances")
    need([[str(len(leaves)), root(leaves)]] == manifest["balances"], ACCOUNTS, "root of balances")
    totals = collections.defaultdict(lambda: [0, 0])
    for (currency, _), amount in balances.items():
        totals[currency][amount < 0] += amount
    need([[c, str(plus), str(minus)] for c, (plus, minus) in totals.items()] == manifest["total"], ACCOUNTS, "totals")
    need(not any(map(sum, totals.values())), ACCOUNTS, "sum of balances")
    return balances


def replay(facts, balances, key):
    """Takes postings back, the newest first, past every seal down to nothing or to an erased opening."""
    seals, sealed = collections.defaultdict(list), False
    for index, (kind, payload) in reversed(list(enumerate(facts))):
        if payload is None:
            return need(sealed, ACCOUNTS, f"no seal covers erased entry {index}")
        sums = collections.Counter()
        for account, amount, *own in payload.get("postings", []):
            currency = own[0] if own else payload["currency"]
            sums[currency] += int(amount)
            balances[currency, account] -= int(amount)
        need(not any(sums.values()), ACCOUNTS, f"postings {index}")
        if kind == b"seal":
            seals[payload["meta"]["size"]].append(payload["meta"])
        for seal in seals.pop(index, []):
            leaves, sealed = balance_leaves(key, balances), True
            need((len(leaves), root(leaves)) == (seal["balances"], seal["root"]), ACCOUNTS, f"seal of size {index}")
    need(not any(balances.values()), ACCOUNTS, "balances do not follow from the postings")


def main(folder, *salt_files):
    secrets = [file.read_bytes().removesuffix(b"\n") for file in salt_files]
    salts = {mac(secret, b"vnx/salt-id/v1\n")[:4]: secret for secret in secrets}
    manifest = read_manifest(folder)
    tree = (folder / "checkpoint").read_text("utf-8").split("\n")[1:3]
    entries = list(read_tiles(folder / "tile/entries", int(tree[0]), 2))
    need([str(len(entries)), root(entries)] == tree == manifest["tree"][0], TREE, "root")
    openings = list(read_tiles(folder / "openings", len(entries), 4))
    need(len(openings) == len(entries), DAMAGED, "number of openings")
    facts = list(follow_chain(manifest, entries, openings, salts))
    key = (folder / "seal-key").read_bytes()
    replay(facts, read_balances(folder, manifest, key), key)
    print(f"verified {len(entries)} entries, {openings.count(b'')} erased, root {tree[1]}")


if __name__ == "__main__":
    main(*map(pathlib.Path, sys.argv[1:]))
