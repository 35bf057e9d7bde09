package shop;

import io.github.mqsim.junit.Mqsim;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest
@DirtiesContext
class FailoverTest {
    @RegisterExtension static Mqsim mqsim = Mqsim.kafka(3).topic("orders", 1);

    @DynamicPropertySource static void connect(DynamicPropertyRegistry registry) {
        registry.add("spring.kafka.bootstrap-servers", mqsim::bootstrapServers);
    }

    @Test void ordersSurviveAFailover(@Autowired KafkaTemplate<String, String> kafka) {
        kafka.send("orders", "before").join();
        mqsim.kill("leader(orders-0)");
        kafka.send("orders", "after").join();
    }
}
