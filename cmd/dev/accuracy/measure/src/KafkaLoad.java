import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Kafka's clients. The end of a load deletes its topic, which returns the memory. */
class KafkaLoad extends Load {
    private Admin admin;

    public static void main(String[] args) throws Exception { new KafkaLoad().serve(); }

    private Map<String, Object> configure(boolean tls) {
        var config = new HashMap<String, Object>(Map.of("bootstrap.servers", "broker-1" + (tls ? ":9094" : ":9092"), "retry.backoff.ms", 20));
        if (tls) config.putAll(Map.of("security.protocol", "SSL", "ssl.truststore.type", "PEM", "ssl.truststore.location", "../certificate.pem"));
        return config;
    }

    @Override
    void create() throws Exception {
        var assignment = new HashMap<Integer, List<Integer>>();
        for (String hosts : shape.list("replicas")) {
            assignment.put(assignment.size(), Stream.of(hosts.replace("broker-", "").split(" ")).map(Integer::valueOf).toList());
        }

        String topic = shape.get("topic");
        if (admin == null) admin = Admin.create(configure(false));
        admin.createTopics(List.of(new NewTopic(topic, assignment).configs(shape.section("topic.")))).all().get();
        opened.push(() -> delete(topic));
    }

    private void delete(String topic) throws Exception {
        try {
            admin.deleteTopics(List.of(topic)).all().get();
        } catch (ExecutionException e) { // on an overloaded machine, the client can repeat a request that has succeeded
            if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) throw e;
        }
    }

    @Override
    Sender openProducer(int index) throws Exception {
        var config = configure(shape.is("tls"));
        config.putAll(shape.section("set."));
        var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
        opened.push(producer);

        String topic = shape.get("topic");
        for (int p = 0; p < shape.list("replicas").size(); p++) producer.send(new ProducerRecord<>(topic, p, null, body));
        producer.flush(); // every leader has taken its role

        int turns = shape.number("turns"); // the partitions that get records in turn; 0: the client chooses
        return (messages, outcome) -> {
            Callback callback = (metadata, error) -> outcome.report(1, error == null);
            for (int i = 0; i < messages; i++) producer.send(new ProducerRecord<>(topic, turns == 0 ? null : i % turns, null, body), callback);
        };
    }

    @Override
    void openConsumers(int count) {
        int all = shape.list("replicas").size();
        for (int i = 0; i < count; i++) { // ranges, as the default assignor gives them
            consume(IntStream.range(i * all / count, (i + 1) * all / count).mapToObj(p -> new TopicPartition(shape.get("topic"), p)).toList());
        }
    }

    private void consume(List<TopicPartition> partitions) {
        var consumer = new KafkaConsumer<>(configure(shape.is("tls")), new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(partitions);
        partitions.forEach(consumer::position);

        var thread = new Thread(() -> {
            try {
                while (true) delivered.add(consumer.poll(Duration.ofSeconds(1)).count());
            } catch (WakeupException closing) {
                consumer.close(Duration.ZERO);
            }
        }, "application");
        thread.start();
        opened.push(() -> {
            consumer.wakeup();
            thread.join();
        });
    }
}
