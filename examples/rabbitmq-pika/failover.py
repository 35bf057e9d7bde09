"""An application with pika that must survive the failure of the node that leads its quorum queue.

It publishes and consumes until it reads a line, and fails if a confirmed message is missing.
Inject faults with `mqsim fault` once it has printed "warm".

    mqsim serve --rabbitmq 3 &
    python failover.py 127.0.0.1:19672,127.0.0.1:19673,127.0.0.1:19674
"""
import itertools
import select
import sys
import time

import pika
from pika.adapters.blocking_connection import BlockingChannel
from pika.adapters.utils.connection_workflow import AMQPConnectorException
from pika.exceptions import AMQPError
from pika.spec import Basic

confirmed: set[bytes] = set()
received: set[bytes] = set()


def on_message(channel: BlockingChannel, method: Basic.Deliver, _: pika.BasicProperties, body: bytes) -> None:
    if not received:
        print("warm", flush=True)
    received.add(body)
    channel.basic_ack(method.delivery_tag)


def work(connection: pika.BlockingConnection) -> None:
    """Publishes and consumes until there is input, then consumes the rest. Raises an error if the node fails."""
    channel = connection.channel()
    channel.queue_declare("invoices", durable=True, arguments={"x-queue-type": "quorum"})
    channel.confirm_delivery()
    channel.basic_qos(prefetch_count=50)
    channel.basic_consume("invoices", on_message)
    while not select.select([sys.stdin], [], [], 0)[0]:
        body = f"invoice-{len(confirmed)}".encode()
        channel.basic_publish("", "invoices", body, pika.BasicProperties(delivery_mode=2), mandatory=True)
        confirmed.add(body)
        connection.sleep(0.05)
    end = time.monotonic() + 90
    while confirmed - received and time.monotonic() < end:
        connection.sleep(0.05)


for address in itertools.cycle(sys.argv[1].split(",")):
    host, port = address.rsplit(":", 1)
    node = pika.ConnectionParameters(host, int(port), heartbeat=5, client_properties={"connection_name": "invoicing"})
    try:
        with pika.BlockingConnection(node) as connection:
            work(connection)
        break
    except (AMQPError, AMQPConnectorException) as error:
        print(f"{address}: {error!r}", file=sys.stderr)
        time.sleep(1)  # the other members have elected a leader by then

print(f"{len(confirmed)} confirmed, {len(confirmed - received)} missing", file=sys.stderr)
sys.exit(bool(confirmed - received))
