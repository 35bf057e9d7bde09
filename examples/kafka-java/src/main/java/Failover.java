import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * An application with the Java client that must survive broker failures. It produces and consumes until it reads a line, and
 * fails if a send failed or a record is missing. Inject faults with {@code mqsim fault} once it has printed "warm".
 *
 * <pre>
 * mqsim serve --kafka 3 &amp;
 * mvn -q compile exec:java -Dexec.args=127.0.0.1:19092
 * </pre>
 */
public class Failover {
    public static void main(String[] args) throws Exception {
        String servers = args[0];
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
            admin.createTopics(List.of(new NewTopic("payments", 1, (short) 3))).all().get(60, TimeUnit.SECONDS);
        }

        int sent = 0;
        AtomicInteger acked = new AtomicInteger();
        Set<String> received = new HashSet<>();
        Map<String, Object> sending = Map.of("bootstrap.servers", servers, "client.id", "checkout");
        Map<String, Object> reading = Map.of("bootstrap.servers", servers, "client.id", "accounting", "group.id", "accounting",
            "auto.offset.reset", "earliest");
        try (var producer = new KafkaProducer<>(sending, new StringSerializer(), new StringSerializer());
             var consumer = new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("payments"));
            while (System.in.available() == 0) {
                producer.send(new ProducerRecord<>("payments", "payment-" + sent++), (where, error) -> {
                    if (error == null) {
                        acked.incrementAndGet();
                    } else {
                        error.printStackTrace();
                    }
                });
                poll(consumer, received);
                Thread.sleep(50);
            }
            producer.flush();
            for (long end = System.nanoTime() + 90_000_000_000L; received.size() < acked.get() && System.nanoTime() < end;) {
                poll(consumer, received);
            }
        }
        System.err.printf("%d sent, %d acknowledged, %d received%n", sent, acked.get(), received.size());
        System.exit(acked.get() == sent && received.size() == sent ? 0 : 1);
    }

    static void poll(KafkaConsumer<String, String> consumer, Set<String> received) {
        for (var record : consumer.poll(Duration.ofMillis(50))) {
            if (received.isEmpty()) {
                System.out.println("warm");
            }
            received.add(record.value());
        }
    }
}
