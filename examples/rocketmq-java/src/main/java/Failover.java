import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.Message;

/**
 * An application with the Java client that must survive the failure of a master. No other broker takes its place: the client
 * turns to the other group until it is back. It produces and consumes until it reads a line, and fails if a message cannot be
 * sent or is missing. Inject faults with {@code mqsim fault} once it has printed "warm".
 *
 * <pre>
 * mqsim serve --rocketmq 2 --topic payments=4 &amp;
 * mvn -q compile exec:java -Dexec.args=127.0.0.1:19876
 * </pre>
 */
public class Failover {
    /** More than the queues of one broker group, through which the client rotates. */
    static final int ATTEMPTS = 10;

    public static void main(String[] args) throws Exception {
        System.setProperty("rocketmq.client.logUseSlf4j", "true"); // else it writes into the home directory
        Set<String> received = ConcurrentHashMap.newKeySet();
        var consumer = new DefaultMQPushConsumer("accounting");
        consumer.setNamesrvAddr(args[0]);
        consumer.setPollNameServerInterval(2_000); // the default of 30 s can miss a short change of the route
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe("payments", "*");
        consumer.registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            messages.forEach(m -> received.add(new String(m.getBody(), StandardCharsets.UTF_8)));
            return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
        });
        consumer.start();

        var producer = new DefaultMQProducer("checkout");
        producer.setNamesrvAddr(args[0]);
        producer.setPollNameServerInterval(2_000);
        producer.start();
        Set<String> acked = new HashSet<>();
        for (boolean warm = false; System.in.available() == 0; Thread.sleep(50)) {
            String payment = "payment-" + acked.size();
            send(producer, payment);
            acked.add(payment);
            if (!warm && !received.isEmpty()) {
                warm = true;
                System.out.println("warm");
            }
        }
        for (long end = System.nanoTime() + 90_000_000_000L; !received.containsAll(acked) && System.nanoTime() < end;) {
            Thread.sleep(100);
        }
        consumer.shutdown();
        producer.shutdown();
        System.err.printf("%d acknowledged, %d received%n", acked.size(), received.size());
        System.exit(received.equals(acked) ? 0 : 1);
    }

    /** Sends until a broker acknowledges. The client does not retry by itself once a silent master has used up the timeout. */
    static void send(DefaultMQProducer producer, String payment) throws InterruptedException {
        var message = new Message("payments", payment.getBytes(StandardCharsets.UTF_8));
        for (int attempt = 1; ; attempt++) {
            try {
                producer.send(message);
                return;
            } catch (Exception e) {
                if (attempt == ATTEMPTS) {
                    e.printStackTrace();
                    System.exit(1);
                }
                Thread.sleep(500);
            }
        }
    }
}
