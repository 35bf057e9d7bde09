package shop;

import static org.awaitility.Awaitility.await;

import io.github.mqsim.junit.Mqsim;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** Each test gets a new cluster and a new application context. */
@SpringBootTest
@DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
class ShopTest {
    @RegisterExtension
    static Mqsim mqsim = Mqsim.kafka(3).topic("orders", 1).perTest();

    @Autowired
    Shop shop;

    @DynamicPropertySource
    static void connect(DynamicPropertyRegistry registry) {
        registry.add("spring.kafka.bootstrap-servers", mqsim::bootstrapServers);
    }

    @Test
    void ordersAreShippedThroughAGracefulShutdown() {
        shop.order("before");
        mqsim.inject("stop leader(orders-0)");
        shop.order("after");
        await().atMost(Duration.ofMinutes(1)).until(() -> shop.shipped.equals(Set.of("before", "after")));
    }

    @Test
    void anOrderIsShippedAlthoughItsAcknowledgementIsLost() {
        mqsim.inject("lose-ack");
        shop.order("retried");
        await().atMost(Duration.ofMinutes(1)).until(() -> shop.shipped.contains("retried"));
    }
}
