"""A billing service on confluent-kafka, and its test: every accepted order must be charged exactly once.

    mqsim serve --kafka 3 --topic orders=3 --chaos --runs 100 -j 25 \\
        --worker 'billing: python3 billing.py worker' -- python3 billing.py test

The variable BUG plants a bug: commit-first, no-dedup or acks1. ../README.md has the commands that find them.
"""

import contextlib
import os
import signal
import sqlite3
import sys
import threading
import time

from confluent_kafka import Consumer, KafkaError, KafkaException, Message, Producer

BUG = os.environ.get("BUG")
CLIENT = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "log_level": 0}


def open_ledger() -> sqlite3.Connection:
    """Open the database of charges. It outlives the worker, and the test reads it."""
    ledger = sqlite3.connect(os.path.join(os.environ["MQSIM_TMPDIR"], "ledger.db"), timeout=300, isolation_level=None)
    ledger.execute("PRAGMA synchronous = OFF")  # the process crashes, but not its machine
    ledger.execute("CREATE TABLE IF NOT EXISTS charges (id BLOB)")
    return ledger


def charges(ledger: sqlite3.Connection) -> dict[bytes, int]:
    return dict(ledger.execute("SELECT id, count(*) FROM charges GROUP BY id"))


def commit(consumer: Consumer) -> None:
    with contextlib.suppress(KafkaException):  # the record comes again
        consumer.commit(asynchronous=False)


def work() -> None:
    """Charge orders until SIGTERM."""
    stopping, ledger = threading.Event(), open_ledger()
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())
    consumer = Consumer({**CLIENT, "group.id": "billing", "session.timeout.ms": 10_000,
                         "enable.auto.commit": False, "auto.offset.reset": "earliest"})
    consumer.subscribe(["orders"])
    while not stopping.is_set():
        order = consumer.poll(0.5)
        if order is None or order.error():
            continue
        if BUG == "commit-first":
            commit(consumer)
        time.sleep(0.05)  # the payment provider
        if BUG == "no-dedup" or order.value() not in charges(ledger):
            ledger.execute("INSERT INTO charges VALUES (?)", [order.value()])
        if BUG != "commit-first":
            commit(consumer)
    consumer.close()


def test() -> None:
    """Place orders for 30 seconds, wait for the worker, and check its charges."""
    accepted: list[Message] = []

    def on_delivery(error: KafkaError | None, order: Message) -> None:
        if error is None:
            accepted.append(order)

    producer = Producer({**CLIENT, "client.id": "shop", "acks": 1 if BUG == "acks1" else "all"})
    for i in range(120):
        producer.produce("orders", b"order-%d" % i, on_delivery=on_delivery)
        producer.poll(0)
        time.sleep(0.25)
    producer.flush()

    # The worker has caught up when it has charged the last order of every partition.
    ledger, deadline = open_ledger(), time.monotonic() + 300
    last = {order.partition(): order.value() for order in accepted}
    while set(last.values()) - set(charges(ledger)) and time.monotonic() < deadline:
        time.sleep(0.5)
    charged = charges(ledger)
    never, twice = sum(order.value() not in charged for order in accepted), sum(n > 1 for n in charged.values())
    print(f"accepted {len(accepted)}, never charged {never}, charged twice {twice}")
    sys.exit(1 if never or twice else 0)


if __name__ == "__main__":
    {"worker": work, "test": test}[sys.argv[1]]()
