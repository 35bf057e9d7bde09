package shop;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

/** Accepts orders, and ships them when they come back from Kafka. */
@SpringBootApplication
class Shop {
    final Set<String> shipped = ConcurrentHashMap.newKeySet();
    private final KafkaTemplate<String, String> kafka;

    Shop(KafkaTemplate<String, String> kafka) {
        this.kafka = kafka;
    }

    /** Returns when Kafka has acknowledged the order. */
    void order(String id) {
        kafka.send("orders", id).join();
    }

    @KafkaListener(topics = "orders", groupId = "shipping")
    void ship(String id) {
        shipped.add(id);
    }
}
