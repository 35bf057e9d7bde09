import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.management.ObjectName;

/** Runs a Kafka broker, and reads its counts of requests and the CPU time of two pools whose names /proc cuts to the same. */
class KafkaMeter extends Meter {
    private static final String REQUESTS = "kafka.network:type=RequestMetrics,name=TotalTimeMs,request=";
    private static final Map<String, String> METRICS = Map.of(
        "requests", REQUESTS + "Produce",
        "frames", REQUESTS + "FetchFollower",
        "fetches", REQUESTS + "FetchConsumer",
        "batches", "kafka.server:type=BrokerTopicMetrics,name=TotalProduceRequestsPerSec");
    private static final Map<String, String> POOLS = Map.of("networkNanos", "kafka-network-thread", "handlerNanos", "kafka-request-handler");

    public static void main(String[] args) throws Exception {
        new Thread(() -> kafka.Kafka.main(args)).start();
        new KafkaMeter().serve();
    }

    @Override
    void execute(Command command, Map<String, Object> answer) throws Exception {
        var server = ManagementFactory.getPlatformMBeanServer();
        for (var metric : METRICS.entrySet()) {
            var name = new ObjectName(metric.getValue());
            if (server.isRegistered(name)) answer.put(metric.getKey(), server.getAttribute(name, "Count"));
        }
        var threads = ManagementFactory.getThreadMXBean();
        var infos = Stream.of(threads.getThreadInfo(threads.getAllThreadIds())).filter(Objects::nonNull).toList();
        POOLS.forEach((key, name) -> answer.put(key, infos.stream().filter(thread -> thread.getThreadName().contains(name))
            .mapToLong(thread -> threads.getThreadCpuTime(thread.getThreadId())).sum()));
        super.execute(command, answer);
    }
}
