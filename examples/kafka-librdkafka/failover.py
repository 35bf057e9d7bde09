"""An application with librdkafka, by Confluent's client for Python, that must survive broker failures.

It produces and consumes until it reads a line, and fails if a send failed or a record is missing.
Inject faults with `mqsim fault` once it has printed "warm".

    mqsim serve --kafka 3 &
    python failover.py 127.0.0.1:19092
"""

import select
import sys
import time

from confluent_kafka import Consumer, KafkaError, Message, Producer
from confluent_kafka.admin import AdminClient, NewTopic

servers = {"bootstrap.servers": sys.argv[1]}
acked: set[bytes] = set()
received: set[bytes] = set()


def on_delivery(error: KafkaError | None, message: Message) -> None:
    if error:
        print(error, file=sys.stderr)
    else:
        acked.add(message.value())


def poll(consumer: Consumer) -> None:
    for message in consumer.consume(500, 0.05):
        if message.error():
            print(message.error(), file=sys.stderr)
            continue
        if not received:
            print("warm", flush=True)
        received.add(message.value())


admin = AdminClient(servers)
admin.create_topics([NewTopic("invoices", 1, 3)])["invoices"].result(60)
producer = Producer({**servers, "client.id": "invoicing", "enable.idempotence": True})
consumer = Consumer({**servers, "client.id": "ledger", "group.id": "ledger", "auto.offset.reset": "earliest"})
consumer.subscribe(["invoices"])

sent = 0
while not select.select([sys.stdin], [], [], 0)[0]:
    producer.produce("invoices", f"invoice-{sent}".encode(), on_delivery=on_delivery)
    sent += 1
    producer.poll(0)
    poll(consumer)
producer.flush(60)
end = time.monotonic() + 90
while acked - received and time.monotonic() < end:
    poll(consumer)
consumer.close()

print(f"{sent} sent, {len(acked)} acknowledged, {len(received)} received", file=sys.stderr)
sys.exit(len(acked) != sent or received != acked)
