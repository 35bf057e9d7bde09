import com.rabbitmq.client.ConfirmCallback;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.IntStream;

/** RabbitMQ's Java client, with confirms. A producer takes the queues in turn. A consumer has a channel for each, and acknowledges a burst at a time. */
class RabbitLoad extends Load {
    public static void main(String[] args) throws Exception { new RabbitLoad().serve(); }

    private Connection connect(String host) throws Exception {
        var factory = new ConnectionFactory();
        factory.setHost(host);
        factory.setAutomaticRecoveryEnabled(false);
        if (shape.is("tls")) factory.useSslProtocol("TLSv1.3");
        return factory.newConnection();
    }

    /** Connects the clients to the nodes in turn. */
    private Connection connect(int client) throws Exception {
        var connection = connect(shape.list("contacts").get(client % shape.list("contacts").size()));
        opened.push(connection::abort);
        return connection;
    }

    /** A policy matches the names of mirrored queues. */
    private List<String> nameQueues() {
        return IntStream.range(0, shape.list("replicas").size()).mapToObj(i -> shape.get("queue") + "-" + shape.get("topic") + "-" + i).toList();
    }

    @Override
    void create() throws Exception {
        String kind = shape.get("queue"), type = kind.equals("quorum") || kind.equals("stream") ? kind : "classic";
        var queues = nameQueues();
        for (int i = 0; i < queues.size(); i++) {
            try (var home = connect(shape.list("replicas").get(i).split(" ")[0])) {
                home.createChannel().queueDeclare(queues.get(i), true, false, false, Map.of("x-queue-type", type));
            }
        }

        var channel = connect(0).createChannel();
        opened.push(() -> { for (String queue : queues) channel.queueDelete(queue); });
    }

    @Override
    Sender openProducer(int index) throws Exception {
        var channel = connect(index).createChannel();
        var unconfirmed = new ConcurrentSkipListMap<Long, Outcome>();
        channel.confirmSelect();
        channel.addConfirmListener(settle(unconfirmed, true), settle(unconfirmed, false));

        var queues = nameQueues();
        boolean isTransient = shape.is("transient") || shape.get("queue").equals("transient");
        var properties = isTransient ? MessageProperties.MINIMAL_BASIC : MessageProperties.MINIMAL_PERSISTENT_BASIC;
        return (messages, outcome) -> {
            for (int i = 0; i < messages; i++) {
                long tag = channel.getNextPublishSeqNo();
                unconfirmed.put(tag, outcome);
                channel.basicPublish("", queues.get((int) (tag % queues.size())), properties, body);
            }
        };
    }

    private static ConfirmCallback settle(NavigableMap<Long, Outcome> unconfirmed, boolean ok) {
        return (tag, multiple) -> {
            var settled = unconfirmed.subMap(multiple ? 0 : tag, true, tag, true);
            for (var first = settled.pollFirstEntry(); first != null; first = settled.pollFirstEntry()) first.getValue().report(1, ok);
        };
    }

    @Override
    void openConsumers(int count) throws Exception {
        int burst = shape.number("burst");
        for (int i = 0; i < count; i++) {
            var connection = connect(i);
            for (String queue : nameQueues()) {
                var channel = connection.createChannel();
                channel.basicQos(shape.number("prefetch"));
                channel.basicConsume(queue, (consumer, delivery) -> {
                    delivered.increment();
                    long tag = delivery.getEnvelope().getDeliveryTag();
                    if (tag % burst == 0 && channel.isOpen()) channel.basicAck(tag, burst > 1);
                }, consumer -> {});
            }
        }
    }
}
