"""Sends a message to one broker and prints the addresses that it advertises: clients.py kafka|rabbitmq|rocketmq HOST:PORT"""

import json
import socket
import struct
import sys
from typing import Any

import confluent_kafka
import pika


def kafka(address: str) -> list[str]:
    producer = confluent_kafka.Producer({"bootstrap.servers": address, "broker.address.family": "v4"})
    brokers = producer.list_topics(timeout=30).brokers.values()
    errors: list[object] = []
    for partition in range(3):  # their leaders differ
        producer.produce("orders", b"order", partition=partition, on_delivery=lambda error, _: errors.append(error))
    producer.flush(60)
    assert errors == [None] * 3, errors
    return [f"{broker.host}:{broker.port}" for broker in brokers]


def rabbitmq(address: str) -> list[str]:
    with pika.BlockingConnection(pika.URLParameters(f"amqp://{address}")) as connection:
        channel = connection.channel()
        channel.queue_declare("orders", durable=True)
        channel.confirm_delivery()
        channel.basic_publish("", "orders", b"order")
    return []  # AMQP advertises nothing


def remoting(address: str, code: int, fields: dict[str, str], body: bytes = b"") -> bytes:
    host, _, port = address.rpartition(":")
    header = json.dumps({"code": code, "language": "JAVA", "version": 0, "opaque": 1, "flag": 0, "extFields": fields}).encode()
    with socket.create_connection((host, int(port)), timeout=30) as s, s.makefile("rb") as responses:
        s.sendall(struct.pack(">II", 4 + len(header) + len(body), len(header)) + header + body)
        size, header_size = struct.unpack(">II", responses.read(8))
        response = json.loads(responses.read(header_size))
        assert response["code"] == 0, response
        return responses.read(size - 4 - header_size)


def rocketmq(address: str) -> list[str]:
    get_route, send_message = 105, 10
    route: dict[str, Any] = json.loads(remoting(address, get_route, {"topic": "orders"}))
    addresses = route["brokerDatas"][0]["brokerAddrs"]
    remoting(addresses["0"], send_message, {"producerGroup": "shop", "topic": "orders", "queueId": "0", "properties": ""}, b"order")
    return list(addresses.values())


if __name__ == "__main__":
    print(*sorted({"kafka": kafka, "rabbitmq": rabbitmq, "rocketmq": rocketmq}[sys.argv[1]](sys.argv[2])))
