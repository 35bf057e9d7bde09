import pytest
from confluent_kafka import Producer
from pytest_mqsim import Cluster


@pytest.mark.mqsim(kafka=3, topics={"orders": 1})
def test_orders_survive_a_failover(mqsim: Cluster) -> None:
    settings = {"acks": "all"}
    producer = Producer({"bootstrap.servers": mqsim.bootstrap_servers, **settings})
    errors: list[object] = []
    for i in range(20):
        if i == 10:
            mqsim.inject("isolate leader(orders-0) duration=15s")
        producer.produce("orders", f"order-{i}", on_delivery=lambda error, _: errors.append(error))
        producer.flush(60)
    mqsim.wait_healthy()
    assert errors == [None] * 20
