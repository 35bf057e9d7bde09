"""Serves clusters in a network namespace that stands for a container, to real clients in another one."""

import contextlib
import os
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

HERE = Path(__file__).parent
MQSIM = os.environ.get("MQSIM", "mqsim")
CONTAINER_IP = "10.77.0.2"
TOKEN = "a-token-for-this-test"


class Namespace:
    """Namespaces that last until the stack is closed."""

    def __init__(self, stack: contextlib.ExitStack, *unshare: str) -> None:
        self.stack = stack
        holder = stack.enter_context(subprocess.Popen([*unshare, "sh", "-c", "echo ready; exec cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        if not holder.stdout or not holder.stdout.readline():
            pytest.skip("this user may not create user and network namespaces")
        self.pid = str(holder.pid)
        self.enter = ["nsenter", "--target", self.pid, "--user", "--net", "--mount", "--preserve-credentials"]
        self.env = {**os.environ, "MQSIM_TOKEN": TOKEN, "no_proxy": "*", "NO_PROXY": "*"}

    def attempt(self, *command: str | Path) -> subprocess.CompletedProcess[str]:
        return subprocess.run([*self.enter, *command], env=self.env, capture_output=True, text=True, timeout=120)

    def run(self, *command: str | Path) -> str:
        done = self.attempt(*command)
        assert done.returncode == 0, done.stderr
        return done.stdout.strip()

    def start(self, *command: str | Path) -> subprocess.Popen[str]:
        process = self.stack.enter_context(subprocess.Popen([*self.enter, *command], env=self.env, stdout=subprocess.PIPE, text=True))
        self.stack.callback(process.terminate)
        return process

    def wait_for(self, *command: str) -> None:
        deadline = time.monotonic() + 60
        while (done := self.attempt(*command)).returncode:
            assert time.monotonic() < deadline, done.stderr
            time.sleep(0.2)

    def send(self, broker: str, address: str) -> str:
        return self.run(sys.executable, HERE / "clients.py", broker, address)


Network = tuple[Namespace, Namespace]


@pytest.fixture
def network(tmp_path: Path) -> Iterator[Network]:
    """A host, and a container that it knows as mqsim. Neither has a route to anything else."""
    if missing := [tool for tool in ("unshare", "nsenter", "ip") if not shutil.which(tool)]:
        pytest.skip(f"network namespaces need Linux with {', '.join(missing)}")
    with contextlib.ExitStack() as stack:
        host = Namespace(stack, "unshare", "--map-root-user", "--net", "--mount")
        container = Namespace(stack, *host.enter, "unshare", "--net")
        if (veth := host.attempt("ip", "link", "add", "eth0", "type", "veth", "peer", "name", "eth0", "netns", container.pid)).returncode:
            pytest.skip(f"cannot create a veth pair: {veth.stderr}")
        for side, ip in ((host, "10.77.0.1"), (container, CONTAINER_IP)):
            side.run("sh", "-ec", f"ip address add {ip}/24 dev eth0; ip link set eth0 up; ip link set lo up")
        (tmp_path / "hosts").write_text(f"127.0.0.1 localhost\n{CONTAINER_IP} mqsim\n")
        host.run("mount", "--bind", tmp_path / "hosts", "/etc/hosts")
        container.env["MQSIM_READY"] = str(tmp_path / "ready.json")
        yield host, container


def serve(container: Namespace, *arguments: str) -> subprocess.Popen[str]:
    process = container.start(MQSIM, "serve", "--ready-file", container.env["MQSIM_READY"], *arguments)
    container.wait_for(MQSIM, "fault", "list")
    return process


def report(process: subprocess.Popen[str]) -> str:
    process.terminate()
    output = process.communicate()[0]
    assert process.returncode == 0, output
    return output


def test_compose_file(network: Network) -> None:
    host, container = network
    services = yaml.safe_load((HERE.parent / "compose.yaml").read_text())["services"]
    ready = services["mqsim"]["environment"]["MQSIM_READY"]
    form, program, *check = services["mqsim"]["healthcheck"]["test"]
    assert (form, program) == ("CMD", "mqsim")
    assert container.attempt(MQSIM, *check).returncode != 0
    mqsim = container.start(MQSIM, *(word.replace(ready, container.env["MQSIM_READY"]) for word in services["mqsim"]["command"]))
    container.wait_for(MQSIM, *check)

    bootstrap = services["tests"]["environment"]["KAFKA_BOOTSTRAP_SERVERS"]
    assert host.send("kafka", f"{CONTAINER_IP}:19092").split() == bootstrap.split(",")
    assert "token is incorrect" in host.attempt("env", "MQSIM_TOKEN=another", MQSIM, *services["tests"]["command"]).stderr
    assert "down" in host.run(MQSIM, *services["tests"]["command"])
    container.run(MQSIM, *check)  # a killed broker does not make the container unhealthy
    assert "3 messages acknowledged" in report(mqsim)


def test_published_ports(network: Network) -> None:
    host, container = network
    brokers = ["--kafka=3", "--rabbitmq=1", "--rocketmq=1", "--topic=orders=3"]
    mqsim = serve(container, *brokers, "--listen=0.0.0.0", "--port=9000", "--advertise=localhost:29000", "--control=8000")
    proxy = host.start(sys.executable, HERE / "publish.py", CONTAINER_IP, *(f"{29000 + i}:{9000 + i}" for i in range(8)))
    assert proxy.stdout
    assert proxy.stdout.readline() == "ready\n"

    assert host.send("kafka", "127.0.0.1:29000") == "localhost:29000 localhost:29001 localhost:29002"
    host.send("rabbitmq", "127.0.0.1:29003")
    assert host.send("rocketmq", "127.0.0.1:29004") == "localhost:29006 localhost:29007"
    assert "localhost:29003" in container.run(MQSIM, "fault", "--control=127.0.0.1:8001", "list")
    assert "refused" in host.attempt(MQSIM, "fault", "--control=mqsim:8000", "list").stderr, "a port alone does not open the control endpoint"
    report(mqsim)


def test_loopback_is_the_default(network: Network) -> None:
    host, container = network
    serve(container, "--rabbitmq=1")
    container.send("rabbitmq", "127.0.0.1:19672")
    assert "AMQPConnectionError" in host.attempt(sys.executable, HERE / "clients.py", "rabbitmq", "mqsim:19672").stderr


def test_open_brokers_do_not_open_the_control_endpoint(network: Network) -> None:
    host, container = network
    serve(container, "--rabbitmq=1", "--listen=0.0.0.0", "--advertise=mqsim")
    host.send("rabbitmq", "mqsim:19672")
    control = yaml.safe_load(Path(container.env["MQSIM_READY"]).read_text())["control"]
    assert "refused" in host.attempt(MQSIM, "fault", "--control=mqsim:" + control.rpartition(":")[2], "list").stderr
